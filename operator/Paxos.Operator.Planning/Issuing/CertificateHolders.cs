using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>Selects the nodes that must confirm new certificates before a renewal continues.</summary>
internal static class CertificateHolders
{
    /// <summary>
    /// Returns the nodes that run with certificates. A node that starts later mounts the newest files anyway. A node on a lost host is
    /// skipped after a delay, so that it cannot block renewal until all certificates expire.
    /// </summary>
    public static IEnumerable<NodeView> TlsNodes(this ClusterView view) => view.Nodes.Where(node =>
        node.IsRunning && !node.HasLeft && PodTls.StageOf(node.Pod) != TlsStage.None && (node.IsResponding || !view.IsLongDown(node)));

    /// <summary>Whether the node's pod has been unready for longer than the progress deadline.</summary>
    public static bool IsLongDown(this ClusterView view, NodeView node) =>
        !node.IsPodReady && view.Now >= view.UnreadySinceOf(node) + PlannedWait.ProgressDeadline;
}
