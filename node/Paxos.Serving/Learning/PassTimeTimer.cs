using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Serving.Learning;

/// <summary>
/// Keeps cluster time (the replicated clock) advancing in an idle cluster, so that leases expire. Time advances only with batches, so a
/// learner requests an empty batch, by sending the leader a <c>PassTime</c> command, when a lease is due by its own clock. It also does so
/// periodically, because a new leader resumes the clock from the last batch's timestamp, and the time since that batch would prolong every
/// lease (rule C3 in protocol.md). Only the leader's timestamp on the batch decides expiry (rule M3).
/// </summary>
internal sealed class PassTimeTimer(ServingNode node, AppliedState state, SnapshotWriter snapshots)
{
    // Each batch costs every acceptor a sync, so a distant end is approached in longer steps. In its last minute they are the shortest.
    private const int IntervalsPerLease = 120;
    private const int IntervalMillisecondsMax = 30_000;

    // The last cluster time seen, and when it last advanced by the local clock.
    private long clusterTime;
    private Instant changedAt;
    private Instant nextRequest;

    /// <summary>How long ago the earliest lease would have expired if cluster time followed this learner's clock.</summary>
    public long LeaseOverdueMilliseconds => state.Machine.ClusterTime == clusterTime && state.Machine.Store.FirstLeaseEnd is { } end
        ? Math.Max(0, node.Now.Since(changedAt) - Math.Max(0, end - clusterTime))
        : 0;

    /// <param name="isUrgent">
    /// Whether freeing disk space waits for the next step of a sweep (removal of compacted revisions), or for a snapshot.
    /// </param>
    public void Tick(NodeId? leader, bool isUrgent)
    {
        if (state.Machine.ClusterTime != clusterTime)
        {
            clusterTime = state.Machine.ClusterTime;
            changedAt = node.Now;
            nextRequest = default;
        }

        if (leader is not { } leaderId || FindDelay(isUrgent) is not { } delay || !node.Now.HasReached(nextRequest))
        {
            return;
        }

        // One request is enough for all learners, so each waits a little longer than those whose names precede its own.
        var rank = node.Membership.AliveWith(Role.Learner).Count(name => string.CompareOrdinal(name, node.Context.Name) < 0);
        if (node.Now.Since(changedAt) >= delay + ((long)rank * node.Options.ResendMilliseconds))
        {
            nextRequest = node.Now.Plus(5L * node.Options.ResendMilliseconds);
            node.SendAtOnce(leaderId, new Submit([new PassTime()]));
        }
    }

    // How long after the last batch the next one is needed; null if nothing waits for it.
    private long? FindDelay(bool isUrgent)
    {
        var store = state.Machine.Store;

        // Removing compacted revisions advances one step per batch, and a requested snapshot may need one more slot.
        var needsSlot = store.IsSweeping || snapshots.NeedsSlot;
        var slotDelay = isUrgent ? 0 : node.Options.SweepMilliseconds;
        long? forSlot = needsSlot ? slotDelay : null;
        return store.FirstLeaseEnd is { } end
            ? Math.Clamp(end - clusterTime, 0, Math.Min(IntervalBefore(end), forSlot ?? long.MaxValue))
            : forSlot;
    }

    private long IntervalBefore(long end) =>
        Math.Max(node.Options.PassTimeMilliseconds, Math.Min((end - clusterTime) / IntervalsPerLease, IntervalMillisecondsMax));
}
