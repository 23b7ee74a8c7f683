using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>Decides whether the client nodes get <see cref="PodRoot"/>.</summary>
internal static class RootSecretMount
{
    /// <summary>
    /// A running cluster does not get it: its pods would restart, and lock applications out before their users exist. A cluster that has it
    /// keeps it, because its store may be empty for long, as while it waits for a source.
    /// </summary>
    public static bool IsWanted(PaxosCluster cluster, ObservedState observed)
    {
        var role = NodeNames.PodRoleOf(cluster.Spec, NodeNames.Client);
        var isNew = !cluster.Status.HasServed() && !observed.PodsOf(cluster, NodeNames.Client).Any()
            && !observed.Objects.OfType<V1StatefulSet>().Any(workload => workload.GetLabel(ClusterLabels.Role) == role);
        return cluster.Spec.Auth.Enabled && (isNew || IsMounted(observed));
    }

    /// <summary>Whether a pod, or one that Kubernetes may create, needs root's Secret to start.</summary>
    public static bool IsMounted(ObservedState observed) => observed.Objects.OfType<V1StatefulSet>()
        .Select(workload => workload.Spec?.Template?.Metadata).Concat(observed.ActivePods.Select(pod => pod.Metadata))
        .Any(metadata => metadata?.Annotations?.ContainsKey(ObjectMetadata.RootAnnotation) == true);
}
