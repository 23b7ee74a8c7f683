namespace Paxos.Operator.Runtime.Tests.Clusters;

/// <summary>
/// An operator's clock, whose timers the test moves. Its time of day keeps to the API server's, with which pods are stamped: were it far
/// ahead, every pod that starts or ends would look overdue.
/// </summary>
internal sealed class OperatorClock(ManualTime timers) : TimeProvider
{
    // Just so far ahead that a roll does not rest after a pod has become ready.
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(11);

    private long hurriedAt;

    /// <inheritdoc/>
    public override long TimestampFrequency => timers.TimestampFrequency;

    /// <summary>From now on the time of day also moves with the timers, so that deadlines pass.</summary>
    public void Hurry() => Interlocked.CompareExchange(ref hurriedAt, timers.GetTimestamp(), 0);

    /// <inheritdoc/>
    public override DateTimeOffset GetUtcNow() =>
        DateTimeOffset.UtcNow + Lead + (Volatile.Read(ref hurriedAt) is not 0 and var since ? timers.GetElapsedTime(since) : TimeSpan.Zero);

    /// <inheritdoc/>
    public override long GetTimestamp() => timers.GetTimestamp();

    /// <inheritdoc/>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        timers.CreateTimer(callback, state, dueTime, period);
}
