using Paxos.Protocol;
using Paxos.Protocol.Log;
using Paxos.Protocol.Timing;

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
            var own = time.GetUtcNow().ToUnixTimeMilliseconds();
            return own - Read(own);
        }
    }

    private Instant Now => new((long)time.GetElapsedTime(startedAt).TotalMilliseconds);

    /// <param name="date">The peer's Unix time in milliseconds, from its response to a ping; 0 from a node before 0.6.0.</param>
    public void Observe(string name, long date, TimeSpan roundTrip)
    {
        if (date > 0)
        {
            lock (gate)
            {
                median.Observe(name, date, (long)roundTrip.TotalMilliseconds, Now);
            }
        }
    }

    public CommitDate ReadDate() => new(Read(time.GetUtcNow().ToUnixTimeMilliseconds()));

    private long Read(long own)
    {
        lock (gate)
        {
            return median.Read(own, Now);
        }
    }
}
