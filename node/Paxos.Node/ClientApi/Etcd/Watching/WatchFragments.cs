using Paxos.Node.Network.Connections;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>Splits large responses into fragments, for watches created with etcd's <c>fragment</c> option.</summary>
internal static class WatchFragments
{
    /// <summary>The maximum size of a fragment, unless it is a single event. As in etcd, it equals the request size limit.</summary>
    public const int BytesMax = NodePorts.RequestBytesMax;

    // An upper bound on the size of a response without its events.
    private const int EnvelopeBytes = 128;

    /// <summary>The events of each fragment, in order.</summary>
    public static List<List<Change>> Split(IEnumerable<Change> changes)
    {
        List<List<Change>> fragments = [[]];
        var bytes = EnvelopeBytes;
        foreach (var change in changes)
        {
            var size = ProtobufEvents.SizeOf(change);
            if (fragments[^1].Count > 0 && bytes + size >= BytesMax)
            {
                fragments.Add([]);
                bytes = EnvelopeBytes;
            }

            fragments[^1].Add(change);
            bytes += size;
        }

        return fragments;
    }
}
