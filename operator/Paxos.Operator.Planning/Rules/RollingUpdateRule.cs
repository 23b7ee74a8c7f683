using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Replaces healthy outdated pods one by one: learners, acceptors, standby proposers, the leader after a transfer of its leadership, client
/// nodes. The update pauses while a replaced pod is not ready, so it stops at the first pod of a bad version. A node that was broken before
/// delays it only for a while. It then replaces every pod that the others can do without, and reports the rest.
/// </summary>
internal static class RollingUpdateRule
{
    /// <summary>A node that has been ready for less time may fail again at once.</summary>
    public static readonly TimeSpan ReadyTimeMin = TimeSpan.FromSeconds(10);

    private static readonly string[] Order = [NodeNames.Learner, NodeNames.Acceptor, NodeNames.Proposer, NodeNames.Client];

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (plan.Actions.Any(action => action is DeletePod or AcceptorAction) || view.Membership.MayBeChanging
            || plan.HeldWorkloads.Count > 0 || !view.Nodes.Any(node => node.IsOutdated) || !CanContinue(view, plan))
        {
            return;
        }

        // A node whose claim is being deleted would lose its disk with its pod. ClaimRule reports it.
        foreach (var next in InOrder(view)
            .Where(node => node is { IsOutdated: true, IsReady: true, IsResponding: true, HasLostDisk: false }))
        {
            if (plan.Actions.OfType<ApplyObject>().Any(
                apply => !Plan.IsContestedRepair(apply) && apply.Target.Metadata.Name == next.Identity.Workload))
            {
                // The StatefulSet needs its new template before the pod is deleted.
                return;
            }

            if (!PodReplacement.IsRecreatedAsDesired(view, next))
            {
                plan.AddWait(new PlannedWait(next.Identity.Name, Reasons.WorkloadNotUpdated,
                    $"The StatefulSet {next.Identity.Workload} does not have the desired template yet.",
                    view.UnreadySince + PlannedWait.ProgressDeadline));
                return;
            }

            if (NodeDisruption.IsAllowed(view, next))
            {
                Replace(view, next, plan);
                return;
            }

            plan.AddWait(NotAllowed(view, next));
        }
    }

    // NodeWaitRule reports the nodes that are down.
    private static bool CanContinue(ClusterView view, PlanBuilder plan)
    {
        if (view.Leader is null || view.Nodes.Any(node => node.IsMember && (!node.IsReady || !node.IsResponding) && !IsIgnored(view, node)))
        {
            return false;
        }

        var started = view.Nodes.FirstOrDefault(node => node.IsReady && view.Now < (node.LastTransition ?? view.Now) + ReadyTimeMin);
        if (started is not null)
        {
            plan.AddWait(new PlannedWait(
                started.Identity.Name,
                Reasons.Settling,
                $"{started.Identity.Name} has been ready for less than ten seconds.",
                (started.LastTransition ?? view.Now) + PlannedWait.ProgressDeadline));
        }

        return started is null;
    }

    /// <summary>
    /// Whether the update continues although this node is down, because the new template cannot be the cause: the node does not run it, has
    /// lost its disk, or was already down when it was replaced. Any other failure may indicate a bad version.
    /// </summary>
    private static bool IsIgnored(ClusterView view, NodeView node) => NodeDisruption.IsConsideredFailed(view, node)
        && (!node.HasDesiredTemplate || node.IsPodReady || (node.Identity.IsAcceptor && node.HasLostDisk)
            || InOrder(view).TakeWhile(other => other != node).Any(other => other.IsOutdated || other.CreatedAt > node.CreatedAt));

    private static void Replace(ClusterView view, NodeView next, PlanBuilder plan)
    {
        if (next == view.Leader && Successor(view) is { } successor)
        {
            plan.Actions.Add(new RequestLeadershipTransfer(
                next.Identity.Name, next.Identity.Pod, successor.Identity.Name, PodReplacement.ReasonOf(next)));
        }
        else
        {
            plan.Actions.Add(PodReplacement.Delete(next, PodReplacement.ReasonOf(next)));
        }
    }

    private static PlannedWait NotAllowed(ClusterView view, NodeView node) => new(
        node.Identity.Name,
        node.Identity.IsAcceptor ? Reasons.NoQuorumWithoutIt : Reasons.NoOtherReady,
        node.Identity.IsAcceptor
            ? $"{node.Identity.Name} cannot be replaced yet: the other voting acceptors would not be a quorum."
            : $"{node.Identity.Name} cannot be replaced yet: no other {node.Identity.Role} is ready.",
        view.UnreadySince + PlannedWait.ProgressDeadline);

    private static IEnumerable<NodeView> InOrder(ClusterView view) => view.Nodes
        .Where(node => node.IsMember)
        .OrderBy(node => Array.IndexOf(Order, node.Identity.Role))
        .ThenBy(node => node == view.Leader);

    private static NodeView? Successor(ClusterView view) => view.OfRole(NodeNames.Proposer)
        .FirstOrDefault(node => node != view.Leader && node is { IsOutdated: false, IsReady: true, IsResponding: true });
}
