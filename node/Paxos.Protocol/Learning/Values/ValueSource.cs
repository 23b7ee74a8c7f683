using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Learning.Values;

/// <summary>Sends values to a learner that lacks them. They do not enter the cache, which serves this learner's own callers.</summary>
internal sealed class ValueSource(BaseNode node, AppliedState state, ValueReads reads)
{
    private int running;

    /// <summary>Beyond the bound a request is dropped, and the other learner repeats it.</summary>
    public void OnRequest(NodeId from, ValuesRequest request)
    {
        if (running >= node.Options.ChunkReadsMax)
        {
            return;
        }

        var room = (long)node.Options.ChunkBytesMax + StoreLimits.EntryBytesMax;
        var found = request.Names.Select(name => state.Machine.Store.Values.Find(name) ?? default)
            .TakeWhile(value => (room -= value.Length) >= 0).ToList();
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
