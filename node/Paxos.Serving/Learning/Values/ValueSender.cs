using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Serving.Learning.Values;

/// <summary>
/// Sends large values to a learner that is missing them. Uncached ("cold") values are read from disk and bypass the cache, which is kept
/// for this learner's own reads.
/// </summary>
internal sealed class ValueSender(ServingNode node, AppliedState state, ValueReads reads)
{
    private int readsInFlight;

    /// <summary>
    /// Responds with the requested values, named by key and revision. A value that this learner lacks is sent empty. If too many disk reads
    /// are in flight, the request is dropped, and the other learner retries.
    /// </summary>
    public void OnRequest(NodeId from, ValuesRequest request)
    {
        if (readsInFlight >= node.Options.ChunkReadsMax)
        {
            return;
        }

        var bytesLeft = (long)node.Options.ChunkBytesMax + StoreLimits.EntryBytesMax;
        var storedValues = request.Names.Select(name => state.Machine.Store.Values.Find(name) ?? default)
            .TakeWhile(value => (bytesLeft -= value.Length) >= 0).ToList();
        var values = storedValues.Select(value => value.Cold is null ? value.Read() : default).ToArray();
        var uncached = storedValues.Index().Where(it => it.Item.Cold is { IsMissing: false }).ToList();
        if (uncached.Count == 0)
        {
            node.SendAtOnce(from, new ValuesResponse(request.Nonce, values));
            return;
        }

        readsInFlight++;
        reads.Read([.. uncached.Select(it => (it.Item.Cold!.Name, it.Item.Cold.Place))], loadedValues =>
        {
            readsInFlight--;
            foreach (var ((index, _), bytes) in uncached.Zip(loadedValues))
            {
                values[index] = bytes;
            }

            node.SendAtOnce(from, new ValuesResponse(request.Nonce, values));
        });
    }
}
