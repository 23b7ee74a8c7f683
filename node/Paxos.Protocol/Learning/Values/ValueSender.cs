using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Learning.Values;

/// <summary>
/// Sends large values to a learner that is missing them. Uncached ("cold") values are read from disk and bypass the cache, which is kept
/// for this learner's own reads.
/// </summary>
internal sealed class ValueSender(BaseNode node, AppliedState state, ValueReads reads)
{
    private int running;

    /// <summary>Over the limit a request is dropped, and the other learner retries.</summary>
    public void OnRequest(NodeId from, ValuesRequest request)
    {
        if (running >= node.Options.ChunkReadsMax)
        {
            return;
        }

        var bytesLeft = (long)node.Options.ChunkBytesMax + StoreLimits.EntryBytesMax;
        var found = request.Names.Select(name => state.Machine.Store.Values.Find(name) ?? default)
            .TakeWhile(value => (bytesLeft -= value.Length) >= 0).ToList();
        var values = found.Select(value => value.Cold is null ? value.Read() : default).ToArray();
        var cold = found.Index().Where(it => it.Item.Cold is { IsMissing: false }).ToList();
        if (cold.Count == 0)
        {
            node.SendAtOnce(from, new ValuesResponse(request.Nonce, values));
            return;
        }

        running++;
        reads.Read([.. cold.Select(it => (it.Item.Cold!.Name, it.Item.Cold.Place))], read =>
        {
            running--;
            foreach (var ((index, _), bytes) in cold.Zip(read))
            {
                values[index] = bytes;
            }

            node.SendAtOnce(from, new ValuesResponse(request.Nonce, values));
        });
    }
}
