namespace Paxos.Protocol.Proposing;

/// <summary>
/// The time that a leader writes on its batches. It continues from the log by the milliseconds counted here, so no wall clock matters.
/// </summary>
/// <param name="milliseconds">The highest cluster time that phase 1 has shown.</param>
internal sealed class ClusterClock(long milliseconds)
{
    private Instant? runningAt;

    public long Milliseconds { get; private set; } = milliseconds;

    /// <summary>
    /// A learner has applied this time (rule C1). Phase 1 does not show the batches that acceptors know to be chosen, so the clock may
    /// have begun far too low, and would not move cluster time until it had caught up.
    /// </summary>
    public void RaiseTo(long reported) => Milliseconds = Math.Max(Milliseconds, reported);

    /// <summary>Counts the time since the last call, if the clock ran then and still does.</summary>
    public void Advance(Instant now, bool isRunning)
    {
        if (isRunning && runningAt is { } last)
        {
            Milliseconds += now.Since(last);
        }

        runningAt = isRunning ? now : null;
    }
}
