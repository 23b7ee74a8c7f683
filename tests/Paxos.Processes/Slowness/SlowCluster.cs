using Paxos.Cli.Local;
using Paxos.Node.Protos;

namespace Paxos.Processes.Slowness;

/// <summary>The layout of a <see cref="SlowCluster"/>, and how slow it is.</summary>
/// <param name="IsCombined">Three nodes with all roles; otherwise the documented ten.</param>
/// <param name="RoundTrip">Between any two nodes.</param>
/// <param name="SyncDelay">Added to every sync.</param>
internal sealed record SlowSetup(bool IsCombined, bool HasTls = false, TimeSpan RoundTrip = default, TimeSpan SyncDelay = default)
{
    /// <inheritdoc cref="SlowLinks.HasZones"/>
    public bool HasZones { get; init; }

    /// <summary>What a call may take: the usual time of a test, and ten round trips and syncs.</summary>
    public TimeSpan CallTimeout => StoreClient.LongTimeout + (10 * (RoundTrip + SyncDelay));

    /// <summary>What a start or a change may take, which have dozens of syncs one after another.</summary>
    public TimeSpan WaitLimit => ProcessCluster.Timeout + (60 * (RoundTrip + SyncDelay));

    public override string ToString() => $"{(IsCombined ? "combined" : "apart")}{(HasTls ? ", TLS" : "")}, "
        + $"round trip {RoundTrip.TotalMilliseconds} ms, sync {SyncDelay.TotalMilliseconds} ms";
}

/// <summary>A <see cref="ProcessCluster"/> with slow links and slow syncs.</summary>
internal sealed class SlowCluster : IAsyncDisposable
{
    /// <summary>Lays out the nodes; none runs yet.</summary>
    /// <param name="program">The program <c>paxos-node</c>.</param>
    /// <param name="settings">Further lines of the settings file that all nodes share.</param>
    public SlowCluster(string program, SlowSetup setup, params IReadOnlyList<string> settings)
    {
        Setup = setup;
        Links = new SlowLinks { RoundTrip = setup.RoundTrip, HasZones = setup.HasZones };
        var layout = setup.IsCombined ? ClusterShape.PlaceCombined(3) : new ClusterShape().Place();
        Cluster = new ProcessCluster(
            Directory.CreateTempSubdirectory("paxos-cluster-").FullName,
            [.. layout.Select(node => new NodePlace(node, "127.0.0.1", program) { AdvertisedHost = SlowLinks.Host })],
            setup.HasTls,
            [$"advertiseAddress: {SlowLinks.Host}", .. settings])
        {
            WaitLimit = setup.WaitLimit,
        };
        foreach (var node in Cluster.Nodes)
        {
            SlowDown(node);
        }
    }

    public SlowSetup Setup { get; }

    public ProcessCluster Cluster { get; }

    public SlowLinks Links { get; }

    /// <summary>Starts the nodes that do not run, and waits until all are ready.</summary>
    public Task StartAsync()
    {
        Cluster.StartMissing();
        return Cluster.UntilReadyAsync();
    }

    /// <summary>A <see cref="ProcessCluster.Newcomer"/> with a disk, as slow as the others. It is not started.</summary>
    public ClusterNode Newcomer(string name, string role) =>
        SlowDown(Cluster.Newcomer(new LocalNode(name, role, FreePorts.Take(), FreePorts.Take(), HasDisk: true)));

    /// <summary>A client of a node with the client role, which waits as long as the setup needs.</summary>
    public StoreCaller Connect(ClusterNode node) => new(ClientOf(node).Another(Setup.CallTimeout), Setup.CallTimeout);

    /// <summary>A node with the client role that does not lead, so that its calls cross the links.</summary>
    public async Task<ClusterNode> FindFollowingClientAsync()
    {
        var leader = await Cluster.LeaderAsync();
        return Cluster.Of("client").First(node => node != leader);
    }

    /// <summary>Makes a proposer the leader, as a user does.</summary>
    public async Task MoveLeaderAsync(ClusterNode target)
    {
        var leader = await Cluster.LeaderAsync();
        if (leader != target)
        {
            var client = new ClientNode.ClientNodeClient(ClientOf(leader.ClientPort is null ? Cluster.Of("client")[0] : leader).Channel);
            await client.MoveLeaderAsync(new() { Target = target.Name }, deadline: DateTime.UtcNow + Setup.CallTimeout);
            await Cluster.UntilAsync($"{target.Name} leads", async () => await Cluster.LeaderAsync() == target);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Cluster.DisposeAsync();
        Links.Dispose();
    }

    private StoreClient ClientOf(ClusterNode node) => Cluster.Clients.Single(client => client.Endpoint == $"{node.Host}:{node.ClientPort}");

    private ClusterNode SlowDown(ClusterNode node)
    {
        node.SyncDelay = Setup.SyncDelay;
        Links.Add(node);
        return node;
    }
}
