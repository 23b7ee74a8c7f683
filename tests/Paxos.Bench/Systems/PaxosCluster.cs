using Paxos.Cli.CommandLine;
using Paxos.Cli.Local;
using Paxos.Etcd.Tests.Servers;
using Paxos.Processes;

namespace Paxos.Bench.Systems;

/// <summary>Our nodes, by the programs that <c>./run.sh</c> starts.</summary>
internal sealed class PaxosCluster : ISystem
{
    private const string Loopback = "127.0.0.1";
    private const string AllRoles = "proposer,acceptor,learner,client";

    private readonly ProcessCluster cluster;

    private PaxosCluster(string name, ProcessCluster cluster)
    {
        Name = name;
        this.cluster = cluster;
    }

    /// <inheritdoc/>
    public string Name { get; }

    /// <inheritdoc/>
    public IReadOnlyList<Endpoint> Endpoints => EndpointsOf(cluster.Nodes);

    /// <inheritdoc/>
    public IReadOnlyList<int> ProcessIds => [.. cluster.Nodes.Select(node => node.ProcessId)];

    /// <summary>
    /// The program <c>paxos-node</c>: the one that is shipped, unless <see cref="NodeUnderTest.Variable"/> names another.
    /// </summary>
    public static async Task<string> FindNodeAsync() =>
        NodeUnderTest.Named ?? (await Programs.BuildAsync(Programs.FindRoot())).Node;

    /// <summary>Three processes that each hold all four roles.</summary>
    /// <param name="name">What the tables call it.</param>
    /// <param name="program">The program <c>paxos-node</c>.</param>
    public static async Task<PaxosCluster> StartCombinedAsync(string name, string program)
    {
        var nodes = Enumerable.Range(1, 3).Select(number => new NodePlace(
            new LocalNode($"node{number}", AllRoles, FreePorts.Take(), FreePorts.Take(), FreePorts.Take(), HasDisk: true),
            Loopback,
            program));
        return await StartAsync(name, new ProcessCluster(SystemStart.NewFolder(), [.. nodes]));
    }

    /// <summary>Processes with one role each.</summary>
    public static async Task<PaxosCluster> StartApartAsync(ClusterShape shape) =>
        await StartAsync("apart", new ProcessCluster(await FindNodeAsync(), shape));

    /// <inheritdoc/>
    public Task<double> AllocatedBytesAsync() => Metrics.SumAsync(Metrics.AllocatedBytes, cluster.Nodes.Select(node => node.WebPort));

    /// <inheritdoc/>
    public async Task WithoutLeaderAsync(Func<IReadOnlyList<Endpoint>, Task> meanwhile)
    {
        var leader = await cluster.LeaderAsync();
        leader.Kill();
        await meanwhile(EndpointsOf(cluster.Nodes.Where(node => node != leader)));
        await leader.UntilEndedAsync();
        leader.Start();
        await cluster.UntilReadyAsync();
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => cluster.DisposeAsync();

    private static IReadOnlyList<Endpoint> EndpointsOf(IEnumerable<ClusterNode> nodes) =>
        [.. nodes.Select(node => node.ClientPort).OfType<int>().Select(port => new Endpoint(Loopback, port))];

    private static async Task<PaxosCluster> StartAsync(string name, ProcessCluster cluster)
    {
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        return new PaxosCluster(name, cluster);
    }
}
