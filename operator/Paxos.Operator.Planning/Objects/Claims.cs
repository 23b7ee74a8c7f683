using System.Globalization;
using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// Builds the PersistentVolumeClaims. The operator creates them itself, because claims of a StatefulSet's template cannot grow. The
/// resource owns them only if reclaimPolicy is Delete. Kubernetes then deletes them together with it, even without the operator.
/// </summary>
internal static class Claims
{
    /// <param name="identity">A node with a disk.</param>
    /// <param name="clusterId">The cluster's id; null before the cluster is formed.</param>
    public static V1PersistentVolumeClaim Build(PaxosCluster cluster, PodIdentity identity, string? clusterId, AcceptorLayout layout)
    {
        var storage = StorageOf(cluster, identity);
        var metadata = ObjectMetadata.Retained(cluster, identity.Claim!, identity.Role, identity.Name);
        metadata.OwnerReferences = storage.ReclaimPolicy == ReclaimPolicy.Delete ? ObjectMetadata.OwnersOf(cluster) : null;
        metadata.Labels = ClusterLabels.Merge(metadata.Labels, storage.Labels).ToDictionary();
        metadata.Annotations = ClusterLabels.Merge(metadata.Annotations, storage.Annotations).ToDictionary();
        layout.Recovery?.AddTo(metadata);
        if (!identity.IsAcceptor && layout.FirstLearner > 1)
        {
            metadata.Annotations[ObjectMetadata.FirstLearnerAnnotation] = layout.FirstLearner.ToString(CultureInfo.InvariantCulture);
        }

        if (clusterId is not null)
        {
            metadata.Labels[ObjectMetadata.ClusterIdLabel] = clusterId;
        }

        if (identity.IsAcceptor)
        {
            // Founders is the number of acceptors at bootstrap.
            metadata.Annotations[ObjectMetadata.AcceptorsAnnotation] = layout.Founders.ToString(CultureInfo.InvariantCulture);
        }

        if (cluster.Spec.IsCombined)
        {
            metadata.Annotations[ObjectMetadata.LayoutAnnotation] = nameof(NodeLayout.Combined);
        }

        if (cluster.Status.Defaults is { } defaults and not ClusterDefaults.Fixed)
        {
            metadata.Annotations[ClusterDefaults.Mark] = defaults;
        }

        if (cluster.Security is { } security)
        {
            metadata.Annotations[SecurityRecord.Mark] = security.Record.ToText();
        }

        // The epoch counts membership changes. After the first one, the claim also records the current membership.
        if (identity.IsAcceptor && layout.Epoch > 0)
        {
            metadata.Annotations[ObjectMetadata.EpochAnnotation] = layout.Epoch.ToString(CultureInfo.InvariantCulture);
            metadata.Annotations[ObjectMetadata.MembersAnnotation] = AcceptorNumbers.Format(layout.Members);
        }

        if (identity.ReplacedDisk is { } disk)
        {
            metadata.Annotations[ObjectMetadata.ReplacesAnnotation] = disk;
        }

        return new V1PersistentVolumeClaim
        {
            ApiVersion = "v1",
            Kind = "PersistentVolumeClaim",
            Metadata = metadata,
            Spec = BuildSpec(SizeOf(cluster, identity).Text, storage.StorageClassName),
        };
    }

    /// <summary>
    /// Returns the claim with the retired label, which marks it as no longer needed. Its size and epoch are no longer updated.
    /// </summary>
    public static V1PersistentVolumeClaim BuildRetired(
        PaxosCluster cluster, PodIdentity identity, string? clusterId, AcceptorLayout layout, V1PersistentVolumeClaim existing)
    {
        var claim = Build(cluster, identity, clusterId, layout with { Epoch = 0 });
        claim.Metadata.Labels[ObjectMetadata.RetiredLabel] = "true";
        claim.Spec = BuildSpec(RequestOf(existing).ToString(), existing.Spec.StorageClassName);
        return WithRequestedClass(ObjectJson.WithHash(claim), existing.GetAnnotation(ObjectMetadata.ClassAnnotation));
    }

    /// <summary>Records the class that a claim was created for. It never changes, so it is not a part of the hash.</summary>
    public static V1PersistentVolumeClaim WithRequestedClass(V1PersistentVolumeClaim claim, string? name)
    {
        claim.SetAnnotation(ObjectMetadata.ClassAnnotation, name);
        return claim;
    }

    public static StorageSpec StorageOf(PaxosCluster cluster, PodIdentity identity) =>
        identity.IsAcceptor ? cluster.Spec.Acceptors.Storage : cluster.Spec.Learners.Storage;

    public static ResourceQuantity RequestOf(V1PersistentVolumeClaim claim) => claim.Spec.Resources.Requests["storage"];

    /// <summary>Returns the size of a claim's volume; null while it has none.</summary>
    public static ResourceQuantity? CapacityOf(V1PersistentVolumeClaim claim) =>
        claim.Status?.Capacity?.TryGetValue("storage", out var capacity) == true ? capacity : null;

    /// <summary>Whether the spec names a class that the claim neither has, nor was created for.</summary>
    public static bool HasOtherClass(V1PersistentVolumeClaim? claim, StorageSpec storage) => claim is not null
        && storage.StorageClassName is { } name
        && name != claim.Spec.StorageClassName
        && name != claim.GetAnnotation(ObjectMetadata.ClassAnnotation);

    /// <summary>The same, or the claim was created for a class and the spec names none any more.</summary>
    public static bool IsForFormerClass(V1PersistentVolumeClaim claim, StorageSpec storage) => HasOtherClass(claim, storage)
        || (storage.StorageClassName is null && claim.GetAnnotation(ObjectMetadata.ClassAnnotation) is not null);

    /// <summary>Whether a claim requests more than the spec allows, as after a mistyped size was corrected.</summary>
    public static bool IsTooLarge(PaxosCluster cluster, PodIdentity identity, V1PersistentVolumeClaim claim) =>
        RequestOf(claim).ToDecimal() > Math.Ceiling((StorageOf(cluster, identity).MaxSize ?? SizeOf(cluster, identity)).Value);

    public static Quantity SizeOf(PaxosCluster cluster, PodIdentity identity) => identity.IsAcceptor
        ? cluster.Spec.Acceptors.Storage.Size ?? throw new ArgumentException("spec.acceptors.storage.size is missing.", nameof(cluster))
        : cluster.Spec.Learners.Storage.Size;

    public static V1PersistentVolumeClaimSpec BuildSpec(string size, string? storageClass) => new()
    {
        AccessModes = ["ReadWriteOnce"],
        StorageClassName = storageClass,
        Resources = new V1VolumeResourceRequirements
        {
            Requests = new Dictionary<string, ResourceQuantity> { ["storage"] = new(size) },
        },
    };
}
