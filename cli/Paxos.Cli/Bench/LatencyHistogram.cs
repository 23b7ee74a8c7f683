using System.Numerics;

namespace Paxos.Cli.Bench;

/// <summary>
/// Counts latencies in buckets whose width grows with the latency, so that any number of samples takes 32 KiB and each quantile is off by
/// less than one percent (the idea of HdrHistogram, Tene 2012). Threads may record concurrently.
/// </summary>
internal sealed class LatencyHistogram
{
    // Each power of two is divided into this many buckets. Below 128 microseconds, each bucket is one microsecond wide.
    private const int BucketsPerPower = 128;
    private const int PowerBits = 7;

    // 2^38 microseconds are three days, longer than any deadline.
    private const int LongestBits = 38;

    private readonly long[] buckets = new long[((LongestBits - PowerBits) * BucketsPerPower) + (2 * BucketsPerPower)];
    private long longest;

    public long Count => buckets.Sum();

    /// <summary>The longest latency; zero if none was recorded.</summary>
    public TimeSpan Longest => TimeSpan.FromMicroseconds(longest);

    /// <summary>Records a latency. Negative ones count as zero, and ones above three days as three days.</summary>
    public void Record(TimeSpan latency)
    {
        var microseconds = Math.Clamp(latency.Ticks / TimeSpan.TicksPerMicrosecond, 0, (1L << LongestBits) - 1);
        Interlocked.Increment(ref buckets[IndexOf(microseconds)]);
        var knownLongest = Volatile.Read(ref longest);
        while (microseconds > knownLongest)
        {
            knownLongest = Interlocked.CompareExchange(ref longest, microseconds, knownLongest);
        }
    }

    /// <summary>The latency that the given fraction of all samples does not exceed; zero if none was recorded.</summary>
    /// <param name="fraction">Above 0, at most 1: 0.99 is the 99th percentile.</param>
    public TimeSpan Quantile(double fraction)
    {
        var rank = Math.Max(1, (long)Math.Ceiling(fraction * Count));
        var cumulativeCount = 0L;
        for (var index = 0; index < buckets.Length; index++)
        {
            cumulativeCount += buckets[index];
            if (cumulativeCount >= rank)
            {
                return TimeSpan.FromMicroseconds(Math.Min(UpperBoundOf(index), longest));
            }
        }

        return TimeSpan.Zero;
    }

    /// <summary>The standard deviation of all samples; zero if none was recorded.</summary>
    public TimeSpan StandardDeviation()
    {
        var count = Math.Max(1, Count);
        var mean = buckets.Select((samples, index) => (double)samples * UpperBoundOf(index)).Sum() / count;
        var variance = buckets.Select((samples, index) => samples * Math.Pow(UpperBoundOf(index) - mean, 2)).Sum() / count;
        return TimeSpan.FromMicroseconds(Math.Sqrt(variance));
    }

    private static int IndexOf(long microseconds)
    {
        if (microseconds < BucketsPerPower)
        {
            return (int)microseconds;
        }

        var shift = BitOperations.Log2((ulong)microseconds) - PowerBits;
        return (shift * BucketsPerPower) + (int)(microseconds >> shift);
    }

    private static long UpperBoundOf(int index)
    {
        if (index < 2 * BucketsPerPower)
        {
            return index;
        }

        var shift = (index / BucketsPerPower) - 1;
        var lowest = (long)((index % BucketsPerPower) + BucketsPerPower) << shift;
        return lowest + (1L << shift) - 1;
    }
}
