using k8s.Models;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Creates claims (PVCs) before the pods that need them, labels them with the cluster ID, sets or removes their owner reference according
/// to the reclaim policy, and expands them. <see cref="LostDiskRule"/> handles an acceptor's lost claim.
/// </summary>
internal static class ClaimRule
{
    /// <summary>How long a storage system may need to resize a disk.</summary>
    private static readonly TimeSpan ResizeTimeout = TimeSpan.FromHours(1);

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        var desired = view.Desired.OfType<V1PersistentVolumeClaim>().ToDictionary(claim => claim.Metadata.Name);
        foreach (var node in view.Nodes.Where(node => node.Identity.HasDisk && !node.HasLeft))
        {
            // The desired objects have no claim for a learner that is about to be removed, but its claim is still in use.
            var claim = desired.TryGetValue(node.Identity.Claim!, out var desiredClaim)
                ? desiredClaim
                : ObjectJson.WithHash(Claims.Build(view.Cluster, node.Identity, view.ClusterId, view.Membership.Layout));
            PlanClaim(view, node, claim, plan);
        }
    }

    private static void PlanClaim(ClusterView view, NodeView node, V1PersistentVolumeClaim desired, PlanBuilder plan)
    {
        if (node.Claim is null && !(node.Identity.IsAcceptor && node.IsMember && view.IsFormed))
        {
            plan.Actions.Add(new ApplyObject(VolumeExpansion.FitNew(view, node.Identity, desired), IsNew: true, Reasons.ClaimMissing));
        }
        else if (node.HasLostDisk)
        {
            var remedy = LostDiskRule.DescribeRemedy(view, node);
            var willBeReplaced = node is { Identity.IsAcceptor: true, IsVoting: false }
                && view.Membership is { ReplacesLosses: true, Report.HasQuorum: true };
            var deadline = willBeReplaced ? view.UnreadySince + PlannedWait.ProgressDeadline : view.Now;
            plan.AddWait(new PlannedWait(node.Identity.Name, Reasons.VolumeLost, $"{LostDiskRule.DescribeLoss(node)} {remedy}",
                deadline)
            {
                IsDegraded = true,
            });
        }
        else
        {
            UpdateExisting(view, node, node.Claim!, desired, plan);
        }
    }

    private static void UpdateExisting(
        ClusterView view, NodeView node, V1PersistentVolumeClaim claim, V1PersistentVolumeClaim desired, PlanBuilder plan)
    {
        var desiredClass = desired.Spec.StorageClassName;
        var currentClass = claim.Spec.StorageClassName;
        if (claim.Status?.Phase == "Pending" && desiredClass is not null && currentClass != desiredClass)
        {
            // The operator never deletes claims, not even those without a volume.
            plan.AddWait(new PlannedWait(
                node.Identity.Name,
                Reasons.ClaimNotBound,
                $"The claim {claim.Metadata.Name} has no volume, and its storage class is '{currentClass}' instead of '{desiredClass}'. A "
                    + $"claim's class cannot change. Run kubectl delete pvc {claim.Metadata.Name} -n {claim.Metadata.NamespaceProperty}, "
                    + "and the operator recreates it with the new class.",
                view.Now));
        }

        var size = Claims.RequestOf(desired);
        var currentSize = Claims.RequestOf(claim);

        // Compare at the current size, so that a storage class that cannot resize does not block other changes, such as the owner. Keep the
        // class too: it is immutable, and an apply without it would try to remove it.
        if (DriftCorrection.Plan(view, WithSpec(desired, currentSize, currentClass), claim, Reasons.ClaimChanged, plan))
        {
            return;
        }

        if (size.ToDecimal() > currentSize.ToDecimal())
        {
            plan.Actions.Add(new GrowClaim(WithSpec(desired, size, currentClass), Reasons.StorageGrows));
        }
        else if (claim.Status?.Capacity?.TryGetValue("storage", out var capacity) == true && capacity.ToDecimal() < size.ToDecimal())
        {
            plan.AddWait(new PlannedWait(
                claim.Metadata.Name,
                Reasons.StorageGrows,
                $"The disk of {claim.Metadata.Name} has {capacity} and must grow to {size}. kubectl describe pvc {claim.Metadata.Name} "
                    + "shows the progress.",
                (NodeView.ToUtc(claim.Status.Conditions?.Max(condition => condition.LastTransitionTime)) ?? view.UnreadySince)
                    + ResizeTimeout));
        }
        else if (VolumeExpansion.Decide(view, node, claim, plan) is { } expandedSize)
        {
            plan.Actions.Add(new GrowClaim(WithSpec(desired, expandedSize, currentClass), Reasons.StorageExpanded));
        }
    }

    private static V1PersistentVolumeClaim WithSpec(V1PersistentVolumeClaim claim, ResourceQuantity size, string? storageClass) => new()
    {
        ApiVersion = claim.ApiVersion,
        Kind = claim.Kind,
        Metadata = claim.Metadata,
        Spec = Claims.BuildSpec(size.ToString(), storageClass),
    };
}
