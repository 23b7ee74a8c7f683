using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Finds the learners with a complete copy of the store. Every action or advice that discards a learner's disk checks this first.
/// </summary>
/// <remarks>
/// Acceptors (the voting members) store only the log, and trim its old entries (slots). The data of those entries then exists only on the
/// learners, which apply the log to the key-value store. A learner's copy is complete if its disk has every trimmed slot.
/// </remarks>
/// <param name="waitingSince">When a pending node removal started to wait; null if none is pending.</param>
internal sealed class StoreCopies(ObservedState observed, DateTimeOffset? waitingSince, DateTimeOffset now)
{
    private readonly long? trimmedTo = observed.Reports.Max(report => report.Acceptor?.TrimmedTo);

    /// <summary>Counts the member learners, other than this node, that have a complete copy.</summary>
    public static int CountWithout(ClusterView view, NodeView? node)
    {
        var copies = new StoreCopies(view.Observed, view.Cluster.Status.FindUnreadySince(), view.Now);
        return view.OfRole(NodeNames.Learner)
            .Count(other => other != node && other.IsMember && copies.FindCopyProblem(other.Identity) is null);
    }

    /// <summary>Whether the store survives the loss of a node's disk.</summary>
    public static bool CanSpare(ClusterView view, NodeView node) => !node.Identity.Has(NodeNames.Learner) || CountWithout(view, node) > 0;

    /// <summary>Returns why a learner does not count as a copy, as a sentence; null if it does.</summary>
    public string? FindCopyProblem(PodIdentity learner)
    {
        if (observed.ReportOf(learner.Name) is not { Ready: true, Learner: { } report })
        {
            return $"The remaining learner {learner.Name} is not ready.";
        }

        if (observed.Find<V1PersistentVolumeClaim>(learner.Claim!) is not { Metadata.DeletionTimestamp: null, Status.Phase: not "Lost" })
        {
            return $"The remaining learner {learner.Name} has a PVC that is being deleted.";
        }

        if (trimmedTo is null)
        {
            return $"No acceptor reports how far the log is trimmed, so the copy of {learner.Name} may be incomplete.";
        }

        var readySince = observed.FindPod(learner.Pod)?.Status?.Conditions?.FirstOrDefault(it => it.Type == "Ready")?.LastTransitionTime;
        var since = new[] { NodeView.ToUtc(readySince) ?? now, waitingSince ?? default }.Max();

        // Checks that the learner has every slot that the acceptors have trimmed from their log.
        return new StoreCopy(report.SnapshotSlot, report.AppliedTo).Covers(trimmedTo.Value, now - since)
            ? null
            : $"The remaining learner {learner.Name} has a snapshot only up to slot {report.SnapshotSlot}, but the acceptors have trimmed "
                + $"their log up to slot {trimmedTo}.";
    }
}
