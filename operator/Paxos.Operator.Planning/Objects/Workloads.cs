using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// Builds the StatefulSets. Kubernetes replaces lost pods, even without the operator. Only the operator replaces running pods, so the
/// update strategy is OnDelete. All pods start at once, because nodes need each other to become ready.
/// </summary>
internal static class Workloads
{
    /// <summary>A placeholder for the size that <see cref="FitClaimTemplate"/> sets, so that a resize does not change the hash.</summary>
    private const string PlaceholderSize = "1Gi";

    public static V1StatefulSet Acceptor(PaxosCluster cluster, PodIdentity identity, AcceptorLayout layout, PodSecurity security) =>
        Build(cluster, identity, ObjectMetadata.Selector(cluster, identity.Role, identity.Name), replicas: 1, layout, security);

    /// <summary>Returns the StatefulSet that all nodes of a role share. Only acceptors have one each.</summary>
    public static V1StatefulSet Shared(PaxosCluster cluster, string role, int replicas, AcceptorLayout layout, PodSecurity security)
    {
        var first = new PodIdentity(cluster.Metadata.Name, role, 1);
        var workload = Build(cluster, first, ObjectMetadata.Selector(cluster, role), replicas, layout, security);

        // So the pods have the same numbers as the nodes.
        workload.Spec.Ordinals = new V1StatefulSetOrdinals { Start = role == NodeNames.Learner ? layout.FirstLearner : 1 };
        if (role == NodeNames.Learner)
        {
            workload.Spec.VolumeClaimTemplates =
            [
                new V1PersistentVolumeClaim
                {
                    Metadata = new V1ObjectMeta { Name = NodePod.DataVolume },
                    Spec = Claims.BuildSpec(PlaceholderSize, cluster.Spec.Learners.Storage.StorageClassName),
                },
            ];
        }

        return workload;
    }

    /// <summary>
    /// Sets the claim template's size from the spec for a new StatefulSet. An existing template keeps its class and size, which are
    /// immutable. The size matters: Kubernetes recreates a deleted PVC from the template, often before the operator does, and a local
    /// volume cannot grow afterwards.
    /// </summary>
    public static void FitClaimTemplate(PaxosCluster cluster, V1StatefulSet desired, V1StatefulSet? current)
    {
        if (desired.Spec.VolumeClaimTemplates is [var template])
        {
            template.Spec = current?.Spec.VolumeClaimTemplates is [var existing]
                ? Claims.BuildSpec(existing.Spec.Resources.Requests["storage"].ToString(), existing.Spec.StorageClassName)
                : Claims.BuildSpec(cluster.Spec.Learners.Storage.Size.Text, template.Spec.StorageClassName);
        }
    }

    private static V1StatefulSet Build(
        PaxosCluster cluster,
        PodIdentity identity,
        Dictionary<string, string> selector,
        int replicas,
        AcceptorLayout layout,
        PodSecurity security) => new()
        {
            ApiVersion = "apps/v1",
            Kind = "StatefulSet",
            Metadata = ObjectMetadata.Owned(cluster, identity.Workload, identity.Role, identity.IsAcceptor ? identity.Name : null),
            Spec = new V1StatefulSetSpec
            {
                Replicas = replicas,
                ServiceName = ObjectNames.PeerService(cluster),
                PodManagementPolicy = "Parallel",
                UpdateStrategy = new V1StatefulSetUpdateStrategy { Type = "OnDelete" },

                // Users roll back by changing the resource, so the history is not used.
                RevisionHistoryLimit = 1,
                Selector = new V1LabelSelector { MatchLabels = selector },
                Template = NodePod.Template(cluster, identity, layout, security),
            },
        };
}
