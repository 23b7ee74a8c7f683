using Paxos.Cli.CommandLine;
using Paxos.Cli.Local;
using Paxos.Cli.Security;
using Paxos.Cli.Tls;
using Paxos.Etcd.Tests.Servers;
using Paxos.Processes;

namespace Paxos.Bench.Systems;

/// <summary>Our nodes, by the programs that <c>./run.sh</c> starts.</summary>
internal sealed class PaxosCluster : ISystem
{
    private const string Loopback = "127.0.0.1";
    private const string AllRoles = "proposer,acceptor,learner,client";

    private PaxosCluster(string name, ProcessCluster cluster)
    {
        Name = name;
        Cluster = cluster;
        Settings = new ClientSettings(Cluster.Tls?.As(TlsFolder.RootUser));
    }

    public ProcessCluster Cluster { get; }

    /// <summary>How the load connects, and as whom.</summary>
    public ClientSettings Settings { get; set; }

    /// <inheritdoc/>
    public string Name { get; }

    /// <inheritdoc/>
    public IReadOnlyList<Endpoint> Endpoints => EndpointsOf(Cluster.Nodes);

    /// <inheritdoc/>
    public IReadOnlyList<int> ProcessIds => [.. Cluster.Nodes.Select(node => node.ProcessId)];

    /// <summary>
    /// The program <c>paxos-node</c>: the one that is shipped, unless <see cref="NodeUnderTest.Variable"/> names another.
    /// </summary>
    public static async Task<string> FindNodeAsync() =>
        NodeUnderTest.Named ?? (await Programs.BuildAsync(Programs.FindRoot())).Node;

    /// <summary>Three processes that each hold all four roles.</summary>
    /// <param name="name">What the tables call it.</param>
    /// <param name="program">The program <c>paxos-node</c>.</param>
    public static async Task<PaxosCluster> StartCombinedAsync(string name, string program, bool hasTls = false)
    {
        var nodes = Enumerable.Range(1, 3).Select(number => new NodePlace(
            new LocalNode($"node{number}", AllRoles, FreePorts.Take(), FreePorts.Take(), FreePorts.Take(), HasDisk: true),
            Loopback,
            program));
        return await StartAsync(name, new ProcessCluster(SystemStart.NewFolder(), [.. nodes], hasTls));
    }

    /// <summary>Processes with one role each.</summary>
    public static async Task<PaxosCluster> StartApartAsync(ClusterShape shape, params IReadOnlyList<string> settings) =>
        await StartAsync("apart", new ProcessCluster(await FindNodeAsync(), shape, settings));

    /// <inheritdoc/>
    public Task<double> AllocatedBytesAsync() =>
        Metrics.SumAsync(Metrics.AllocatedBytes, Cluster.Nodes.Select(node => node.WebPort), tls: Settings.Tls);

    /// <inheritdoc/>
    public async Task WithoutLeaderAsync(Func<IReadOnlyList<Endpoint>, Task> meanwhile)
    {
        var leader = await Cluster.LeaderAsync();
        leader.Kill();
        await meanwhile(EndpointsOf(Cluster.Nodes.Where(node => node != leader)));
        await leader.UntilEndedAsync();
        leader.Start();
        await Cluster.UntilReadyAsync();
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => Cluster.DisposeAsync();

    private IReadOnlyList<Endpoint> EndpointsOf(IEnumerable<ClusterNode> nodes) =>
        [.. nodes.Select(node => node.ClientPort).OfType<int>().Select(port => new Endpoint(Loopback, port) { Settings = Settings })];

    private static async Task<PaxosCluster> StartAsync(string name, ProcessCluster cluster)
    {
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        return new PaxosCluster(name, cluster);
    }
}
