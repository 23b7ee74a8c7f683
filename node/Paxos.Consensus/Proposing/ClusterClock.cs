using Paxos.Primitives;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// Cluster time: the replicated clock by which leases expire, which the leader writes into each batch. It resumes from the log's last
/// timestamp and adds elapsed time, so wall clocks do not matter.
/// </summary>
/// <param name="milliseconds">The highest cluster time that phase 1 has shown.</param>
internal sealed class ClusterClock(long milliseconds)
{
    private Instant? lastAdvancedAt;

    public long Milliseconds { get; private set; } = milliseconds;

    /// <summary>
    /// Raises the clock to a time that a learner has applied (rule C1 in protocol.md). Phase 1 omits batches that are known to be chosen,
    /// so the clock may have started far too low, and cluster time would stall until it caught up.
    /// </summary>
    public void RaiseTo(long reported) => Milliseconds = Math.Max(Milliseconds, reported);

    /// <summary>Counts the time since the last call, if the clock ran then and still does.</summary>
    public void Advance(Instant now, bool isRunning)
    {
        if (isRunning && lastAdvancedAt is { } last)
        {
            Milliseconds += now.Since(last);
        }

        lastAdvancedAt = isRunning ? now : null;
    }
}
