using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Decides which nodes with a disk must be spread evenly over the hosts. A local volume stays where its pod first ran, and a mere
/// preference loses against a host that is full for a moment. So the spread is required until the pod has its first host.
/// </summary>
/// <remarks>
/// A single host is an even spread. The requirement then ends, or a host that is added later would keep a pod from its volume. It also ends
/// when no host has turned up in time: the nodes then share one, and the status says so.
/// </remarks>
internal static class FirstPlacement
{
    /// <summary>Returns the names of the StatefulSets that have the requirement now.</summary>
    public static IReadOnlyList<string> ListUnplaced(
        PaxosCluster cluster, ObservedState observed, AcceptorLayout layout, int learners, DateTimeOffset now) =>
    [
        .. layout.All.Concat(PodIdentity.ForRole(cluster, NodeNames.Learner, learners, layout.FirstLearner))
            .Where(node => MayChooseHost(cluster.Spec, node) && !(node.IsAcceptor && layout.PredecessorOf(node.Number) is not null))
            .GroupBy(node => node.Workload)
            .Where(nodes => observed.Find<V1StatefulSet>(nodes.Key) is not { } workload || IsRequiredOf(workload.Spec?.Template))
            .Where(nodes => nodes.All(node => HasNewClaim(observed, node, now)) && !nodes.All(node => HasHost(observed.FindPod(node.Pod))))
            .Select(nodes => nodes.Key),
    ];

    public static bool IsRequiredOf(IMetadata<V1ObjectMeta>? pod) =>
        pod?.Metadata?.Annotations?.ContainsKey(ObjectMetadata.FirstPlacementAnnotation) == true;

    public static bool HasHost(V1Pod? pod) => !string.IsNullOrEmpty(pod?.Spec?.NodeName);

    // A volume for backups may force all learners onto one host.
    private static bool MayChooseHost(ClusterSpec spec, PodIdentity node) =>
        !(node.Has(NodeNames.Learner) && spec.Backup?.Destination.Volume is not null) && (node.IsAcceptor
            ? spec.Placement is { AcceptorSpread: Spread.Preferred, AcceptorNodes: [] }
            : spec.Placement.LearnerNodes is []);

    private static bool HasNewClaim(ObservedState observed, PodIdentity node, DateTimeOffset now) =>
        observed.Find<V1PersistentVolumeClaim>(node.Claim!) is not { } claim
        || now < NodeView.ToUtc(claim.CreationTimestamp()) + LostHosts.ProvisioningWait;
}
