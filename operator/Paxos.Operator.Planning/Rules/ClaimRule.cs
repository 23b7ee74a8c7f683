using k8s.Models;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Creates claims before the pods that need them, labels them with the cluster's id, sets or removes their owner as the spec says, and lets
/// them grow. After the cluster was formed, a missing claim of an acceptor is not replaced: an empty disk would only hide the loss, and the
/// old volume can still be restored under the claim's name.
/// </summary>
internal static class ClaimRule
{
    /// <summary>How long a storage system may need to resize a disk.</summary>
    private static readonly TimeSpan GrowthMax = TimeSpan.FromHours(1);

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        var desired = view.Desired.OfType<V1PersistentVolumeClaim>().ToDictionary(claim => claim.Metadata.Name);
        foreach (var node in view.Nodes.Where(node => node.Identity.HasDisk))
        {
            // The desired objects have no claim for a learner that is about to be removed, but its claim is still in use.
            var claim = desired.TryGetValue(node.Identity.Claim!, out var known)
                ? known
                : Claims.Build(view.Cluster, node.Identity, view.ClusterIds is [var id] ? id : null);
            Check(view, node, claim, plan);
        }
    }

    private static void Check(ClusterView view, NodeView node, V1PersistentVolumeClaim desired, PlanBuilder plan)
    {
        if (node.Claim is null)
        {
            if (node.Identity.IsAcceptor && view.IsFormed)
            {
                plan.AddWait(Lost(view, node, "does not exist"));
            }
            else
            {
                plan.Actions.Add(new ApplyObject(desired, IsNew: true, Reasons.ClaimMissing));
            }
        }
        else if (node.Claim.Status?.Phase == "Lost")
        {
            plan.AddWait(Lost(view, node, "has lost its volume"));
        }
        else if (node.Claim.Metadata.DeletionTimestamp is not null)
        {
            plan.AddWait(Lost(view, node, "is being deleted, and will be gone as soon as its pod stops"));
        }
        else
        {
            UpdateExisting(view, node, node.Claim, desired, plan);
        }
    }

    private static void UpdateExisting(
        ClusterView view, NodeView node, V1PersistentVolumeClaim claim, V1PersistentVolumeClaim desired, PlanBuilder plan)
    {
        var (desiredClass, presentClass) = (desired.Spec.StorageClassName, claim.Spec.StorageClassName);
        if (claim.Status?.Phase == "Pending" && desiredClass is not null && presentClass != desiredClass)
        {
            // The operator never deletes claims, not even those without a volume.
            plan.AddWait(new PlannedWait(
                node.Identity.Name,
                Reasons.ClaimNotBound,
                $"The claim {claim.Metadata.Name} has no volume, and its storage class is '{presentClass}' instead of '{desiredClass}'. A "
                    + $"claim keeps its class: kubectl delete pvc {claim.Metadata.Name} -n {claim.Metadata.NamespaceProperty}, and it is "
                    + "created again with the new one.",
                view.Now));
        }

        var (size, present) = (SizeOf(desired), SizeOf(claim));

        // Compared in the present size: a storage class that cannot resize must not prevent other changes, such as that of the owner.
        if (DriftCorrection.Plan(view, WithSize(desired, present), claim, Reasons.ClaimChanged, plan))
        {
            return;
        }

        if (size.ToDecimal() > present.ToDecimal())
        {
            plan.Actions.Add(new GrowClaim(desired, Reasons.StorageGrows));
        }
        else if (claim.Status?.Capacity?.TryGetValue("storage", out var capacity) == true && capacity.ToDecimal() < size.ToDecimal())
        {
            plan.AddWait(new PlannedWait(
                claim.Metadata.Name,
                Reasons.StorageGrows,
                $"The disk of {claim.Metadata.Name} has {capacity} and must grow to {size}. kubectl describe pvc {claim.Metadata.Name} "
                    + "shows the progress.",
                (NodeView.ToUtc(claim.Status.Conditions?.Max(condition => condition.LastTransitionTime)) ?? view.UnreadySince)
                    + GrowthMax));
        }
    }

    private static V1PersistentVolumeClaim WithSize(V1PersistentVolumeClaim claim, ResourceQuantity size) => new()
    {
        ApiVersion = claim.ApiVersion,
        Kind = claim.Kind,
        Metadata = claim.Metadata,
        Spec = Claims.BuildSpec(size.ToString(), claim.Spec.StorageClassName),
    };

    private static ResourceQuantity SizeOf(V1PersistentVolumeClaim claim) => claim.Spec.Resources.Requests["storage"];

    private static PlannedWait Lost(ClusterView view, NodeView node, string what) => new(
        node.Identity.Name,
        Reasons.VolumeLost,
        $"The claim {node.Identity.Claim} of {node.Identity.Name} {what}. " + (node.Identity.IsAcceptor
            ? "Its votes are lost with it, and the cluster continues while a majority of acceptors has its disks. Restore the volume under "
                + "this name, from its retained volume or a snapshot of it; replacing an acceptor comes in a later version."
            : $"Delete the claim and the pod {node.Identity.Pod}: the learner then copies its data from the others."),
        view.Now)
    {
        IsDegraded = true,
    };
}
