using Paxos.Deployment.Nodes;

namespace Paxos.Swarm;

/// <summary>A node of a running stack.</summary>
/// <param name="IsCurrent">Whether its service is up to date.</param>
/// <param name="Runs">Whether its container runs and is healthy.</param>
public sealed record RunningNode(string Name, string Role, bool IsCurrent, bool Runs, bool IsReady, bool IsLeader)
{
    /// <summary>Whether it reports that it is not ready, in a cluster that did not serve. Its restart then costs nothing.</summary>
    public bool IsIdle { get; init; }
}

/// <summary>The next step of a rolling update.</summary>
public abstract record RollingUpdateStep
{
    /// <summary>Every node is up to date and ready.</summary>
    public sealed record Finish : RollingUpdateStep;

    /// <summary>Replaces a node's container; a leader transfers its leadership first.</summary>
    public sealed record Replace(RunningNode Node) : RollingUpdateStep;

    /// <summary>No node may be taken down now.</summary>
    public sealed record Wait(string Reason) : RollingUpdateStep;

    /// <summary>The update cannot continue, however long it waits.</summary>
    public sealed record Reject(string Reason) : RollingUpdateStep;
}

/// <summary>
/// Decides in which order the nodes of a stack get another image or other settings: learners, acceptors, standby proposers, the leader,
/// client nodes. It replaces one node at a time, and only while every other node is ready, so that no quorum is lost. It is pure and has no
/// state, so an update that was interrupted continues where it stopped.
/// </summary>
public static class RollingUpdatePlan
{
    private static readonly string[] RoleOrder = [NodeNames.Learner, NodeNames.Acceptor, NodeNames.Proposer, NodeNames.Client];

    /// <param name="nodes">Every node of the stack.</param>
    /// <param name="allowDowntime">Whether an acceptor may be taken down although writes stop until it is back.</param>
    public static RollingUpdateStep Next(IReadOnlyList<RunningNode> nodes, bool allowDowntime)
    {
        // A node that does not work comes first: replacing it costs nothing, and the change may repair it.
        var next = nodes.Where(node => !node.IsCurrent)
            .OrderBy(node => node.Runs)
            .ThenBy(node => node.IsReady)
            .ThenBy(node => Array.IndexOf(RoleOrder, node.Role))
            .ThenBy(node => node.IsLeader)
            .FirstOrDefault();
        string[] unready = [.. nodes.Where(node => !node.IsReady && node != next).Select(node => node.Name)];
        if (next is null)
        {
            return unready.Length == 0 ? new RollingUpdateStep.Finish()
                : new RollingUpdateStep.Wait($"not ready: {string.Join(", ", unready)}.");
        }

        // A node that does not work need not wait for the others: two nodes that need the same change would wait for each other.
        if (!next.Runs || next.IsIdle)
        {
            return new RollingUpdateStep.Replace(next);
        }

        var acceptors = nodes.Count(node => node.Role == NodeNames.Acceptor);
        var quorum = (acceptors / 2) + 1;
        if (!allowDowntime && acceptors - 1 < quorum && nodes.Any(node => node.Role == NodeNames.Acceptor && !node.IsCurrent))
        {
            return new RollingUpdateStep.Reject(
                $"The quorum needs {quorum} of {acceptors} acceptors, so writes stop while one restarts. To accept the outage, pass "
                + "--allow-downtime.");
        }

        return unready.Length == 0 ? new RollingUpdateStep.Replace(next)
            : new RollingUpdateStep.Wait(ReasonToWait(nodes, next, unready, quorum));
    }

    private static string ReasonToWait(IReadOnlyList<RunningNode> nodes, RunningNode next, string[] unready, int quorum)
    {
        var names = string.Join(", ", unready);
        var running = nodes.Count(node => node.Role == NodeNames.Acceptor && node != next && !unready.Contains(node.Name));
        return next.Role == NodeNames.Acceptor && running < quorum
            ? $"without {next.Name} only {running} acceptors would run, and the quorum needs {quorum}; not ready: {names}."
            : $"not ready: {names}.";
    }
}

/// <summary>
/// Spreads the nodes of one role over the hosts. Swarm's own placement preferences only spread the containers of one service, and each node
/// is a service of its own: Swarm puts it where the fewest containers of any kind are, such as on a host that has just come back.
/// </summary>
public static class Spreading
{
    /// <summary>The hosts that should not take a node, because another host has fewer nodes of its role.</summary>
    /// <param name="hosts">Hosts that may run the node.</param>
    /// <param name="others">The host of each other node of the role.</param>
    public static IReadOnlyList<string> FindCrowded(IReadOnlyCollection<string> hosts, IReadOnlyCollection<string> others)
    {
        var fewest = hosts.Select(Count).DefaultIfEmpty().Min();
        return [.. hosts.Where(host => Count(host) > fewest).Order(StringComparer.Ordinal)];

        int Count(string host) => others.Count(other => other == host);
    }
}
