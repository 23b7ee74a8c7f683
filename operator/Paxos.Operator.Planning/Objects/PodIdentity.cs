using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// A node of a cluster and the names of its objects in Kubernetes. Each acceptor has a StatefulSet of its own, so that it can be stopped
/// and changed by itself. The nodes of another role share one. Its pods are numbered from 1, like nodes.
/// </summary>
/// <param name="Cluster">The name of the resource.</param>
/// <param name="Number">The node's number in its role, from 1.</param>
public sealed record PodIdentity(string Cluster, string Role, int Number)
{
    /// <summary>
    /// The end of the names of acceptors' claims. It allows a later version to replace a lost acceptor by one with a new claim, whose name
    /// makes sure that the old disk is not used again.
    /// </summary>
    private const string ClaimGeneration = "g1";

    /// <summary>The node's name, such as <c>acceptor1</c>.</summary>
    public string Name => NodeNames.NameOf(Role, Number);

    /// <summary>The name of its StatefulSet.</summary>
    public string Workload => IsAcceptor ? $"{Cluster}-{Name}" : $"{Cluster}-{Role}";

    public string Pod => $"{Workload}-{(IsAcceptor ? 0 : Number)}";

    public bool IsAcceptor => Role == NodeNames.Acceptor;

    public bool HasDisk => NodeNames.HasDisk(Role);

    /// <summary>The name of its disk's claim; null if it has no disk.</summary>
    public string? Claim => Role switch
    {
        NodeNames.Acceptor => $"{Workload}-{ClaimGeneration}",
        NodeNames.Learner => $"{NodePod.DataVolume}-{Pod}",
        _ => null,
    };

    /// <summary>Returns every node of the spec, ordered by role.</summary>
    public static IReadOnlyList<PodIdentity> All(PaxosCluster cluster) =>
    [
        .. NodeNames.Roles(cluster).SelectMany(role => ForRole(cluster, role.Role, role.Replicas)),
    ];

    /// <summary>Returns the first nodes of a role.</summary>
    public static IEnumerable<PodIdentity> ForRole(PaxosCluster cluster, string role, int replicas) =>
        Enumerable.Range(1, replicas).Select(number => new PodIdentity(cluster.Metadata.Name, role, number));
}
