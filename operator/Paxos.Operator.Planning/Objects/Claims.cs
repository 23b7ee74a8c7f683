using System.Globalization;
using k8s.Models;
using Paxos.Operator.Api;
using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// Builds the claims of the disks. The operator creates them itself, because claims of a StatefulSet's template cannot grow. The resource
/// owns them only if the spec says Delete. Kubernetes then deletes them together with it, even without the operator.
/// </summary>
internal static class Claims
{
    /// <param name="identity">A node with a disk.</param>
    /// <param name="clusterId">The cluster's id; null before the cluster is formed.</param>
    public static V1PersistentVolumeClaim Build(PaxosCluster cluster, PodIdentity identity, string? clusterId)
    {
        StorageSpec storage = identity.IsAcceptor ? cluster.Spec.Acceptors.Storage : cluster.Spec.Learners.Storage;
        var metadata = ObjectMetadata.Retained(cluster, identity.Claim!, identity.Role, identity.Name);
        metadata.OwnerReferences = storage.ReclaimPolicy == ReclaimPolicy.Delete ? ObjectMetadata.OwnersOf(cluster) : null;
        if (clusterId is not null)
        {
            metadata.Labels[ObjectMetadata.ClusterIdLabel] = clusterId;
        }

        if (identity.IsAcceptor)
        {
            metadata.Annotations[ObjectMetadata.AcceptorsAnnotation] =
                cluster.Spec.Acceptors.Replicas.ToString(CultureInfo.InvariantCulture);
        }

        return new V1PersistentVolumeClaim
        {
            ApiVersion = "v1",
            Kind = "PersistentVolumeClaim",
            Metadata = metadata,
            Spec = BuildSpec(SizeOf(cluster, identity).Text, storage.StorageClassName),
        };
    }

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
