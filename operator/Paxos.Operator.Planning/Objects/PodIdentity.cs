using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// A node of a cluster and the names of its objects in Kubernetes. Each acceptor has its own StatefulSet, so that it can be stopped and
/// changed independently. Every other role has one StatefulSet, whose pods are numbered from 1, like nodes.
/// </summary>
/// <param name="Cluster">The name of the resource.</param>
/// <param name="Role">The node's primary role, which is part of its name. <see cref="Roles"/> has all of its roles.</param>
/// <param name="Number">The node's number in its role, from 1.</param>
public sealed record PodIdentity(string Cluster, string Role, int Number)
{
    /// <summary>Whether each role has its own pods (Separate, the default), or each pod runs all roles (Combined).</summary>
    public NodeLayout? Layout { get; init; }

    public IReadOnlyList<string> Roles => NodeNames.RolesOf(Layout, Role);

    /// <summary>
    /// Increases with each replacement of an acceptor's disk. It is part of the claim's name, so an old disk is never reused.
    /// </summary>
    public int ClaimGeneration { get; init; } = 1;

    /// <summary>The id of the lost disk that an acceptor's claim (PVC) was made for; null if it replaces none.</summary>
    public string? ReplacedDisk { get; init; }

    /// <summary>The host that an acceptor is bound to; null if it may run on any.</summary>
    public string? Host { get; init; }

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
        NodeNames.Acceptor => $"{Workload}-g{ClaimGeneration}",
        NodeNames.Learner => $"{NodePod.DataVolume}-{Pod}",
        _ => null,
    };

    public bool Has(string role) => Roles.Contains(role);

    public static PodIdentity Of(PaxosCluster cluster, string role, int number) =>
        new(cluster.Metadata.Name, role, number) { Layout = cluster.Spec.Layout };

    /// <summary>Returns the nodes of a role with the numbers 1 to <paramref name="replicas"/>.</summary>
    public static IEnumerable<PodIdentity> ForRole(PaxosCluster cluster, string role, int replicas) =>
        Enumerable.Range(1, replicas).Select(number => Of(cluster, role, number));

    /// <summary>Returns the nodes that share a role's StatefulSet.</summary>
    internal static IEnumerable<PodIdentity> ForRole(PaxosCluster cluster, string role, int replicas, int firstLearner) =>
        Enumerable.Range(role == NodeNames.Learner ? firstLearner : 1, replicas).Select(number => Of(cluster, role, number));
}
