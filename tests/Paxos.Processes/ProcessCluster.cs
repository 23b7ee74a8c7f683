using Paxos.Administration.Tls;
using Paxos.Cli.Local;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Processes;

/// <summary>
/// A cluster of real <c>paxos-node</c> processes with a folder of its own. Disposing it ends every process that was started and deletes the
/// folder.
/// </summary>
internal sealed class ProcessCluster : IAsyncDisposable
{
    private const string Loopback = "127.0.0.1";
    private const int TailLines = 12;
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(50);

    // paxosctl, whose layout the folder has, rejects a folder without this line.
    private const string Mark = "# Written by 'paxosctl local'; written anew at each start.";

    private readonly IReadOnlyList<NodePlace> places;
    private readonly IReadOnlyList<string> sharedSettings;
    private readonly string folder;
    private readonly StatusReader reader = new();
    private readonly StatusReader? tlsReader;
    private readonly List<ClusterNode> all = [];

    /// <summary>Lays out a cluster on loopback; nothing runs yet.</summary>
    /// <param name="binary">The program <c>paxos-node</c>.</param>
    /// <param name="shape">How many nodes of each role.</param>
    /// <param name="settings">Further lines of the settings file that all nodes share.</param>
    public ProcessCluster(string binary, ClusterShape shape, params IReadOnlyList<string> settings)
        : this(binary, shape, hasTls: false, settings)
    {
    }

    /// <summary>The same, with TLS on every port if asked. <see cref="Clients"/> then show root's certificate.</summary>
    public ProcessCluster(string binary, ClusterShape shape, bool hasTls, params IReadOnlyList<string> settings)
        : this(
            Directory.CreateTempSubdirectory("paxos-cluster-").FullName,
            [.. shape.Place().Select(node => new NodePlace(node, Loopback, binary))],
            hasTls,
            settings)
    {
    }

    /// <summary>Lays out a cluster; nothing runs yet.</summary>
    /// <param name="folder">Its folder, which is deleted with it.</param>
    /// <param name="places">Where its nodes run.</param>
    /// <param name="settings">Further lines of the settings file that all nodes share.</param>
    public ProcessCluster(string folder, IReadOnlyList<NodePlace> places, params IReadOnlyList<string> settings)
        : this(folder, places, hasTls: false, settings)
    {
    }

    /// <summary>The same, with TLS on every port if asked.</summary>
    public ProcessCluster(string folder, IReadOnlyList<NodePlace> places, bool hasTls, params IReadOnlyList<string> settings)
    {
        Tls = hasTls ? new ClusterTls(Path.Combine(folder, "tls")) : null;
        var root = Tls?.As(TlsFolder.RootUser);
        tlsReader = hasTls ? new StatusReader(root) : null;
        this.folder = folder;
        this.places = places;
        sharedSettings = settings;
        Nodes = NodesIn(folder, places, places, settings);
        Clients =
        [
            .. places.Where(place => place.Layout.ClientPort is not null)
                .Select(place => new StoreClient(place.Host, place.Layout.ClientPort!.Value, StoreClient.LongTimeout, root)),
        ];
    }

    /// <summary>How long to wait for a condition that only a busy machine delays.</summary>
    public static TimeSpan Timeout => TimeLimits.Process;

    /// <summary>How long this cluster's waits last; a slow one needs more than <see cref="Timeout"/>.</summary>
    public TimeSpan WaitLimit { get; init; } = Timeout;

    /// <summary>The nodes that it is formed with, in the order of the layout.</summary>
    public IReadOnlyList<ClusterNode> Nodes { get; }

    /// <summary>A client of each client node, in their order.</summary>
    public IReadOnlyList<StoreClient> Clients { get; }

    /// <summary>Null in a cluster without TLS.</summary>
    public ClusterTls? Tls { get; }

    public ClusterNode this[string name] => Nodes.Single(node => node.Name == name);

    /// <summary>The nodes that hold a role, alone or among others.</summary>
    public IReadOnlyList<ClusterNode> Of(string role) => [.. Nodes.Where(node => node.Holds(role))];

