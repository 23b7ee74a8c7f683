using k8s.Models;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Planning.Observing;

/// <summary>Finds the defaults that a cluster was founded with. Its claims record them, because they outlive the resource.</summary>
internal static class RecordedDefaults
{
    public static PaxosCluster Apply(PaxosCluster cluster, ObservedState observed)
    {
        // A claim that Kubernetes has made from a StatefulSet's template lacks the annotation.
        var claims = observed.Objects.OfType<V1PersistentVolumeClaim>().ToList();
        var marked = claims.Select(claim => claim.GetAnnotation(ClusterDefaults.Mark)).OfType<string>().Min(StringComparer.Ordinal);
        var exists = claims.Count > 0 || cluster.Status.Initialized == true || observed.Objects.OfType<V1StatefulSet>().Any();
        return ClusterDefaults.Apply(
            cluster, marked ?? (exists ? cluster.Status.Defaults ?? ClusterDefaults.Fixed : ClusterDefaults.ForNew(cluster.Spec)));
    }
}
