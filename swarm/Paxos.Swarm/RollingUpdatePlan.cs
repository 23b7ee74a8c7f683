using System.Diagnostics;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;

namespace Paxos.Swarm;

/// <summary>The next step of a rolling update.</summary>
public abstract record RollingUpdateStep
{
    /// <summary>Every node is up to date and ready.</summary>
    public sealed record Finish : RollingUpdateStep;

    /// <summary>Replaces a node's container; a leader transfers its leadership first.</summary>
    public sealed record Replace(RollingNode Node, string? NextLeader = null) : RollingUpdateStep;

    /// <summary>No node may be taken down now.</summary>
    public sealed record Wait(string Reason) : RollingUpdateStep;

    /// <summary>The update cannot continue, however long it waits.</summary>
    public sealed record Reject(string Reason) : RollingUpdateStep;
}

/// <summary>
/// Turns <see cref="RollingRules"/> into the next step of a command. A command ends at its timeout, so it gives up on no node, and replaces
/// one that works only while every other node is ready.
/// </summary>
public static class RollingUpdatePlan
{
    /// <param name="allowDowntime">Whether an acceptor may be taken down although writes stop until it is back.</param>
    /// <param name="isDown">Whether the cluster did not serve before the update. Its unready nodes then do not wait for each other.</param>
    public static RollingUpdateStep Next(RollingRules rules, bool allowDowntime, bool isDown = false)
    {
        var idle = rules.Outdated.Where(node => isDown && node.IsReady.IsNo && rules.FindObstacle(node) is null);
        if (rules.Stopped.Concat(idle).FirstOrDefault() is { } useless)
        {
            return new RollingUpdateStep.Replace(useless);
        }

        // A node that does not work comes first: the change may repair it.
        var outdated = rules.Outdated.OrderBy(node => node.IsReady.IsYes).ToList();
        var next = outdated.FirstOrDefault();
        var acceptors = rules.Nodes.Count(node => node.Role == NodeNames.Acceptor);
        if (!allowDowntime && Quorums.Spare(NodeNames.Acceptor, acceptors) < 1 && outdated.Exists(node => node.Role == NodeNames.Acceptor))
        {
            return new RollingUpdateStep.Reject(
                $"The quorum needs {Quorums.Majority(acceptors)} of {acceptors} acceptors, so writes stop while one restarts. To accept "
                + "the outage, pass --allow-downtime.");
        }

        if (rules.Awaited.Where(node => node != next).ToList() is [_, ..] unready)
        {
            return new RollingUpdateStep.Wait(DescribeUnready(unready, next, acceptors));
        }

        if (next is null)
        {
            return new RollingUpdateStep.Finish();
        }

        return next.IsReady.IsYes && rules.FindPause() is { } pause
            ? new RollingUpdateStep.Wait(Describe(pause))
            : ChooseAmong(rules, next.IsReady.IsYes ? outdated : [next]);
    }

    private static RollingUpdateStep ChooseAmong(RollingRules rules, List<RollingNode> candidates) =>
        candidates.Find(node => rules.FindObstacle(node) is null) is { } node
            ? new RollingUpdateStep.Replace(node, node.IsLeader ? rules.NextLeader?.Name : null)
            : new RollingUpdateStep.Wait(rules.FindObstacle(candidates[0])!.Message);

    private static string Describe(RollingPause pause) => pause.Cause switch
    {
        PauseCause.NoLeader => "no proposer reports that it leads.",
        PauseCause.AcceptorsChanging => "a change of the acceptors is not complete; 'paxosctl acceptors' shows what it waits for.",
        PauseCause.Settling => $"{pause.Node!.Name} has not been ready for {RollingRules.ReadyTimeMin.TotalSeconds:0} s yet.",
        _ => throw new UnreachableException(),
    };

    private static string DescribeUnready(List<RollingNode> unready, RollingNode? next, int acceptors)
    {
        var names = string.Join(", ", unready.Select(node => node.Name));
        var running = acceptors - 1 - unready.Count(node => node.Role == NodeNames.Acceptor);
        var quorum = Quorums.Majority(acceptors);
        return next?.Role == NodeNames.Acceptor && running < quorum
            ? $"without {next.Name} only {running} acceptors would run, and the quorum needs {quorum}; not ready: {names}."
            : $"not ready: {names}.";
    }
}
