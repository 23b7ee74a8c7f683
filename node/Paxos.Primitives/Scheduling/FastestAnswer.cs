namespace Paxos.Primitives.Scheduling;

/// <summary>
/// The minimum recent response latency, which estimates the cluster's latency without queueing. All congestion windows
/// (<c>InFlightWindow</c>) share it, because a window that is always saturated would mistake its queueing delay for the baseline.
/// </summary>
public sealed class FastestAnswer
{
    // A sample is kept for one to two periods: long enough to outlast a load burst, short enough to adapt if the leader moves farther away.
    private static readonly TimeSpan Period = TimeSpan.FromMinutes(5);

    private long currentMinTicks = long.MaxValue;
    private long previousMinTicks = long.MaxValue;
    private TimeSpan periodStart;

    /// <summary>The current minimum; zero before the first response.</summary>
    public TimeSpan Latency { get; private set; }

    /// <summary>Records a latency, and returns the current minimum.</summary>
    public TimeSpan Add(TimeSpan latency, TimeSpan now)
    {
        if (now - periodStart >= Period)
        {
            periodStart = now;
            previousMinTicks = currentMinTicks;
            currentMinTicks = long.MaxValue;
        }

        currentMinTicks = Math.Min(currentMinTicks, latency.Ticks);
        Latency = new TimeSpan(Math.Min(currentMinTicks, previousMinTicks));
        return Latency;
    }
}
