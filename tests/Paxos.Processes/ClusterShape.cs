using Paxos.Cli.Local;

namespace Paxos.Processes;

/// <summary>How many nodes of each role a cluster has; ten, as documented, unless said otherwise.</summary>
/// <param name="Proposers">At least 1.</param>
/// <param name="Acceptors">At least 1.</param>
/// <param name="Learners">At least 1.</param>
/// <param name="Clients">At least 1.</param>
internal sealed record ClusterShape(int Proposers = 3, int Acceptors = 3, int Learners = 2, int Clients = 2)
{
    /// <summary>Nodes with all four roles, on ports of loopback that nobody listens on.</summary>
    public static IReadOnlyList<LocalNode> PlaceCombined(int count) =>
    [
        .. new ClusterShape(0, 0, 0, count).Place()
            .Select((node, index) => node with { Name = $"node{index + 1}", Roles = "proposer,acceptor,learner,client", HasDisk = true }),
    ];

    /// <summary>The nodes, on ports of loopback that nobody listens on.</summary>
    /// <exception cref="InvalidOperationException">There are not enough free ports.</exception>
    public IReadOnlyList<LocalNode> Place()
    {
        (string Role, int Count)[] roles =
            [("proposer", Proposers), ("acceptor", Acceptors), ("learner", Learners), ("client", Clients)];
        var nodes = new List<LocalNode>();
        foreach (var (role, count) in roles)
        {
            for (var number = 1; number <= count; number++)
            {
                var hasData = role is "acceptor" or "learner";
                int? clientPort = role == "client" ? FreePorts.Take() : null;
                nodes.Add(new LocalNode($"{role}{number}", role, FreePorts.Take(), FreePorts.Take(), clientPort, HasDisk: hasData));
            }
        }

        return nodes;
    }
}
