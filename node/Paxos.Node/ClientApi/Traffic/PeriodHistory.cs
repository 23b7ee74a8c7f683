using Paxos.Node.Protos;

namespace Paxos.Node.ClientApi.Traffic;

/// <summary>
/// This node's request counts and latencies for the last ten minutes, in five-second periods. Periods are aligned to the wall clock, so
/// those of several nodes can be summed. Thread-safe.
/// </summary>
internal sealed class PeriodHistory
{
    public const int PeriodSeconds = 5;

    /// <summary>The number of completed periods that are kept.</summary>
    public const int Count = 120;

    private const int BucketCount = 32;
    private const double FirstBucketMilliseconds = 0.25;

    private readonly Lock gate = new();
    private readonly Period?[] periods = new Period?[Count + 1];

    public static long NumberAt(DateTimeOffset time) => time.ToUnixTimeSeconds() / PeriodSeconds;

    /// <summary>The upper bound of a bucket in the latency histogram <see cref="Period.WriteDurations"/>.</summary>
    public static double MillisecondsOf(double bucket) => FirstBucketMilliseconds * Math.Pow(2, bucket / 2);

    /// <summary>
    /// Records a request. A failed one (not <paramref name="isDone"/>) is not counted, but a failed write's latency is recorded.
    /// </summary>
    public void Add(DateTimeOffset now, bool isWrite, bool isDone, TimeSpan duration)
    {
        lock (gate)
        {
            var period = GetOrCreatePeriod(now);
            period.Reads += isDone && !isWrite ? 1 : 0;
            period.Writes += isDone && isWrite ? 1 : 0;
            if (isWrite)
            {
                var unclampedBucket = Math.Ceiling(2 * Math.Log2(duration.TotalMilliseconds / FirstBucketMilliseconds));
                var bucket = (int)Math.Clamp(unclampedBucket, 0, BucketCount - 1);
                while (period.WriteDurations.Count <= bucket)
                {
                    period.WriteDurations.Add(0);
                }

                period.WriteDurations[bucket]++;
            }
        }
    }

    /// <summary>Records the store's size for the current period.</summary>
    public void SetStored(DateTimeOffset now, long bytes)
    {
        lock (gate)
        {
            GetOrCreatePeriod(now).StoredBytes = bytes;
        }
    }

    /// <summary>Records a replica's lag, of which a period keeps the highest.</summary>
    public void AddReplicaLag(DateTimeOffset now, long milliseconds)
    {
        lock (gate)
        {
            var period = GetOrCreatePeriod(now);
            period.ReplicaLagMilliseconds = Math.Max(period.ReplicaLagMilliseconds, milliseconds);
        }
    }

    /// <summary>The completed periods, copied because another thread may still add a late request to them.</summary>
    public IReadOnlyList<Period> Read(DateTimeOffset now)
    {
        lock (gate)
        {
            var current = NumberAt(now);
            var ended = periods.OfType<Period>().Where(period => period.Number < current && period.Number >= current - Count);
            return [.. ended.Select(period => period.Clone())];
        }
    }

    private Period GetOrCreatePeriod(DateTimeOffset now)
    {
        var number = NumberAt(now);
        ref var period = ref periods[number % periods.Length];
        return period?.Number == number ? period : period = new Period { Number = number };
    }
}
