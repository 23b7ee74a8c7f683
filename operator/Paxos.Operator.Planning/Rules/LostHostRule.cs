using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Handles the pods of a lost host, which Kubernetes never replaces by itself. A diskless pod is force-deleted, which is safe even if it
/// still runs, because it has no durable state. A learner gets a temporary replacement from <see cref="LearnerScaling"/>, and acceptors are
/// left to <see cref="LostDiskRule"/>.
/// </summary>
internal static class LostHostRule
{
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        var hosts = view.Membership.Hosts;
        foreach (var node in view.Nodes.Where(node => !node.Identity.IsAcceptor))
        {
            var lostSince = hosts.FindLoss(node.Identity);
            var hasSubstitute = view.Learners.Stranded.Contains(node.Identity.Name);
            if (!node.Identity.HasDisk && hosts.AreReplaced && hosts.IsLost(node.Identity)
                && node.Pod!.Metadata.DeletionGracePeriodSeconds != 0)
            {
                plan.Actions.Add(PodReplacement.Delete(node, Reasons.HostLost) with { IsForced = true });
            }

            if (lostSince is not null || hasSubstitute)
            {
                var deadline = (lostSince ?? view.UnreadySinceOf(node)) + PlannedWait.ProgressDeadline;
                plan.AddWait(new PlannedWait(node.Identity.Name, Reasons.HostLost, Describe(view, node, hasSubstitute), deadline)
                {
                    IsDegraded = true,
                });
            }
        }
    }

    private static string Describe(ClusterView view, NodeView node, bool hasSubstitute)
    {
        var name = node.Identity.Name;
        var pod = node.Identity.Pod;
        var loss = node.Unschedulable is null
            ? $"{name} is on the host {node.Pod!.Spec?.NodeName}, which does not respond to Kubernetes."
            : $"{name} cannot be scheduled on any host that can attach its volume.{LostHosts.AdviseOnCordon(node)}";
        if (!StoreCopies.CanSpare(view, node))
        {
            return $"{loss} No other learner is known to have a copy of the store, so keep its claim and bring the host back. If the disks "
                + "of all learners are permanently lost, restore a backup into a new cluster.";
        }

        var delay = view.Cluster.Spec.Acceptors.OnDataLoss.NodeLossDelay;
        var plannedReplacement = view.Membership.Hosts.AreReplaced ? $" It is replaced after {delay}." : "";
        var replacement = hasSubstitute ? " A temporary learner replaces it." : plannedReplacement;
        var deleteClaim = node.Identity.Role == NodeNames.Learner ? $"kubectl delete pvc {node.Identity.Claim} --wait=false, and " : "";
        return $"{loss}{replacement} If the host does not return: {deleteClaim}kubectl delete pod {pod} --force.";
    }
}
