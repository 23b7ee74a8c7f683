using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Observing;

/// <summary>What Kubernetes has of the other cluster of a pair.</summary>
/// <param name="ClusterId">Null if the cluster has no partner.</param>
/// <param name="Resource">The PaxosCluster with that id; null if the operator sees none.</param>
/// <param name="IsGone">Whether the resource in <c>status.partner</c> and its pods are known to be deleted or replaced.</param>
public readonly record struct PartnerEvidence(string? ClusterId, PaxosCluster? Resource, bool IsGone)
{
    /// <summary>Nodes that are down, or have only just started, name no partner.</summary>
    public static string? FindClusterId(PaxosCluster cluster, ObservedState observed) =>
        observed.Reports.Where(node => node.Ready).Select(node => node.Replica?.PartnerClusterId).FirstOrDefault(id => id is not null)
        ?? cluster.Status.Partner?.ClusterId;
}
