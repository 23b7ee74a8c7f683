using Paxos.Primitives;

namespace Paxos.Consensus.Links;

/// <summary>
/// Limits the bytes in flight on one connection to what it delivers in a round trip and a short queue (rule Q9 in protocol.md). TCP would
/// fill the kernel's and the routers' buffers with seconds of data, which no heartbeat can overtake.
/// </summary>
/// <remarks>
/// The receiver confirms the frames that ask for it, with its clock. What a frame took beyond the fastest one is its time in queues. The
/// window doubles each round trip while that is short, and otherwise moves to the measured rate times the tolerated time.
/// </remarks>
internal sealed class SendWindow
{
    public const int FragmentBytesMin = 2 << 10;
    public const int InitialBytes = 32 << 10;

    // Each sender adds this to its share, so that senders behind one bottleneck converge on equal rates.
    private const int FloorBytes = 8 << 10;
    private const int BytesMax = 16 << 20;
    private const long QueueMilliseconds = 40;
    private const long RateMemoryMilliseconds = 2_000;

    // If a small window is late for so long, the route may have become longer.
    private const long RemeasureMilliseconds = 1_000;

    private readonly RouteDelay route = new();
    private readonly Queue<(Instant SentAt, long Bytes, long InFlight, bool IsProbe)> awaited = new();
    private readonly RecentMaximum peakBytes = new(RateMemoryMilliseconds);
    private (Instant Start, long Bytes, long PreviousBytes) period;
    private long inFlight;
    private long bytesSinceRequest;
    private Instant? lateSince;

    // To measure the route, one short frame is sent with nothing before it.
    private bool isProbeDue = true;

    public long Bytes { get; private set; } = InitialBytes;

    /// <summary>The round trip without queues, in milliseconds.</summary>
    public long RoundTrip => route.RoundTrip;

    /// <summary>Shrinks a window that has not been used lately, because the link may have changed since.</summary>
    public void Age(Instant now)
    {
        var peak = peakBytes.Read(now);
        Bytes = Math.Min(Bytes, InitialBytes + peak);
        if (peak == 0 && awaited.Count == 0 && lateSince is not null)
        {
            // It was late until it fell idle, so it starts afresh.
            route.Forget();
            lateSince = null;
            isProbeDue = true;
        }
    }

    /// <summary>How many of a message's remaining bytes the next frame may take.</summary>
    /// <param name="taken">What that frame has taken already.</param>
    public int Grant(int remaining, int taken)
    {
        // Only a receipt opens the window, so something must go while none is awaited.
        var isFirst = awaited.Count == 0 && taken == 0;
        var free = isProbeDue ? 0 : Math.Min(Bytes - inFlight, Bytes / 2) - taken;
        if (free <= 0 && !isFirst)
        {
            return 0;
        }

        if (remaining <= Math.Max(free, FragmentBytesMin))
        {
            return remaining;
        }

        return taken > 0 ? 0 : (int)Math.Clamp(Math.Min(free, Bytes / 4), FragmentBytesMin, LinkFrame.BytesTarget / 2);
    }

    /// <summary>Counts a frame's granted bytes.</summary>
    /// <returns>Whether it asks for a receipt. Without a backlog few do, so that a fast link pays next to nothing.</returns>
    public bool OnSent(int bytes, bool hasBacklog, Instant now)
    {
        inFlight += bytes;
        bytesSinceRequest += bytes;
        if (!isProbeDue && !hasBacklog && bytesSinceRequest < Bytes / 2)
        {
            return false;
        }

        awaited.Enqueue((now, bytesSinceRequest, inFlight, isProbeDue));
        isProbeDue = false;
        bytesSinceRequest = 0;
        return true;
    }

    /// <summary>Handles the receipt of the oldest frame that awaits one.</summary>
    /// <param name="receivedAt">By the receiver's clock.</param>
    public void OnReceipt(Instant receivedAt, Instant now)
    {
        var frame = awaited.Dequeue();
        inFlight -= frame.Bytes;
        var elapsed = now.Since(frame.SentAt);
        var queued = route.Add(new FrameTime(elapsed, receivedAt.Since(frame.SentAt)), receivedAt, frame.Bytes, frame.IsProbe);
        var tolerated = QueueMilliseconds + (RoundTrip / 4);
        var fitting = FloorBytes + (frame.InFlight * (elapsed - queued + tolerated) / Math.Max(elapsed, 1));

        // It moves by no more than what was confirmed, so a short frame that met a pause of the receiver changes little.
        var least = queued > tolerated ? Bytes - frame.Bytes : Bytes;
        Bytes = Math.Min(Math.Clamp(2 * queued <= tolerated ? BytesMax : fitting, least, Bytes + frame.Bytes), BytesMax);
        CountDelivered(frame.Bytes, now);
        Age(now);

        lateSince = queued > tolerated && !frame.IsProbe ? lateSince ?? now : null;
        isProbeDue |= Bytes < InitialBytes && now.Since(lateSince ?? now) >= RemeasureMilliseconds;
    }

    private void CountDelivered(long bytes, Instant now)
    {
        var periods = now.Since(period.Start) / (QueueMilliseconds + (2 * RoundTrip));
        if (periods > 0)
        {
            period = (now, 0, periods == 1 ? period.Bytes : 0);
        }

        // To grow again takes several round trips, so a distant link remembers its rate for longer.
        period.Bytes += bytes;
        peakBytes.PeriodMilliseconds = RateMemoryMilliseconds + (100 * RoundTrip);
        peakBytes.Add(period.Bytes + period.PreviousBytes, now);
    }
}
