using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Replaces outdated pods that are running but have been unready for a minute. They are replaced before healthy pods, but one at a time,
/// because an unready node may still vote. Shorter interruptions are ignored, because no node is ready during an election. A Ready pod that
/// does not respond to the operator is ignored too, because the cause may be a blocked network path.
/// </summary>
internal static class StuckPodRule
{
    private static readonly TimeSpan StuckAfter = TimeSpan.FromSeconds(60);

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        // Held workloads are StatefulSets that are waiting for their TLS Secrets.
        if (plan.Actions.Any(action => action is DeletePod or ChangeAcceptors) || plan.HeldWorkloads.Count > 0)
        {
            return;
        }

        var rules = NodeDisruption.RulesFor(view);
        var stuck = view.Nodes.FirstOrDefault(node => node.IsOutdated && IsStuck(view, node)
            && PodReplacement.IsRecreatedAsDesired(view, node)
            && rules.FindObstacle(rules.Nodes.First(it => it.Name == node.Identity.Name)) is null
            && !view.OfRole(node.Identity.Role).Any(other => other != node && IsStarting(view, other)));
        if (stuck is not null)
        {
            plan.Actions.Add(PodReplacement.Delete(stuck, Reasons.PodStuck));
        }
    }

    private static bool IsStuck(ClusterView view, NodeView node) =>
        node is { IsRunning: true, IsPodReady: false, Resize.FailsOnHost: false }
        && !PodReplacement.IsAltered(view, node)
        && view.Now >= (node.LastTransition ?? view.Now) + StuckAfter;

    // Whether an up-to-date node is still starting, typically because this rule has just replaced it.
    private static bool IsStarting(ClusterView view, NodeView node) =>
        node.IsMember && !node.IsPodReady && !node.IsOutdated && !(node.Identity.IsAcceptor && node.HasLostDisk)
        && (node.Pod is null || view.Now < view.UnreadySinceOf(node) + StuckAfter);
}