    /// <summary>Gives one node of a cluster with TLS other settings for its next start.</summary>
    /// <param name="certificates">Null for plaintext only.</param>
    /// <param name="settings">Further lines for this node.</param>
    public void Configure(ClusterNode node, ClusterTls? certificates, params IReadOnlyList<string> settings)
    {
        var secured = tlsReader ?? throw new InvalidOperationException("The nodes of a cluster without TLS share their settings file.");
        node.Reader = certificates is null ? reader : secured;
        WriteSettings(node.SettingsFile, places, [.. sharedSettings, .. certificates?.SettingsOf(node.Name) ?? [], .. settings]);
    }

    /// <summary>Sets <see cref="ClusterNode.Variables"/> of every node.</summary>
    public void SetVariables(IReadOnlyDictionary<string, string> variables) => all.ForEach(node => node.Variables = variables);

    /// <summary>Starts every node that does not run, without waiting.</summary>
    public void StartMissing()
    {
        foreach (var node in Nodes.Where(node => !node.IsRunning))
        {
            node.Start();
        }
    }

    /// <summary>Waits until every node is ready.</summary>
    /// <exception cref="TimeoutException">One is not in time, or has ended.</exception>
    public Task UntilReadyAsync() => UntilAsync("all nodes are ready", async () =>
    {
        var obstacles = await Task.WhenAll(Nodes.Select(node => node.ObstacleAsync()));
        return obstacles.All(obstacle => obstacle is null);
    });

    /// <summary>Waits until that node is ready.</summary>
    /// <exception cref="TimeoutException">It is not in time.</exception>
    public Task UntilReadyAsync(ClusterNode node) =>
        UntilAsync($"{node.Name} is ready", async () => await node.ObstacleAsync() is null);

    /// <summary>Waits until exactly one proposer reports that it leads.</summary>
    /// <exception cref="TimeoutException">There is none in time, or more than one.</exception>
    public async Task<ClusterNode> LeaderAsync()
    {
        ClusterNode? leader = null;
        await UntilAsync("exactly one proposer leads", async () =>
        {
            var facts = await Task.WhenAll(Of("proposer").Select(node => node.LookAsync()));
            var leading = Of("proposer").Zip(facts).Where(pair => pair.Second?.ProposerState == "Leading").ToArray();
            leader = leading.Length == 1 ? leading[0].First : null;
            return leader is not null;
        });
        return leader!;
    }

    /// <summary>Switches users on. Root has no password, so only its certificate can change them afterwards.</summary>
    public async Task EnableUsersAsync()
    {
        const string Root = TlsFolder.RootUser;
        var auth = new Auth.AuthClient(Clients[0].Channel);
        var deadline = DateTime.UtcNow + Timeout;
        await auth.UserAddAsync(new() { Name = Root, Options = new() { NoPassword = true } }, deadline: deadline);
        await auth.UserGrantRoleAsync(new() { User = Root, Role = Root }, deadline: deadline);
        await auth.AuthEnableAsync(new(), deadline: deadline);
    }

    /// <summary>Waits until a node tells its status.</summary>
    public async Task<NodeFacts> LookAsync(ClusterNode node)
    {
        NodeFacts? facts = null;
        await UntilAsync($"{node.Name} answers", async () => (facts = await node.LookAsync()) is not null);
        return facts!;
    }

    public Task UntilLoggedAsync(ClusterNode node, string words) =>
        UntilAsync($"{node.Name} logs '{words}'", () => Task.FromResult(node.Log.Contains(words, StringComparison.Ordinal)));

    /// <summary>Waits until a condition holds.</summary>
    /// <param name="what">What is waited for, for the message.</param>
    /// <param name="holds">Whether it holds.</param>
    /// <exception cref="TimeoutException">It does not within <see cref="WaitLimit"/>; the text ends with the nodes'
    /// logs.</exception>
    public Task UntilAsync(string what, Func<Task<bool>> holds) => Wait.UntilAsync(what, holds, WaitLimit, LookInterval, EvidenceAsync);

