using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Primitives.Timing;

namespace Paxos.Node.Telemetry.Metering;

/// <summary>The cluster's wall-clock time: the median of the nodes' clocks. A thread-safe wrapper of <see cref="MedianClock"/>.</summary>
internal sealed class WallClock(TimeProvider time)
{
    private readonly Lock gate = new();
    private readonly MedianClock median = new();
    private readonly long startedAt = time.GetTimestamp();

    /// <summary>How far this machine's clock is ahead of the median; 0 if the difference is within the measurement error.</summary>
    public long OffsetMilliseconds
    {
        get
        {
            var localUnixMilliseconds = time.GetUtcNow().ToUnixTimeMilliseconds();
            return localUnixMilliseconds - Read(localUnixMilliseconds);
        }
    }

    private Instant MonotonicNow => new((long)time.GetElapsedTime(startedAt).TotalMilliseconds);

    /// <summary>Records a reading of a peer's clock.</summary>
    /// <param name="date">The peer's Unix time in milliseconds, from its response to a ping; 0 if it has none.</param>
    public void Observe(string name, long date, TimeSpan roundTrip)
    {
        if (date > 0)
        {
            lock (gate)
            {
                median.Observe(name, date, (long)roundTrip.TotalMilliseconds, MonotonicNow);
            }
        }
    }

    /// <summary>The cluster's current time, as the timestamp that a leader puts into a proposed batch.</summary>
    public CommitDate ReadDate() => new(Read(time.GetUtcNow().ToUnixTimeMilliseconds()));

    private long Read(long localUnixMilliseconds)
    {
        lock (gate)
        {
            return median.Read(localUnixMilliseconds, MonotonicNow);
        }
    }
}
