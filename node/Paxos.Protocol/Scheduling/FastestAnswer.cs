namespace Paxos.Protocol.Scheduling;

/// <summary>
/// The minimum recent response latency, which estimates the cluster's latency without queueing. All congestion windows
/// (<see cref="InFlightWindow"/>) share it, because a window that is always saturated would mistake its queueing delay for the baseline.
/// </summary>
public sealed class FastestAnswer
{
    // A response is remembered for one to two periods: longer than a burst, but a leader may move further away.
    private static readonly TimeSpan Period = TimeSpan.FromMinutes(5);

    private long current = long.MaxValue;
    private long before = long.MaxValue;
    private TimeSpan periodStart;

    /// <summary>Zero before the first response.</summary>
    internal TimeSpan Latency { get; private set; }

    /// <summary>Records a latency, and returns the current minimum.</summary>
    public TimeSpan Add(TimeSpan latency, TimeSpan now)
    {
        if (now - periodStart >= Period)
        {
            periodStart = now;
            before = current;
            current = long.MaxValue;
        }

        current = Math.Min(current, latency.Ticks);
        Latency = new TimeSpan(Math.Min(current, before));
        return Latency;
    }
}
