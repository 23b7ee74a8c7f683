using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Replaces an acceptor's lost or unusable disk: it creates a new claim (PVC), and then a pod that mounts it. Without a quorum it does
/// neither: no empty disk could join, and the old volume may still be restored under its claim's name.
/// </summary>
/// <remarks>
/// Acceptors are the voting members. A lost disk is one whose claim or volume is gone or being deleted. A spent disk still exists but can
/// never vote again, because its node has taken it out of service (quarantined it), or it was removed from the membership. A replacement
/// takes three steps: this rule creates the claim, then deletes the pod that mounts the former one, and <c>AcceptorChangeRule</c> asks the
/// leader to admit the empty disk. This rule also reports acceptors whose host is lost.
/// </remarks>
internal static class LostDiskRule
{
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        foreach (var node in view.OfRole(NodeNames.Acceptor).Where(node => !node.HasLeft))
        {
            if (node.IsWanted && CanReplace(view, node))
            {
                Replace(view, node, plan);
            }

            if (node is { HasSpentDisk: true, IsWanted: true })
            {
                AddWait(view, node, Reasons.DiskUnusable, $"{DescribeLoss(node)} {DescribeRemedy(view, node)}", plan);
            }
            else if (view.Membership.Report is not null && view.Membership.HasLostHost(node.Identity.Number))
            {
                AddWait(view, node, Reasons.HostLost, DescribeLostHost(view, node), plan);
            }
        }
    }

    public static string DescribeLoss(NodeView node) => node switch
    {
        { HasLostDisk: false, HasFormerClaim: true } =>
            $"{node.Identity.Name} has a new PVC, but its pod still uses the old disk, which is {node.Report?.Condition}.",
        _ => $"The claim {node.Identity.Claim} of {node.Identity.Name} " + node.Claim switch
        {
            null => "does not exist.",
            { Status.Phase: "Lost" } => "has lost its volume.",
            { Metadata.DeletionTimestamp: not null } => "is being deleted, and will be gone as soon as its pod stops.",
            _ => $"has a disk that is {node.Report?.Condition}: {node.Report?.Reason.TrimEnd('.')}.",
        },
    };

    public static string DescribeRemedy(ClusterView view, NodeView node)
    {
        const string Restore = "Restore the volume under the same PVC name";
        if (RecoveryOptions.IsMajorityLost(view))
        {
            // Without a quorum no learner is ready, whatever its disk holds.
            return node.Claim?.Metadata.DeletionTimestamp is null
                ? $"{Restore} if you can."
                : "Keep its pod, and set the reclaim policy of its volume to Retain.";
        }

        if (!StoreCopies.CanSpare(view, node))
        {
            return $"No other learner is known to have a copy of the store, so keep its pod and its volume. {Restore}, or bring another "
                + "learner up.";
        }

        if (!node.Identity.IsAcceptor)
        {
            return $"Delete the claim and the pod {node.Identity.Pod}: the learner then copies its data from the others.";
        }

        var otherVoters = view.Acceptors.Count(other => other != node && other is { IsVoting: true, HasLostDisk: false });
        return view.Membership switch
        {
            _ when CanReplace(view, node) => "The operator replaces the disk with an empty one.",
            { CanChange: false } => $"{Restore}: a disk is replaced only in a cluster that has formed.",
            _ when otherVoters < view.Majority =>
                $"The disk cannot be replaced unless the other acceptors form a quorum. {Restore}.",
            { ReplacesLosses: false } => $"{Restore}, or set spec.acceptors.onDataLoss.policy to Replace.",
            { IsChanging.IsYes: true } when node.IsVoting =>
                "The acceptor still votes. Keep its pod until the membership change is complete.",
            _ when node.IsVoting =>
                $"The acceptor still votes. To have the operator replace its disk, run kubectl delete pod {node.Identity.Pod}.",
            _ => "The operator replaces the disk as soon as the leader accepts a membership change.",
        };
    }

    private static bool CanReplace(ClusterView view, NodeView node) =>
        (node.IsMember ? view.Membership.ReplacesLosses : view.Membership.CanChange)
        && view.Membership.Report is { IsComplete: true, HasQuorum: true } && !node.IsVotingForLeader && !node.IsVoting
        && StoreCopies.CanSpare(view, node);

    private static void Replace(ClusterView view, NodeView node, PlanBuilder plan)
    {
        // ClaimRule creates the missing claim of an acceptor that has not joined yet.
        var isLost = node.Claim is null ? node.IsMember : node.HasLostDisk || (node.HasSpentDisk && !node.HasFormerClaim);
        if (isLost)
        {
            var next = node.Identity with
            {
                ClaimGeneration = node.Identity.ClaimGeneration + 1,
                ReplacedDisk = view.Membership.Report!.NeededDiskOf(node.Identity.Name),
            };
            var claim = ObjectJson.WithHash(Claims.Build(view.Cluster, next, view.ClusterId, view.Membership.Layout));
            plan.Actions.Add(new ReplaceClaim(VolumeExpansion.FitNew(view, next, claim), DescribeLoss(node)));
        }
        else if (node is { HasFormerClaim: true, IsTerminating: false } && PodReplacement.IsRecreatedAsDesired(view, node))
        {
            plan.Actions.Add(PodReplacement.Delete(node, Reasons.ClaimReplaced));
        }
    }

    private static string DescribeLostHost(ClusterView view, NodeView node)
    {
        var state = node.Pod!.Spec?.NodeName is { } host && node.Unschedulable is null ? "unreachable on the host "
            + $"{host}" : "without a host";
        var next = node switch
        {
            { IsWanted: false } => "The acceptor will be removed from the cluster unless it comes back first.",
            { Claim: null } => "Bring the host back.",
            { Identity.Host: not null } => "Bring the host back, or name another one in spec.placement.acceptorNodes.",
            _ => "Bring the host back, or replace the acceptor: "
                + $"kubectl annotate pvc {node.Identity.Claim} {ObjectMetadata.MoveAnnotation}=true.",
        };
        var delay = view.Cluster.Spec.Acceptors.OnDataLoss.NodeLossDelay;
        return $"{node.Identity.Name} has been {state} for more than {delay}.{LostHosts.AdviseOnCordon(node)} {next}";
    }

    private static void AddWait(ClusterView view, NodeView node, string reason, string message, PlanBuilder plan) => plan.AddWait(
        new PlannedWait(node.Identity.Name, reason, message, view.UnreadySinceOf(node) + PlannedWait.ProgressDeadline)
        {
            IsDegraded = node.IsMember,
        });
}
