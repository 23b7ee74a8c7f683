using k8s;
using k8s.Models;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Deletes objects that only an earlier spec needed, such as network policies that are disabled now. It never deletes claims (PVCs),
/// because they are data, nor StatefulSets, which <see cref="RetirementRule"/> does for former acceptors.
/// </summary>
internal static class LeftoverRule
{
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        var desired = view.Desired.Select(target => (target.GetType(), target.Metadata.Name)).ToHashSet();
        var leftovers = view.Observed.Objects
            .Where(existing => existing is V1PodDisruptionBudget or V1NetworkPolicy or V1Service or V1ServiceAccount)
            .Where(existing => existing.Metadata.DeletionTimestamp is null && IsOwnedByCluster(view, existing))
            .Where(existing => !desired.Contains((existing.GetType(), existing.Metadata.Name)));
        foreach (var leftover in leftovers)
        {
            plan.Actions.Add(new DeleteObject(leftover, Reasons.ObjectNotWanted));
        }
    }

    private static bool IsOwnedByCluster(ClusterView view, IKubernetesObject<V1ObjectMeta> existing) =>
        existing.Metadata.OwnerReferences?.Any(owner => owner.Uid == view.Cluster.Metadata.Uid) == true;
}
