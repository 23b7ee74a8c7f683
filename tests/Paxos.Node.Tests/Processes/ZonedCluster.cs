using System.Net;
using Paxos.Cli.Local;
using Paxos.Processes;
using Paxos.Processes.Slowness;

namespace Paxos.Node.Tests.Processes;

/// <summary>Real nodes with any roles, with a delay on the links between different zones.</summary>
internal sealed class ZonedCluster : IAsyncDisposable
{
    public const string AllRoles = "proposer,acceptor,learner,client";

    private readonly List<DelayingProxy> proxies = [];

    /// <summary>Lays out the nodes; none runs yet.</summary>
    public ZonedCluster(TimeSpan roundTrip, IReadOnlyList<(string Name, string Roles, int Zone)> nodes, params string[] settings)
    {
        Cluster = new ProcessCluster(
            Directory.CreateTempSubdirectory("paxos-zones-").FullName,
            [.. nodes.Select(node => Place(node.Name, node.Roles))],
            [$"advertiseAddress: {SlowLinks.Host}", .. settings]);
        foreach (var (name, _, zone) in nodes)
        {
            var target = IPEndPoint.Parse(Cluster[name].PeerAddress);
            var address = new IPEndPoint(IPAddress.Parse(SlowLinks.Host), target.Port);
            var neighbours = nodes.Where(node => node.Zone == zone && node.Name != name).Select(node => Cluster[node.Name]).ToList();
            proxies.Add(new DelayingProxy(address, target, caller =>
            {
                var isNear = IsFromAsync(neighbours, caller, address);
                return () => isNear is { IsCompletedSuccessfully: true, Result: true } ? TimeSpan.Zero : roundTrip;
            }));
        }
    }

    public ProcessCluster Cluster { get; }

    /// <summary>Starts the nodes that do not run, and waits until all are ready.</summary>
    public Task StartAsync()
    {
        Cluster.StartMissing();
        return Cluster.UntilReadyAsync();
    }

    public static StoreCaller Connect(ClusterNode node) =>
        new(new StoreClient(node.Host, node.ClientPort!.Value, StoreClient.LongTimeout), StoreClient.LongTimeout);

    public async ValueTask DisposeAsync()
    {
        await Cluster.DisposeAsync();
        Parallel.ForEach(proxies, proxy => proxy.Dispose());
    }

    // In the background, because reading the kernel's tables is slow enough on a busy machine to time out new connections.
    private static Task<bool> IsFromAsync(List<ClusterNode> nodes, IPEndPoint caller, IPEndPoint address) => Task.Factory.StartNew(
        () => nodes.Exists(node => node.LastProcessId is { } id && SocketOwner.Holds(id, caller, address)),
        CancellationToken.None,
        TaskCreationOptions.LongRunning,
        TaskScheduler.Default);

    private static NodePlace Place(string name, string roles)
    {
        var held = roles.Split(',');
        int? clientPort = held.Contains("client") ? FreePorts.Take() : null;
        var hasDisk = held.Contains("acceptor") || held.Contains("learner");
        var layout = new LocalNode(name, roles, FreePorts.Take(), FreePorts.Take(), clientPort, HasDisk: hasDisk);
        return new NodePlace(layout, "127.0.0.1", NodeUnderTest.Path) { AdvertisedHost = SlowLinks.Host };
    }
}
