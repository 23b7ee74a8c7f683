namespace Paxos.Node.Telemetry.Metering;

/// <summary>The longest duration of the current and the previous minute. One thread at a time adds, and any may read.</summary>
internal sealed class RecentMaximum
{
    private long minute;
    private long currentTicks;
    private long previousTicks;

    public TimeSpan Value => TimeSpan.FromTicks(Math.Max(Volatile.Read(ref currentTicks), Volatile.Read(ref previousTicks)));

    /// <param name="now">The time of a monotonic clock.</param>
    public void Add(TimeSpan duration, TimeSpan now)
    {
        var isNewMinute = now.Ticks / TimeSpan.TicksPerMinute != minute;
        if (isNewMinute)
        {
            minute = now.Ticks / TimeSpan.TicksPerMinute;
            Volatile.Write(ref previousTicks, currentTicks);
        }

        if (isNewMinute || duration.Ticks > currentTicks)
        {
            Volatile.Write(ref currentTicks, duration.Ticks);
        }
    }
}
