using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Observing;

/// <summary>Another cluster that may be the primary at one of this cluster's addresses, as its status shows it.</summary>
public sealed record LinkedCluster(PaxosCluster Resource)
{
    public string Name => Resource.Metadata.Name;

    /// <summary>Whether it was the primary when its nodes last reported. One without a source is, unless it says otherwise.</summary>
    public bool WasPrimary => Resource.Status.Replica is { } replica
        ? NodeReplica.IsPrimary(replica.State)
        : Resource.Spec.ReplicaOf is null;

    /// <summary>Since when it has awaited its partner; null if it does not.</summary>
    public DateTimeOffset? AwaitingSince => Resource.Status.Replica?.State == NodeReplica.AwaitingPartner
        ? Resource.Status.Find("ReplicaHealthy")?.LastTransitionTime
        : null;

    public static IReadOnlyList<LinkedCluster> FindAll(PaxosCluster own, IEnumerable<PaxosCluster> neighbours) =>
    [
        .. neighbours.Where(other => other.Metadata.Name != own.Metadata.Name && NamesOf(other).Intersect(NamesOf(own)).Any())
            .OrderBy(other => other.Metadata.Name, StringComparer.Ordinal)
            .Select(other => new LinkedCluster(other)),
    ];

    public bool InheritsFrom(PaxosCluster cluster) => Resource.Spec.InheritFrom.Contains(cluster.Metadata.Name);

    private static IEnumerable<string> NamesOf(PaxosCluster cluster) => cluster.Spec.InheritFrom.Append(cluster.Metadata.Name);
}
