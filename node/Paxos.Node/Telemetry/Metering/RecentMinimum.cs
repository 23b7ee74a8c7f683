namespace Paxos.Node.Telemetry.Metering;

/// <summary>
/// The minimum of the last few durations, for timeouts that adapt to network or disk latency. It rises only when all of them were long, so
/// a single stall does not lengthen a timeout, and it falls with the first short duration. Thread-safe.
/// </summary>
internal sealed class RecentMinimum
{
    public const int Samples = 4;

    private readonly Lock gate = new();
    private readonly long[] ticks = [.. Enumerable.Repeat(long.MaxValue, Samples)];
    private int nextIndex;
    private long minimumTicks;

    /// <summary>Zero before the first duration.</summary>
    public TimeSpan Value => TimeSpan.FromTicks(Volatile.Read(ref minimumTicks));

    public void Add(TimeSpan duration)
    {
        lock (gate)
        {
            ticks[nextIndex] = duration.Ticks;
            nextIndex = (nextIndex + 1) % Samples;
            Volatile.Write(ref minimumTicks, ticks.Min());
        }
    }
}
