using Paxos.Node.Connections;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>Splits large responses for callers that cannot receive them as a whole.</summary>
internal static class WatchFragments
{
    /// <summary>Bytes of a part, unless it is a single event. As in etcd, this is the limit for requests.</summary>
    public const int BytesMax = NodePorts.RequestBytesMax;

    /// <summary>The parts in order; all but the last are marked as fragments.</summary>
    public static IEnumerable<WatchResponse> Split(WatchResponse response)
    {
        if (response.CalculateSize() < BytesMax || response.Events.Count < 2)
        {
            yield return response;
            yield break;
        }

        var part = Begin(response);
        var bytes = 0;
        foreach (var change in response.Events)
        {
            var size = change.CalculateSize();
            if (part.Events.Count > 0 && bytes + size >= BytesMax)
            {
                part.Fragment = true;
                yield return part;
                part = Begin(response);
                bytes = 0;
            }

            part.Events.Add(change);
            bytes += size;
        }

        yield return part;
    }

    private static WatchResponse Begin(WatchResponse whole) => new() { Header = whole.Header, WatchId = whole.WatchId };
}
