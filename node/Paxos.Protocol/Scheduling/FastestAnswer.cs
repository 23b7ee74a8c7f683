namespace Paxos.Protocol.Scheduling;

/// <summary>
/// How long the cluster takes without a queue. Windows share it, because one that is only used by floods would take their queue for the
/// cluster's own time.
/// </summary>
public sealed class FastestAnswer
{
    // An answer is remembered for one to two periods: longer than a burst, but a leader may move further away.
    private static readonly TimeSpan Period = TimeSpan.FromMinutes(5);

    private long current = long.MaxValue;
    private long before = long.MaxValue;
    private TimeSpan periodStart;

    /// <summary>Zero before the first answer.</summary>
    internal TimeSpan Latency { get; private set; }

    /// <summary>Notes an answer, and returns the fastest one.</summary>
    public TimeSpan Add(TimeSpan latency, TimeSpan now)
    {
        if (now - periodStart >= Period)
        {
            (periodStart, before, current) = (now, current, long.MaxValue);
        }

        current = Math.Min(current, latency.Ticks);
        Latency = new TimeSpan(Math.Min(current, before));
        return Latency;
    }
}
