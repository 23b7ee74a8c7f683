namespace Paxos.Node.Telemetry.Metering;

/// <summary>Counts durations in buckets. Thread-safe.</summary>
/// <param name="bounds">The upper bounds in seconds, ascending. One more bucket takes what is above them.</param>
internal sealed class DurationHistogram(double[] bounds)
{
    private readonly long[] counts = new long[bounds.Length + 1];
    private readonly Counter ticks = new();

    public TimeSpan Sum => TimeSpan.FromTicks(ticks.Value);

    /// <summary>A histogram in which each bound is twice the one before.</summary>
    public static DurationHistogram Doubling(double firstSeconds, int count) =>
        new([.. Enumerable.Range(0, count).Select(index => Math.ScaleB(firstSeconds, index))]);

    public void Add(TimeSpan duration)
    {
        var found = bounds.AsSpan().BinarySearch(duration.TotalSeconds);
        Interlocked.Increment(ref counts[found >= 0 ? found : ~found]);
        ticks.Add(duration.Ticks);
    }

    /// <summary>The cumulative buckets and the sum.</summary>
    public ((double Seconds, long Count)[] Buckets, TimeSpan Sum) Read() => ([.. ReadCumulative()], Sum);

    /// <summary>For each bound, and last for infinity, the number of durations up to it.</summary>
    public IEnumerable<(double Seconds, long Count)> ReadCumulative()
    {
        var count = 0L;
        for (var index = 0; index < counts.Length; index++)
        {
            count += Interlocked.Read(ref counts[index]);
            yield return (index < bounds.Length ? bounds[index] : double.PositiveInfinity, count);
        }
    }
}
