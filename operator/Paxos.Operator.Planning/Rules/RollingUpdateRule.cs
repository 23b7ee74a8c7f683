using System.Diagnostics;
using Paxos.Deployment.Changing;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Replaces healthy outdated pods one by one, as <see cref="RollingRules"/> allow. The update pauses while a replaced pod is not ready,
/// so it stops at the first pod of a bad version. A node that was already down delays the update only until the progress deadline. After
/// that, pods that can safely stop are replaced, and the rest reported.
/// </summary>
internal static class RollingUpdateRule
{
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        // Held workloads are StatefulSets that must not make a pod yet.
        if (plan.Actions.Any(action => action is DeletePod or AcceptorAction) || plan.HeldWorkloads.Count > 0
            || !view.Nodes.Any(node => node.IsOutdated) || ReportAlteredPod(view, plan))
        {
            return;
        }

        var rules = NodeDisruption.RulesFor(view);
        if (rules.FindPause() is { } pause)
        {
            ReportPause(view, pause, plan);
            return;
        }

        foreach (var candidate in rules.Outdated.Where(node => node.IsReady.IsYes))
        {
            // With its pod, a node would lose a claim that is being deleted, or a volume that cannot be mounted again. ClaimRule reports
            // both.
            var next = view.NodeOf(candidate);
            if (next.HasLostDisk || next.Resize.FailsOnHost)
            {
                continue;
            }

            if (!HasNewTemplate(view, next, plan))
            {
                return;
            }

            var wait = rules.FindObstacle(candidate) is { } obstacle
                ? BuildBlockedWait(view, next, obstacle)
                : JoinerHostRule.FindWait(view, next);
            if (wait is null)
            {
                plan.Actions.Add(Replace(next, candidate.IsLeader ? rules.NextLeader : null));
                return;
            }

            plan.AddWait(wait);
        }
    }

    /// <summary>Whether an update has stopped a serving node, which is not back yet. The status keeps this between plans.</summary>
    public static bool IsRestarting(ClusterView view, Plan plan, NodeView node) =>
        (node.IsReady && plan.Actions.OfType<DeletePod>().Any(delete => delete.Node == node.Identity.Name))
        || (NodeDisruption.WasStopped(view, node) && !(node.IsReady && node.IsUpdated));

    // A pod that is outdated although it was made from the desired template would be replaced again and again.
    private static bool ReportAlteredPod(ClusterView view, PlanBuilder plan)
    {
        if (view.Nodes.FirstOrDefault(node => PodReplacement.IsAltered(view, node)) is not { } altered)
        {
            return false;
        }

        plan.AddWait(new PlannedWait(altered.Identity.Pod, Reasons.StepIneffective,
            $"The pod {altered.Identity.Pod} was made from the desired template, but its annotation {ObjectMetadata.TemplateHash} differs. "
            + "Keep webhooks and other tools from changing it, and then delete that pod.",
            view.Now));
        return true;
    }

    // NodeWaitRule and AcceptorChangeRule report the other causes.
    private static void ReportPause(ClusterView view, RollingPause pause, PlanBuilder plan)
    {
        if (pause is { Cause: PauseCause.Settling, Node: { } node })
        {
            plan.AddWait(new PlannedWait(
                node.Name,
                Reasons.Settling,
                $"The rolling update continues when {node.Name} has been ready for ten seconds.",
                view.Now - node.ReadyFor + PlannedWait.ProgressDeadline));
        }
    }

    // The StatefulSet needs its new template before the pod is deleted.
    private static bool HasNewTemplate(ClusterView view, NodeView node, PlanBuilder plan)
    {
        // A contested repair (of a field that another controller keeps reverting) is not waited for.
        if (plan.Actions.OfType<ApplyObject>().Any(
            apply => !Plan.IsContestedRepair(apply) && apply.Target.Metadata.Name == node.Identity.Workload))
        {
            return false;
        }

        if (PodReplacement.IsRecreatedAsDesired(view, node))
        {
            return true;
        }

        plan.AddWait(new PlannedWait(node.Identity.Name, Reasons.WorkloadNotUpdated,
            $"The StatefulSet {node.Identity.Workload} does not have the desired template yet.",
            view.UnreadySince + PlannedWait.ProgressDeadline));
        return false;
    }

    private static PlannedAction Replace(NodeView node, RollingNode? nextLeader) => nextLeader is null
        ? PodReplacement.Delete(node, PodReplacement.ReasonOf(node))
        : new RequestLeadershipTransfer(node.Identity.Name, node.Identity.Pod, nextLeader.Name, PodReplacement.ReasonOf(node));

    private static PlannedWait BuildBlockedWait(ClusterView view, NodeView node, StopObstacle obstacle)
    {
        var (reason, advice) = obstacle.Cause switch
        {
            StopCause.LinkDown => (Reasons.LinkDown, ""),
            StopCause.PartnerAway =>
                (Reasons.PartnerAway, $" If this update repairs the way to the partner, delete the pod {node.Identity.Pod}."),
            StopCause.NoQuorum => (Reasons.NoQuorumWithoutIt, ""),
            StopCause.NoOtherReady => (Reasons.NoOtherReady, ""),
            _ => throw new UnreachableException(),
        };
        return new(node.Identity.Name, reason, obstacle.Message + advice, view.UnreadySince + PlannedWait.ProgressDeadline);
    }
}
