namespace Paxos.Protocol.Scheduling;

/// <summary>
/// A congestion window that limits the request bytes in flight. Those are served in order, so a new request waits for all of them. The
/// window grows while latency is near its minimum and shrinks otherwise, so it adapts to slow disks and long distances.
/// </summary>
public sealed class InFlightWindow(FastestAnswer fastest)
{
    /// <summary>The smallest window: enough for about 300 small requests, which fill the batches of a small machine.</summary>
    public const long BytesMin = 128 << 10;

    /// <summary>The largest window: the maximum number of bytes that a leader has in flight.</summary>
    public const long BytesMax = 4 << 20;

    /// <summary>This many requests may be in flight regardless of size, so that network and disks work in parallel.</summary>
    public const int CountMin = 4;

    /// <summary>The maximum number of requests in flight: the windows of two sessions.</summary>
    public const int CountMax = 2_048;

    // The target latency is twice the minimum, because under load a request also waits for the previous batch, plus QueueTime.
    private const int LatencyFactor = 2;
    private static readonly TimeSpan QueueTime = TimeSpan.FromMilliseconds(10);

    // A window grows only with responses. Where each takes a second, a small one would hold a burst back until its requests time out.
    private const long BytesPerSecondMin = 1 << 20;

    private long bytes;
    private long growth;

    /// <summary>The current size.</summary>
    public long Limit => Math.Min(Floor + growth, BytesMax);

    /// <summary>How many requests are in flight.</summary>
    public int Count { get; private set; }

    /// <summary>Whether one more request of any size may be sent.</summary>
    public bool HasRoom => Count < CountMin || (bytes < Limit && Count < CountMax);

    private long Floor => Math.Clamp((long)(BytesPerSecondMin * fastest.Latency.TotalSeconds), BytesMin, BytesMax);

    /// <summary>Records a request that is sent.</summary>
    public void Add(long size)
    {
        Count++;
        bytes += size;
    }

    /// <summary>Records a request that has finished.</summary>
    public void Remove(long size)
    {
        Count--;
        bytes -= size;
    }

    /// <summary>Adapts the size to a response's latency. A full window of responses grows it by a quarter, or shrinks it by half.</summary>
    /// <param name="isHeldBack">Whether requests are queued. An underused window does not grow.</param>
    public void OnAnswer(long size, TimeSpan sentAt, TimeSpan now, bool isHeldBack)
    {
        var latency = now - sentAt;
        var target = (LatencyFactor * fastest.Add(latency, now)) + QueueTime;
        if (latency > target)
        {
            growth -= size / 2;
        }
        else if (isHeldBack)
        {
            growth += size / 4;
        }

        growth = Math.Clamp(growth, 0, BytesMax - Floor);
    }
}
