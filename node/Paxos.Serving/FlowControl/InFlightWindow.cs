using Paxos.Primitives.Scheduling;

namespace Paxos.Serving.FlowControl;

/// <summary>
/// A congestion window that limits the request bytes in flight. Those are served in order, so a new request waits for all of them. The
/// window grows while latency is near its minimum and shrinks otherwise, so it adapts to slow disks and long distances.
/// </summary>
/// <param name="fastest">The minimum recent latency, shared by all windows.</param>
internal sealed class InFlightWindow(FastestAnswer fastest)
{
    /// <summary>The smallest window: enough for about 300 small requests, which fill the batches of a small machine.</summary>
    public const long BytesMin = 128 << 10;

    /// <summary>The largest window: the maximum number of bytes that a leader has in flight.</summary>
    public const long BytesMax = 4 << 20;

    /// <summary>This many requests may be in flight regardless of size, so that network and disks work in parallel.</summary>
    public const int CountMin = 4;

    /// <summary>The maximum number of requests in flight: what two client sessions allow, at 1,024 each.</summary>
    public const int CountMax = 2_048;

    // The target latency is twice the minimum, because under load a request also waits for the previous batch, plus AllowedQueueDelay.
    private const int LatencyFactor = 2;
    private static readonly TimeSpan AllowedQueueDelay = TimeSpan.FromMilliseconds(10);

    // Scales the smallest window with latency. The window grows only on responses, so at a latency of a second, a small window would delay
    // a burst until its requests time out.
    private const long BytesPerSecondMin = 1 << 20;

    // Each step of growth takes a round trip. So from this latency on, a window doubles while requests meet no queue.
    private static readonly TimeSpan DistantLatency = TimeSpan.FromMilliseconds(20);

    private long bytesInFlight;
    private long bytesAboveFloor;

    /// <summary>The current window size in bytes.</summary>
    public long Limit => Math.Min(FloorBytes + bytesAboveFloor, BytesMax);

    /// <summary>How many requests are in flight.</summary>
    public int Count { get; private set; }

    /// <summary>Whether one more request of any size may be sent.</summary>
    public bool HasCapacity => Count < CountMin || IsBelowLimit;

    internal bool IsBelowLimit => bytesInFlight < Limit && Count < CountMax;

    private long FloorBytes => Math.Clamp((long)(BytesPerSecondMin * fastest.Latency.TotalSeconds), BytesMin, BytesMax);

    /// <summary>Records a request that is sent.</summary>
    public void Add(long size)
    {
        Count++;
        bytesInFlight += size;
    }

    /// <summary>Records a request that has finished.</summary>
    public void Remove(long size)
    {
        Count--;
        bytesInFlight -= size;
    }

    /// <summary>Adapts the size to a response's latency. A full window of responses grows it by a quarter, or shrinks it by half.</summary>
    /// <param name="isHeldBack">Whether requests are queued. An underused window does not grow.</param>
    public void OnAnswer(long size, TimeSpan sentAt, TimeSpan now, bool isHeldBack)
    {
        var latency = now - sentAt;
        var target = (LatencyFactor * fastest.Add(latency, now)) + AllowedQueueDelay;
        if (latency > target)
        {
            bytesAboveFloor -= size / 2;
        }
        else if (isHeldBack)
        {
            bytesAboveFloor += fastest.Latency >= DistantLatency && latency < fastest.Latency + AllowedQueueDelay ? size : size / 4;
        }

        bytesAboveFloor = Math.Clamp(bytesAboveFloor, 0, BytesMax - FloorBytes);
    }
}
