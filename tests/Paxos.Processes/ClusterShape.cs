using Paxos.Cli.Local;

namespace Paxos.Processes;

/// <summary>How many nodes of each role a cluster has; ten, as documented, unless said otherwise.</summary>
/// <param name="Proposers">At least 1.</param>
/// <param name="Acceptors">At least 1.</param>
/// <param name="Learners">At least 1.</param>
/// <param name="Clients">At least 1.</param>
internal sealed record ClusterShape(int Proposers = 3, int Acceptors = 3, int Learners = 2, int Clients = 2)
{
    // Below the ports that the system gives to outgoing connections. The documented ones are left to a cluster that may run here.
    private const int FirstPort = 18_400;
    private const int LastPort = 18_999;

    // Each cluster's ports begin behind those of the last one: while that one runs, its nodes look for a dead one at its old port.
    private static int next = FirstPort;

    /// <summary>Nodes with all four roles, on ports of loopback that nobody listens on.</summary>
    public static IReadOnlyList<LocalNode> PlaceCombined(int count) =>
    [
        .. new ClusterShape(0, 0, 0, count).Place()
            .Select((node, index) => node with { Name = $"node{index + 1}", Roles = "proposer,acceptor,learner,client", HasDisk = true }),
    ];

    /// <summary>The nodes, on ports of loopback that nobody listens on.</summary>
    /// <exception cref="InvalidOperationException">There are not enough free ports.</exception>
    public IReadOnlyList<LocalNode> Place() => PlaceFrom(next)
        ?? PlaceFrom(FirstPort)
        ?? throw new InvalidOperationException($"No {this} finds room in the ports {FirstPort} to {LastPort}.");

    private List<LocalNode>? PlaceFrom(int port)
    {
        while (PlaceAt(port) is var nodes && nodes[^1].Ports.Max(pair => pair.Port) is var last && last <= LastPort)
        {
            var taken = nodes.SelectMany(node => node.Ports).Select(pair => pair.Port).FirstOrDefault(PortCheck.IsTaken);
            if (taken == 0)
            {
                next = last + 1;
                return nodes;
            }

            port = taken + 1;
        }

        return null;
    }

    private List<LocalNode> PlaceAt(int port)
    {
        (string Role, int Count)[] roles =
            [("proposer", Proposers), ("acceptor", Acceptors), ("learner", Learners), ("client", Clients)];
        var nodes = new List<LocalNode>();
        foreach (var (role, count) in roles)
        {
            for (var number = 1; number <= count; number++)
            {
                var hasData = role is "acceptor" or "learner";
                nodes.Add(new LocalNode($"{role}{number}", role, port, port + 1, HasDisk: hasData));
                port += 2;
                if (role == "client")
                {
                    nodes[^1] = nodes[^1] with { ClientPort = port++ };
                }
            }
        }

        return nodes;
    }
}
