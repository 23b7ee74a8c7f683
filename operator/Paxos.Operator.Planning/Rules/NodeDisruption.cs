using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Decides whether a node can be stopped now. Every rule that replaces running pods uses it.</summary>
internal static class NodeDisruption
{
    /// <summary>
    /// Whether every role of the node tolerates stopping it. Once the cluster is formed, a voting acceptor can stop only if the other
    /// voters are a majority and no other acceptor is restarting, so that the operator never stops two at once. No acceptor stops during a
    /// membership change, which needs a quorum of both the old and the new set. Any other role needs another ready node, unless it has a
    /// single replica.
    /// </summary>
    public static bool IsAllowed(ClusterView view, NodeView node) => node.Identity.Roles.All(role => RoleToleratesStop(view, node, role));

    private static bool RoleToleratesStop(ClusterView view, NodeView node, string role)
    {
        var others = view.OfRole(role).Where(other => other != node && other.IsMember).ToList();
        if (role != NodeNames.Acceptor)
        {
            return !node.IsReady || others.Count == 0 || others.Any(other => other.IsReady);
        }

        if (view.Membership.MayBeChanging)
        {
            return false;
        }

        if (!node.MayVote || !view.MayBeFormed)
        {
            return true;
        }

        // With one or two acceptors, any restart loses the quorum. Accept that interruption, unless more acceptors are about to join.
        var willGrow = node.IsReady && view.Membership.Layout.Wanted.Count > view.Membership.Layout.Members.Count;
        return others.Count <= 1
            ? others.All(other => other.IsVoting) && !willGrow
            : others.All(other => other.IsVoting || IsConsideredFailed(view, other))
                && others.Count(other => other.IsVoting) >= view.Majority;
    }

    /// <summary>
    /// Whether the operator does not wait for a node any more: its disk is lost, or it was not ready for longer than a start may take. A
    /// missing pod does not count, because its StatefulSet will create it.
    /// </summary>
    public static bool IsConsideredFailed(ClusterView view, NodeView node) =>
        (!node.IsReady || !node.IsResponding)
        && ((node.Identity.IsAcceptor && node.HasLostDisk)
            || (node.Pod is not null && view.Now >= view.UnreadySinceOf(node) + PlannedWait.ProgressDeadline));
}
