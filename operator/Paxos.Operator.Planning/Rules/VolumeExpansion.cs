using k8s.Models;
using Paxos.Deployment;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Expands volumes that are filling up, to <c>storage.maxSize</c> at most. Each step doubles the size at least, because providers limit how
/// often a volume may change. Only the claims (PVCs) are resized; the cluster's spec is not modified.
/// </summary>
internal static class VolumeExpansion
{
    private const long Mebibyte = 1 << 20;

    /// <summary>A learner rejects writes when its free space falls to this amount plus the size of two snapshots.</summary>
    private const long ReserveBytes = 256 * Mebibyte;

    /// <summary>A volume is expanded when less than a third of it is free, because an expansion takes minutes.</summary>
    private const int FreeSpaceDivisor = 3;

    /// <summary>The minimum ratio of file system size to volume size. Below it, the file system has not been resized yet.</summary>
    private const double FileSystemShareMin = 0.8;

    /// <summary>Returns the next size of a node's claim; null if it keeps its size. Adds an advice if it should grow and cannot.</summary>
    public static ResourceQuantity? Decide(ClusterView view, NodeView node, V1PersistentVolumeClaim claim, PlanBuilder plan)
    {
        if (Claims.StorageOf(view.Cluster, node.Identity).MaxSize is not { } maxSize
            || node is not { Report.Disk: { } disk, HasFormerClaim: false })
        {
            return null;
        }

        // A local volume may share a much larger file system, whose free share says nothing about this claim.
        var requested = Claims.RequestOf(claim);
        var reserve = ReserveBytes + (2 * (node.Report.Learner?.SnapshotBytes ?? 0));
        if (disk.FreeBytes >= Math.Max(Math.Min(disk.TotalBytes, requested.ToInt64()) / FreeSpaceDivisor, 2 * reserve))
        {
            return null;
        }

        var capacity = Claims.CapacityOf(claim)?.ToInt64() ?? 0;
        var warning = $"The volume of {claim.Metadata.Name} is filling up";
        if (capacity < requested.ToInt64() || disk.TotalBytes < capacity * FileSystemShareMin)
        {
            plan.Advice.Add(new PlannedAdvice(Reasons.StorageGrows,
                $"{warning}, and the storage class '{claim.Spec.StorageClassName}' has not expanded it to {requested} yet. "
                    + (node.Resize.Error is { } error ? $"{error}." : $"kubectl describe pvc {claim.Metadata.Name} shows the progress.")));
            return null;
        }

        // Whole is the quantity in bytes.
        if (capacity >= maxSize.Whole)
        {
            plan.Advice.Add(new PlannedAdvice(Reasons.StorageAtMaximum,
                $"{warning}, and has reached spec.{node.Identity.Role}s.storage.maxSize ({maxSize}). Raise that limit, or free space."));
            return null;
        }

        // Go straight to maxSize if the new size is close to it, to save a separate resize later.
        var nextBytes = Math.Max(2 * capacity, capacity + (4 * reserve));
        return new ResourceQuantity(nextBytes + (nextBytes / 2) > maxSize.Whole ? maxSize.Text : $"{nextBytes / Mebibyte}Mi");
    }

    /// <summary>Gives a new claim the size to which the others of its role have grown, because it is to hold the same data.</summary>
    public static V1PersistentVolumeClaim FitNew(ClusterView view, PodIdentity identity, V1PersistentVolumeClaim claim)
    {
        if (Claims.StorageOf(view.Cluster, identity).MaxSize is { } maxSize)
        {
            var largest = view.OfRole(identity.Role).Select(node => node.Claim).OfType<V1PersistentVolumeClaim>().Append(claim)
                .Concat(RecoveryRule.FormerClaims(view).Where(former => former.GetLabel(ClusterLabels.Role) == identity.Role))
                .Select(Claims.RequestOf).MaxBy(size => size.ToDecimal())!;
            claim.Spec = Claims.BuildSpec(
                largest.ToDecimal() > maxSize.Value ? maxSize.Text : largest.ToString(), claim.Spec.StorageClassName);
        }

        return Claims.WithRequestedClass(claim, view.IsFormed ? claim.Spec.StorageClassName : null);
    }

    /// <summary>
    /// Returns the request that withdraws an expansion which the spec no longer asks for; null if there is none. Kubernetes lowers a
    /// request only to more than the capacity. A size that somebody else has set on the claim stays.
    /// </summary>
    public static ResourceQuantity? Withdraw(ClusterView view, NodeView node, V1PersistentVolumeClaim claim)
    {
        if (!Claims.IsTooLarge(view.Cluster, node.Identity, claim) || Claims.CapacityOf(claim) is not { } capacity
            || node.Resize.AwaitsFileSystem)
        {
            return null;
        }

        var size = Claims.SizeOf(view.Cluster, node.Identity);
        var lowest = new ResourceQuantity(size.Value > capacity.ToDecimal() ? size.Text : $"{(capacity.ToInt64() / Mebibyte) + 1}Mi");
        var owners = FieldOwners.FromManagedFields(ObjectJson.Serialize(claim)).Field("spec").Field("resources").Field("requests");
        return lowest.ToDecimal() < Claims.RequestOf(claim).ToDecimal() && owners.Field("storage").Others.Count == 0 ? lowest : null;
    }
}
