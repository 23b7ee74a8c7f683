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
        ReportMistaken(view, node, claim, plan);
        ReportFailedResize(view, node, claim, plan);
        desired = Claims.WithRequestedClass(desired, claim.GetAnnotation(ObjectMetadata.ClassAnnotation));
        var currentClass = claim.Spec.StorageClassName;
        var size = Claims.RequestOf(desired);
        var currentSize = Claims.RequestOf(claim);

        // Compare at the current size, so that a storage class that cannot resize does not block other changes, such as the owner. Keep the
        // class too: it is immutable, and an apply without it would try to remove it.
        if (DriftCorrection.Plan(view, WithSpec(desired, currentSize, currentClass), claim, Reasons.ClaimChanged, plan))
        {
            return;
        }

        // A claim that is about to be replaced need not grow, and its class may be unable to.
        if (size.ToDecimal() > currentSize.ToDecimal() && StorageClassRule.MustMove(view, node))
        {
            return;
        }

        if (size.ToDecimal() > currentSize.ToDecimal())
        {
            plan.Actions.Add(new GrowClaim(WithSpec(desired, size, currentClass), Reasons.StorageGrows));
        }
        else if (VolumeExpansion.Withdraw(view, node, claim) is { } lowerSize)
        {
            plan.Actions.Add(new GrowClaim(WithSpec(desired, lowerSize, currentClass), Reasons.StorageReverted));
        }
        else if (Claims.CapacityOf(claim) is { } capacity && capacity.ToDecimal() < size.ToDecimal())
        {
            var hasBegun = new VolumeResize(claim, pod: null).HasBegun;
            var progress = !hasBegun
                ? $"The storage class '{currentClass}' has not begun to expand it."
                : $"kubectl describe pvc {claim.Metadata.Name} shows the progress.";
            plan.AddWait(new PlannedWait(
                claim.Metadata.Name,
                Reasons.StorageGrows,
                $"The disk of {claim.Metadata.Name} has {capacity} and must grow to {size}. {progress}",
                view.UnreadySince + (hasBegun ? ResizeTimeout : PlannedWait.ProgressDeadline)));
        }
        else if (VolumeExpansion.Decide(view, node, claim, plan) is { } expandedSize)
        {
            plan.Actions.Add(new GrowClaim(WithSpec(desired, expandedSize, currentClass), Reasons.StorageExpanded));
        }
    }

    // The operator never deletes claims, not even those without a volume.
    private static void ReportMistaken(ClusterView view, NodeView node, V1PersistentVolumeClaim claim, PlanBuilder plan)
    {
        var storage = Claims.StorageOf(view.Cluster, node.Identity);
        var hasOtherClass = Claims.IsForFormerClass(claim, storage);
        if (claim.Status?.Phase != "Pending" || !(hasOtherClass || Claims.IsTooLarge(view.Cluster, node.Identity, claim)))
        {
            return;
        }

        var wanted = storage.StorageClassName is { } name ? $"'{name}'" : "the default";
        var (field, difference) = hasOtherClass
            ? ("class", $"storage class is '{claim.Spec.StorageClassName}' instead of {wanted}")
            : ("size", $"size is {Claims.RequestOf(claim)} instead of {Claims.SizeOf(view.Cluster, node.Identity)}");
        plan.AddWait(new PlannedWait(
            node.Identity.Name,
            Reasons.ClaimNotBound,
            $"The claim {claim.Name()} has no volume, and its {difference}. Such a claim's {field} cannot change. Run kubectl delete pvc "
            + $"{claim.Name()} -n {claim.Namespace()}, and the operator recreates it with the new {field}.",
            view.Now));
    }

    private static void ReportFailedResize(ClusterView view, NodeView node, V1PersistentVolumeClaim claim, PlanBuilder plan)
    {
        var resize = node.Resize;
        var storage = $"spec.{node.Identity.Role}s.storage";
        var cause = resize.Error ?? (resize.WasRestarted && resize.IsOverdue(view.Now)
            ? $"its file system has not grown with the new pod {node.Identity.Pod} either"
            : null);

        // An error of the controller does no harm once nobody wants the larger size.
        var isOnHost = resize.FailsOnHost || resize.Error is null;
        var isWanted = Claims.CapacityOf(claim)?.ToDecimal() < Claims.SizeOf(view.Cluster, node.Identity).Value;
        if (cause is null || !(isOnHost || isWanted))
        {
            return;
        }

        var remedy = isOnHost
            ? $"Keep running pods, because a new one may not mount the volume. Repair it, or name another {storage}.storageClassName."
            : $"Remove the cause, or set {storage}.size back to {Claims.CapacityOf(claim)}.";
        var message = $"The volume of {claim.Name()} cannot grow to {Claims.RequestOf(claim)}: {cause}. {remedy}";
        plan.AddWait(new PlannedWait(claim.Name(), Reasons.ResizeFailed, message, view.UnreadySince + PlannedWait.ProgressDeadline)
        {
            IsDegraded = true,
        });
    }

    private static V1PersistentVolumeClaim WithSpec(V1PersistentVolumeClaim claim, ResourceQuantity size, string? storageClass) => new()
    {
        ApiVersion = claim.ApiVersion,
        Kind = claim.Kind,
        Metadata = claim.Metadata,
        Spec = Claims.BuildSpec(size.ToString(), storageClass),
    };
}
