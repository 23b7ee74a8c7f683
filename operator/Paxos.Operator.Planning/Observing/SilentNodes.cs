namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Tells a dead node from one that only the operator cannot reach. Kubernetes calls the pods of a dead host Ready for most of a minute, so
/// the status believes the peers. Repairs still wait for Kubernetes.
/// </summary>
internal static class SilentNodes
{
    public static bool IsDeadForPeers(this ClusterView view, NodeView node) => node is { IsPodReady: true, IsResponding: false }
        && view.Leader?.Report?.Members.Any(member => member.Name == node.Identity.Name && member.State == "Dead") == true
        && !view.Observed.Reports.Any(report => report.Hears(node.Identity.Name));

    public static bool CountsAsReady(this ClusterView view, NodeView node) => node.IsReady && !view.IsDeadForPeers(node);
}
