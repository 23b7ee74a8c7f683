using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Replaces outdated pods that are running but have been unready for a minute. They are replaced before healthy pods, but one at a time,
/// because an unready node may still vote. Short interruptions are ignored, because no node is ready during an election. So is a node that
/// only fails to respond to the operator, because the cause may be a blocked network path.
/// </summary>
internal static class StuckPodRule
{
    private static readonly TimeSpan StuckAfter = TimeSpan.FromSeconds(60);

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (plan.Actions.Any(action => action is DeletePod or ChangeAcceptors) || plan.HeldWorkloads.Count > 0)
        {
            return;
        }

        var stuck = view.Nodes.FirstOrDefault(node => node.IsOutdated && IsStuck(view, node)
            && PodReplacement.IsRecreatedAsDesired(view, node)
            && NodeDisruption.IsAllowed(view, node)
            && !view.OfRole(node.Identity.Role).Any(other => other != node && IsStarting(view, other)));
        if (stuck is not null)
        {
            plan.Actions.Add(PodReplacement.Delete(stuck, Reasons.PodStuck));
        }
    }

    private static bool IsStuck(ClusterView view, NodeView node) =>
        node is { IsRunning: true, IsPodReady: false } && view.Now >= (node.LastTransition ?? view.Now) + StuckAfter;

    // For example the node that was replaced before this one.
    private static bool IsStarting(ClusterView view, NodeView node) =>
        node.IsMember && !node.IsPodReady && !node.IsOutdated && !(node.Identity.IsAcceptor && node.HasLostDisk)
        && (node.Pod is null || view.Now < view.UnreadySinceOf(node) + StuckAfter);
}
