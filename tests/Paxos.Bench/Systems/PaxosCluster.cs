using Paxos.Administration.Connections;
using Paxos.Administration.Security;
using Paxos.Administration.Tls;
using Paxos.Bench.Distance;
using Paxos.Cli.Local;
using Paxos.Processes;
using Paxos.Processes.Slowness;

namespace Paxos.Bench.Systems;

/// <summary>Our nodes, by the programs that <c>./run.sh</c> starts.</summary>
internal sealed class PaxosCluster : IMemberSystem
{
    private const string Loopback = "127.0.0.1";
    private const string AllRoles = "proposer,acceptor,learner,client";

    private readonly IAsyncDisposable owner;

    private PaxosCluster(string name, ProcessCluster cluster, IAsyncDisposable owner)
    {
        this.owner = owner;
        Name = name;
        Cluster = cluster;
        Settings = new ClientSettings(Cluster.Tls?.As(TlsFolder.RootUser));
        Members = [.. cluster.Nodes.Select(node => new Member(cluster, node))];
    }

    public ProcessCluster Cluster { get; }

    /// <inheritdoc/>
    public IReadOnlyList<IMember> Members { get; }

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
    public static Task<PaxosCluster> StartCombinedAsync(string name, string program, bool hasTls = false)
    {
        NodePlace[] places = [.. PlaceCombined().Select(node => new NodePlace(node, Loopback, program))];
        return StartAsync(name, new ProcessCluster(SystemStart.NewFolder(), places, hasTls));
    }

    /// <summary>Starts three such nodes with further lines of settings.</summary>
    public static async Task<PaxosCluster> StartCombinedWithAsync(params IReadOnlyList<string> settings)
    {
        var program = await FindNodeAsync();
        return await StartAsync("combined", PlaceCombined(), _ => program, settings);
    }

    public static IReadOnlyList<LocalNode> PlaceCombined() => [.. Enumerable.Range(1, 3).Select(number =>
        new LocalNode($"node{number}", AllRoles, FreePorts.Take(), FreePorts.Take(), FreePorts.Take(), HasDisk: true))];

    /// <summary>Any layout, with a program for each node.</summary>
    public static Task<PaxosCluster> StartAsync(
        string name, IReadOnlyList<LocalNode> nodes, Func<LocalNode, string> programOf, params IReadOnlyList<string> settings)
    {
        NodePlace[] places = [.. nodes.Select(node => new NodePlace(node, Loopback, programOf(node)))];
        return StartAsync(name, new ProcessCluster(SystemStart.NewFolder(), places, settings));
    }

    /// <summary>Either layout, with delayed links and syncs.</summary>
    public static Task<PaxosCluster> StartInAsync(Place place, string name, string program, bool isApart)
    {
        var setup = new SlowSetup(IsCombined: !isApart, HasTls: false, place.RoundTrip, Place.SyncDelay);
        var slow = new SlowCluster(program, setup with { HasZones = name == "zoned" });
        return StartAsync(name, slow.Cluster, slow);
    }

    /// <summary>Processes with one role each.</summary>
    public static async Task<PaxosCluster> StartApartAsync(ClusterShape shape, params IReadOnlyList<string> settings) =>
        await StartAsync("apart", new ProcessCluster(await FindNodeAsync(), shape, settings));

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
    public ValueTask DisposeAsync() => owner.DisposeAsync();

    private IReadOnlyList<Endpoint> EndpointsOf(IEnumerable<ClusterNode> nodes) =>
        [.. nodes.Select(node => node.ClientPort).OfType<int>().Select(port => new Endpoint(Loopback, port) { Settings = Settings })];

    private static async Task<PaxosCluster> StartAsync(string name, ProcessCluster cluster, SlowCluster? slow = null)
    {
        var owner = (IAsyncDisposable?)slow ?? cluster;
        try
        {
            cluster.StartMissing();
            await cluster.UntilReadyAsync();
            if (slow is { Setup.HasZones: true })
            {
                // The third zone has no client node, so an owner would not prefer its proposer.
                await slow.MoveLeaderAsync(cluster.Of("proposer")[0]);
            }

            return new PaxosCluster(name, cluster, owner);
        }
        catch
        {
            await owner.DisposeAsync();
            throw;
        }
    }

    private sealed class Member(ProcessCluster cluster, ClusterNode node) : IMember
    {
        public string Name => node.Name;

        public bool Votes => cluster.Of("acceptor").Contains(node);

        public bool Stores => cluster.Of("learner").Contains(node);

        public int? ProcessId => node.IsRunning ? node.ProcessId : null;

        public void Start() => node.Start();

        public Task KillAsync() => node.IsRunning ? node.KillAsync() : Task.CompletedTask;

        public async Task<bool> IsReadyAsync()
        {
            var others = Stores ? await Task.WhenAll(cluster.Of("learner").Except([node]).Select(other => other.LookAsync())) : [];
            return await node.ObstacleAsync() is null
                && await node.LookAsync() is { } own
                && others.All(other => other is null || other.AppliedTo <= own.AppliedTo);
        }
    }
}
