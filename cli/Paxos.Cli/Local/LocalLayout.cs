namespace Paxos.Cli.Local;

/// <summary>
/// The names, roles and ports of the nodes that <c>paxosctl local up</c> starts. One of the proposers leads, acceptors vote and store the
/// log, learners apply it and store the keys, and client nodes serve the API.
/// </summary>
internal static class LocalLayout
{
    public const int AcceptorsMin = 3;

    /// <summary>
    /// Until the first membership change, a starting node needs a majority of the listed acceptors, and only the initial three count
    /// towards it. Three are a majority of at most five.
    /// </summary>
    public const int AcceptorsMax = 5;

    private const string AllRoles = "proposer,acceptor,learner,client";

    /// <summary>The default topology: three proposers, three acceptors, two learners and two clients.</summary>
    public static IReadOnlyList<LocalNode> Documented { get; } =
    [
        new("proposer1", "proposer", 8001, 7001),
        new("proposer2", "proposer", 8002, 7002),
        new("proposer3", "proposer", 8003, 7003),
        new("acceptor1", "acceptor", 8004, 7004, HasDisk: true),
        new("acceptor2", "acceptor", 8005, 7005, HasDisk: true),
        new("acceptor3", "acceptor", 8006, 7006, HasDisk: true),
        new("learner1", "learner", 8007, 7007, HasDisk: true),
        new("learner2", "learner", 8008, 7008, HasDisk: true),
        new("client1", "client", 8009, 7009, ClientPort: 6001),
        new("client2", "client", 8010, 7010, ClientPort: 6002),
    ];

    /// <summary>Three nodes that each have all four roles.</summary>
    public static IReadOnlyList<LocalNode> Combined { get; } =
    [
        new("node1", AllRoles, 8001, 7001, ClientPort: 6001, HasDisk: true),
        new("node2", AllRoles, 8002, 7002, ClientPort: 6002, HasDisk: true),
        new("node3", AllRoles, 8003, 7003, ClientPort: 6003, HasDisk: true),
    ];

    /// <summary>
    /// The layout that was last started in a folder, according to its cluster file or its running nodes; else the default topology.
    /// </summary>
    public static IReadOnlyList<LocalNode> FindIn(string root)
    {
        var file = LocalDirectory.ClusterFileIn(root);
        var isCombined = File.Exists(file)
            ? File.ReadLines(file).Contains(LocalDirectory.PeerLine(Combined[0]))
            : Combined.Any(node => NodeProcessFinder.Find(root, node.Name) is not null);
        return isCombined ? Combined : WithAcceptors(CountAcceptorsIn(root));
    }

    /// <summary>
    /// The default topology, extended to this many acceptors. The extra nodes use the next port numbers. Five acceptors survive the loss
    /// of two disks, which takes a third learner.
    /// </summary>
    public static IReadOnlyList<LocalNode> WithAcceptors(int count) => count switch
    {
        AcceptorsMin => Documented,
        AcceptorsMax => [.. WithAcceptors(count - 1), ExtraAcceptor(count), new("learner3", "learner", 8013, 7013, HasDisk: true)],
        _ => [.. WithAcceptors(count - 1), ExtraAcceptor(count)],
    };

    /// <summary>The highest number of an acceptor that has data in a folder or runs from it.</summary>
    public static int CountAcceptorsIn(string root) => Enumerable.Range(AcceptorsMin + 1, AcceptorsMax - AcceptorsMin).LastOrDefault(
        number => ExtraAcceptor(number).Name is var name
            && (Directory.Exists(Path.Combine(root, name)) || NodeProcessFinder.Find(root, name) is not null),
        AcceptorsMin);

    private static LocalNode ExtraAcceptor(int number) =>
        new($"acceptor{number}", "acceptor", 8007 + number, 7007 + number, HasDisk: true);
}

/// <summary>A node of a local cluster.</summary>
/// <param name="Roles">The value of <c>--role</c>: one role, or several separated by commas.</param>
/// <param name="ClientPort">Null for a node without the client role.</param>
internal sealed record LocalNode(
    string Name, string Roles, int WebPort, int PeerPort, int? ClientPort = null, bool HasDisk = false)
{
    /// <summary>The URL of the node's web UI.</summary>
    public string PageOf(bool usesTls) => $"{(usesTls ? "https" : "http")}://localhost:{WebPort}/view-logs";

    /// <summary>Whether the node is one of the cluster's acceptors.</summary>
    public bool IsAcceptor => Roles.Split(',').Contains("acceptor", StringComparer.Ordinal);

    public IEnumerable<(string Purpose, int Port)> Ports
    {
        get
        {
            yield return ("web", WebPort);
            yield return ("peer", PeerPort);
            if (ClientPort is { } port)
            {
                yield return ("client", port);
            }
        }
    }
}
