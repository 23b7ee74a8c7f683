using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Builds the disruption budgets, which limit how many pods of a role a drain may evict at once.</summary>
internal static class DisruptionBudgets
{
    /// <summary>
    /// Returns the budget of the acceptors. Only one may be evicted, even if the quorum allows more, as a margin for an unplanned loss. The
    /// budget is a minimum, because an acceptor without a pod would not count as unavailable. Null for a single acceptor, whose host could
    /// never be drained.
    /// </summary>
    /// <param name="count">The acceptor count, including joining and leaving ones. Those are unready, so they block evictions.</param>
    public static V1PodDisruptionBudget? Acceptors(PaxosCluster cluster, int count)
    {
        if (count == 1)
        {
            return null;
        }

        var budget = Build(cluster, NodeNames.Acceptor);
        budget.Spec.MinAvailable = count - 1;
        return budget;
    }

    /// <summary>
    /// Returns the budget of a role whose nodes share a StatefulSet (all but acceptors): one pod at a time. Learners cannot be evicted
    /// during a membership change, or the change would wait for the learner, the learner for the drain, and the drain for the change.
    /// </summary>
    public static V1PodDisruptionBudget Shared(PaxosCluster cluster, string role, AcceptorLayout layout)
    {
        var budget = Build(cluster, role);
        budget.Spec.MaxUnavailable = role == NodeNames.Learner && layout.NeedsLearners ? 0 : 1;
        if (role is not NodeNames.Learner)
        {
            // An unready diskless pod can always be evicted, but an unready learner may be copying a snapshot.
            budget.Spec.UnhealthyPodEvictionPolicy = "AlwaysAllow";
        }

        return budget;
    }

    private static V1PodDisruptionBudget Build(PaxosCluster cluster, string role) => new()
    {
        ApiVersion = "policy/v1",
        Kind = "PodDisruptionBudget",
        Metadata = ObjectMetadata.Owned(cluster, ObjectNames.ForRole(cluster, role), role),
        Spec = new V1PodDisruptionBudgetSpec
        {
            Selector = new V1LabelSelector { MatchLabels = ObjectMetadata.Selector(cluster, role) },
        },
    };
}