    /// <summary>Every node's condition and the end of its log, for the message of a failure.</summary>
    public async Task<string> EvidenceAsync()
    {
        var evidence = new List<string>();
        foreach (var node in all)
        {
            var state = node.IsRunning ? await node.ObstacleAsync() ?? "ready" : "not running";
            evidence.Add($"\n--- {node.Name} at {node.PeerAddress}: {state}\n{node.LogTail(TailLines)}");
        }

        return string.Concat(evidence);
    }

    /// <summary>
    /// A second node with the same name, on other ports and with a data folder of its own; it is not started.
    /// </summary>
    public ClusterNode DuplicateOf(ClusterNode original)
    {
        var free = new ClusterShape(1, 1, 1, 1).Place();
        var ports = free.Single(node => node.Roles == original.Role);
        var twins = places
            .Select(place => place.Layout.Name == original.Name ? place with { Layout = At(ports, place.Layout) } : place)
            .ToArray();
        return NodesIn(Path.Combine(folder, $"namesake-{all.Count}"), twins, twins, [])
            .Single(node => node.Name == original.Name);
    }

    /// <summary>A node that may join: it knows the first nodes, and none knows it. It is not started.</summary>
    public ClusterNode Newcomer(LocalNode layout) => NodesIn(
        Path.Combine(folder, $"newcomer-{all.Count}"),
        [places[0] with { Layout = layout }],
        places,
        [.. sharedSettings, "joinOnly: true"])[0];

    /// <summary>A <see cref="Newcomer"/> that is only an acceptor.</summary>
    public ClusterNode NewAcceptor(string name) =>
        Newcomer(new ClusterShape(1, 1, 1, 1).Place().Single(node => node.IsAcceptor) with { Name = name });

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var node in all.Where(node => node.IsRunning))
        {
            await node.KillAsync();
        }

        foreach (var client in Clients)
        {
            client.Dispose();
        }

        all.ForEach(node => node.Dispose());
        reader.Dispose();
        tlsReader?.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    private static LocalNode At(LocalNode ports, LocalNode node) =>
        node with { WebPort = ports.WebPort, PeerPort = ports.PeerPort, ClientPort = ports.ClientPort };

    private static string PeerLine(NodePlace place) =>
        $"  - {place.Layout.Name}={place.AdvertisedHost ?? place.Host}:{place.Layout.PeerPort}";

    private static void WriteSettings(string file, IReadOnlyList<NodePlace> seeds, IReadOnlyList<string> settings) => File.WriteAllLines(
        file,
        [
            Mark,
            "acceptors:", .. seeds.Where(place => place.Layout.IsAcceptor).Select(PeerLine),
            "peers:", .. seeds.Select(PeerLine),
            .. settings,
        ]);

    // With TLS each node has settings of its own, and so a folder of its own.
    private ClusterNode[] NodesIn(
        string root, IReadOnlyList<NodePlace> members, IReadOnlyList<NodePlace> seeds, IReadOnlyList<string> settings)
    {
        Tls?.Issue(members);
        return Tls is null
            ? NodesSharing(root, members, seeds, settings)
            : [.. members.SelectMany(place => NodesSharing(
                Path.Combine(root, place.Layout.Name), [place], seeds, [.. settings, .. Tls.SettingsOf(place.Layout.Name)]))];
    }

    private ClusterNode[] NodesSharing(
        string root, IReadOnlyList<NodePlace> members, IReadOnlyList<NodePlace> seeds, IReadOnlyList<string> settings)
    {
        var directory = new LocalDirectory(root, [.. members.Select(place => place.Layout)]);
        directory.Lock().Dispose();
        WriteSettings(directory.ClusterFile, seeds, settings);
        var nodes = members.Select(place => new ClusterNode(place, directory, tlsReader ?? reader)).ToArray();
        all.AddRange(nodes);
        return nodes;
    }
}
