namespace Paxos.Primitives.Timing;

/// <summary>How much this process has stalled lately. A process that stalls itself is more patient with its leader.</summary>
public sealed class StallHistory
{
    private const long PeriodMilliseconds = 5_000;
    private const int Periods = 6;

    private readonly (long Period, long Milliseconds)[] periods = new (long, long)[Periods];
    private long? lastTotal;

    /// <summary>Records the time that the clock has skipped since the last call. The start of the process is no stall.</summary>
    public void Observe(RoleClock clock, Instant now)
    {
        var stall = clock.StalledMilliseconds - (lastTotal ?? clock.StalledMilliseconds);
        lastTotal = clock.StalledMilliseconds;
        var period = now.Milliseconds / PeriodMilliseconds;
        ref var entry = ref periods[period % Periods];
        entry = (period, stall + (entry.Period == period ? entry.Milliseconds : 0));
    }

    /// <summary>The stalled time in the worst period of the last half minute.</summary>
    public long FindWorst(Instant now) =>
        periods.Max(entry => entry.Period > (now.Milliseconds / PeriodMilliseconds) - Periods ? entry.Milliseconds : 0);
}
