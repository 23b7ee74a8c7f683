using Paxos.Node.Network.Connections;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>Splits large responses into fragments, for watches created with etcd's <c>fragment</c> option.</summary>
internal static class WatchFragments
{
    /// <summary>Bytes of a part, unless it is a single event. As in etcd, this is the limit for requests.</summary>
    public const int BytesMax = NodePorts.RequestBytesMax;

    // An upper bound on the size of a response without its events.
    private const int HeadBytes = 128;

    /// <summary>The events of each part, in order.</summary>
    public static List<List<Change>> Split(IEnumerable<Change> changes)
    {
        List<List<Change>> parts = [[]];
        var bytes = HeadBytes;
        foreach (var change in changes)
        {
            var size = ProtobufEvents.SizeOf(change);
            if (parts[^1].Count > 0 && bytes + size >= BytesMax)
            {
                parts.Add([]);
                bytes = HeadBytes;
            }

            parts[^1].Add(change);
            bytes += size;
        }

        return parts;
    }
}
