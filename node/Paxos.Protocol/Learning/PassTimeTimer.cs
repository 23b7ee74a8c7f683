using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Learning;

/// <summary>
/// Cluster time moves only with batches. When no batch comes and a lease should have expired by this learner's own clock, it asks the
/// leader for an empty one. The time that the leader writes on that batch decides, and nothing else (rule M3).
/// </summary>
internal sealed class PassTimeTimer(BaseNode node, AppliedState state, SnapshotWriter snapshots)
{
    private long clusterTime;
    private Instant changedAt;
    private Instant nextRequest;

    public void Tick(NodeId? leader)
    {
        if (state.Machine.ClusterTime != clusterTime)
        {
            clusterTime = state.Machine.ClusterTime;
            changedAt = node.Now;
            nextRequest = default;
        }

        if (leader is not { } known || FindDelay() is not { } delay || !node.Now.HasReached(nextRequest))
        {
            return;
        }

        // One request is enough for all learners, so each waits a little longer than those whose names precede its own.
        var preceding = node.Membership.AliveWith(Role.Learner).Count(name => string.CompareOrdinal(name, node.Context.Name) < 0);
        if (node.Now.Since(changedAt) >= delay + ((long)preceding * node.Options.ResendMilliseconds))
        {
            nextRequest = node.Now.Plus(5L * node.Options.ResendMilliseconds);
            node.SendAtOnce(known, new Submit([new PassTime()]));
        }
    }

    // How long after the last batch the next one is needed; null if nothing waits for it.
    private long? FindDelay()
    {
        var store = state.Machine.Store;
        var needsSlot = store.IsSweeping || snapshots.NeedsSlot;
        var longest = needsSlot ? node.Options.SweepMilliseconds : node.Options.PassTimeMilliseconds;
        return store.FirstLeaseEnd is { } end ? Math.Clamp(end - clusterTime, 0, longest)
            : needsSlot ? longest
            : null;
    }
}
