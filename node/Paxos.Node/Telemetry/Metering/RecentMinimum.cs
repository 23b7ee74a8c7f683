namespace Paxos.Node.Telemetry.Metering;

/// <summary>
/// The shortest of the last few durations, for timeouts that follow a link or a disk. It rises only when all of them were long, so a
/// single stall lengthens no timeout, and it falls with the first short one. Thread-safe.
/// </summary>
internal sealed class RecentMinimum
{
    public const int Samples = 4;

    private readonly Lock gate = new();
    private readonly long[] ticks = [.. Enumerable.Repeat(long.MaxValue, Samples)];
    private int next;
    private long minimum;

    /// <summary>Zero before the first duration.</summary>
    public TimeSpan Value => TimeSpan.FromTicks(Volatile.Read(ref minimum));

    public void Add(TimeSpan duration)
    {
        lock (gate)
        {
            ticks[next] = duration.Ticks;
            next = (next + 1) % Samples;
            Volatile.Write(ref minimum, ticks.Min());
        }
    }
}
