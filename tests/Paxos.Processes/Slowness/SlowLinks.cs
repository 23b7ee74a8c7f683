using System.Collections.Concurrent;
using System.Net;

namespace Paxos.Processes.Slowness;

/// <summary>
/// The links between the nodes of a cluster, with round trips that may change while it runs. Each node advertises <see cref="Host"/>,
/// where a <see cref="DelayingProxy"/> has its peer port. Applications are not delayed.
/// </summary>
internal sealed class SlowLinks : IDisposable
{
    /// <summary>A node cannot advertise another port than its own, so the proxies have another address of loopback.</summary>
    public const string Host = "127.0.0.2";

    private readonly List<DelayingProxy> proxies = [];
    private readonly ConcurrentQueue<ClusterNode> nodes = [];
    private volatile FarMember? far;

    /// <summary>Between any two nodes.</summary>
    public TimeSpan RoundTrip { get; set; }

    /// <summary>Whether nodes whose names end in the same digit share a zone, in which links have no delay.</summary>
    public bool HasZones { get; init; }

    /// <summary>Gives the links from and to one node another round trip. One node at a time is far.</summary>
    public void SetFar(ClusterNode node, TimeSpan roundTrip) => far = new(node, roundTrip);

    /// <summary>Opens the proxy of a node.</summary>
    public void Add(ClusterNode node)
    {
        var target = IPEndPoint.Parse(node.PeerAddress);
        var address = new IPEndPoint(IPAddress.Parse(Host), target.Port);
        nodes.Enqueue(node);
        proxies.Add(new DelayingProxy(address, target, caller => RoundTripOf(caller, address, node)));
    }

    public void Dispose() => Parallel.ForEach(proxies, proxy => proxy.Dispose());

    private Func<TimeSpan> RoundTripOf(IPEndPoint caller, IPEndPoint address, ClusterNode callee)
    {
        if (HasZones && nodes.Any(node => node.Name[^1] == callee.Name[^1] && HasOpened(node)))
        {
            return () => TimeSpan.Zero;
        }

        var isCaller = new ConcurrentDictionary<ClusterNode, bool>();
        return () => far is { } member && (member.Node == callee || isCaller.GetOrAdd(member.Node, HasOpened))
            ? member.RoundTrip
            : RoundTrip;

        bool HasOpened(ClusterNode node) => node.LastProcessId is { } id && SocketOwner.Holds(id, caller, address);
    }

    private sealed record FarMember(ClusterNode Node, TimeSpan RoundTrip);
}
