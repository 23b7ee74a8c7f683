using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Replaces healthy outdated pods one by one: learners, acceptors, standby proposers, the leader after a leadership transfer, client nodes.
/// The update pauses while a replaced pod is not ready, so it stops at the first pod of a bad version. A node that was already down delays
/// the update only until the progress deadline. After that, pods that can safely stop are replaced, and the rest reported.
/// </summary>
internal static class RollingUpdateRule
{
    /// <summary>How long a node must have been ready before the update continues, in case it fails right after starting.</summary>
    public static readonly TimeSpan ReadyTimeMin = TimeSpan.FromSeconds(10);

    private static readonly string[] RoleOrder = [NodeNames.Learner, NodeNames.Acceptor, NodeNames.Proposer, NodeNames.Client];

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        // Held workloads are StatefulSets that are waiting for their TLS Secrets.
        if (plan.Actions.Any(action => action is DeletePod or AcceptorAction) || view.Membership.MayBeChanging
            || plan.HeldWorkloads.Count > 0 || !view.Nodes.Any(node => node.IsOutdated) || ReportAlteredPod(view, plan)
            || !CanContinue(view, plan))
        {
            return;
        }

        // With its pod, a node would lose a claim that is being deleted, or a volume that cannot be mounted again. ClaimRule reports both.
        foreach (var next in InUpdateOrder(view)
            .Where(node => node is { IsOutdated: true, IsReady: true, IsResponding: true, HasLostDisk: false })
            .Where(node => !node.Resize.FailsOnHost))
        {
            if (plan.Actions.OfType<ApplyObject>().Any(
                apply => !Plan.IsContestedRepair(apply) && apply.Target.Metadata.Name == next.Identity.Workload))
            {
                // The StatefulSet needs its new template before the pod is deleted. A contested repair (of a field that another controller
                // keeps reverting) is not waited for.
                return;
            }

            if (!PodReplacement.IsRecreatedAsDesired(view, next))
            {
                plan.AddWait(new PlannedWait(next.Identity.Name, Reasons.WorkloadNotUpdated,
                    $"The StatefulSet {next.Identity.Workload} does not have the desired template yet.",
                    view.UnreadySince + PlannedWait.ProgressDeadline));
                return;
            }

            // The two ends of a broken link may depend on this node, although all three are ready.
            if (view.Leader?.Report?.Service?.MayFail == 0 && ServiceRule.FindBrokenLink(view, except: next.Identity.Name) is { } link)
            {
                plan.AddWait(new PlannedWait(next.Identity.Name, Reasons.LinkDown,
                    $"{link} {next.Identity.Name} is replaced when it works again.", view.UnreadySince + PlannedWait.ProgressDeadline));
                continue;
            }

            // Any other node that runs tells the new pod that the cluster was not down.
            if (view.Replica.Report?.State == NodeReplica.PartnerAway && view.Nodes is [_])
            {
                plan.AddWait(new PlannedWait(next.Identity.Name, Reasons.PartnerAway,
                    $"{next.Identity.Name} is the only node, and would refuse writes after a restart until it hears its partner. If this "
                    + $"update repairs the way to the partner, delete the pod {next.Identity.Pod}.",
                    view.UnreadySince + PlannedWait.ProgressDeadline));
                return;
            }

            if (NodeDisruption.IsAllowed(view, next))
            {
                Replace(view, next, plan);
                return;
            }

            plan.AddWait(BuildBlockedWait(view, next));
        }
    }

    /// <summary>Whether an update has stopped a serving node, which is not back yet. The status keeps this between plans.</summary>
    public static bool IsRestarting(ClusterView view, Plan plan, NodeView node) =>
        (node.IsReady && plan.Actions.OfType<DeletePod>().Any(delete => delete.Node == node.Identity.Name))
        || (WasStopped(view, node) && !(node.IsReady && node.IsUpdated));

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

    // NodeWaitRule reports the nodes that are down.
    private static bool CanContinue(ClusterView view, PlanBuilder plan)
    {
        if (view.Leader is null || view.Nodes.Any(node => node.IsMember && (!node.IsReady || !node.IsResponding) && !CanSkip(view, node)))
        {
            return false;
        }

        var newlyReady = view.Nodes.FirstOrDefault(node => node.IsReady && view.Now < (node.LastTransition ?? view.Now) + ReadyTimeMin);
        if (newlyReady is not null)
        {
            plan.AddWait(new PlannedWait(
                newlyReady.Identity.Name,
                Reasons.Settling,
                $"The rolling update continues when {newlyReady.Identity.Name} has been ready for ten seconds.",
                (newlyReady.LastTransition ?? view.Now) + PlannedWait.ProgressDeadline));
        }

        return newlyReady is null;
    }

    /// <summary>
    /// Whether the update continues although this node is down, because the new template cannot be the cause: the node does not run it, has
    /// lost its disk, or was already down when it was replaced. Any other failure may indicate a bad version.
    /// </summary>
    private static bool CanSkip(ClusterView view, NodeView node) => NodeDisruption.IsConsideredFailed(view, node)
        && (!node.HasDesiredTemplate || node.IsPodReady || (node.Identity.IsAcceptor && node.HasLostDisk)
            || (!WasStopped(view, node) && InUpdateOrder(view).TakeWhile(other => other != node)
                .Any(other => other.IsOutdated || other.CreatedAt > node.CreatedAt)));

    private static bool WasStopped(ClusterView view, NodeView node) =>
        view.Cluster.Status.Members.Any(member => member.Id == node.Identity.Name && member.Restarting == true);

    private static void Replace(ClusterView view, NodeView next, PlanBuilder plan)
    {
        if (next == view.Leader && ChooseNextLeader(view) is { } successor)
        {
            plan.Actions.Add(new RequestLeadershipTransfer(
                next.Identity.Name, next.Identity.Pod, successor.Identity.Name, PodReplacement.ReasonOf(next)));
        }
        else
        {
            plan.Actions.Add(PodReplacement.Delete(next, PodReplacement.ReasonOf(next)));
        }
    }

    private static PlannedWait BuildBlockedWait(ClusterView view, NodeView node) => new(
        node.Identity.Name,
        node.Identity.IsAcceptor ? Reasons.NoQuorumWithoutIt : Reasons.NoOtherReady,
        node.Identity.IsAcceptor
            ? $"{node.Identity.Name} cannot be replaced yet: the other voting acceptors would not be a quorum."
            : $"{node.Identity.Name} cannot be replaced yet: no other {node.Identity.Role} is ready.",
        view.UnreadySince + PlannedWait.ProgressDeadline);

    private static IEnumerable<NodeView> InUpdateOrder(ClusterView view) => view.Nodes
        .Where(node => node.IsMember)
        .OrderBy(node => Array.IndexOf(RoleOrder, node.Identity.Role))
        .ThenBy(node => node == view.Leader);

    private static NodeView? ChooseNextLeader(ClusterView view) => view.OfRole(NodeNames.Proposer)
        .FirstOrDefault(node => node != view.Leader && node is { IsOutdated: false, IsReady: true, IsResponding: true });
}
