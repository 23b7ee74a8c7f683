using System.Globalization;
using k8s.Models;
using Paxos.Operator.Api;
using Paxos.Operator.Api.Resource;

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
        return ObjectJson.WithHash(claim);
    }

    public static StorageSpec StorageOf(PaxosCluster cluster, PodIdentity identity) =>
        identity.IsAcceptor ? cluster.Spec.Acceptors.Storage : cluster.Spec.Learners.Storage;

    public static ResourceQuantity RequestOf(V1PersistentVolumeClaim claim) => claim.Spec.Resources.Requests["storage"];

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
