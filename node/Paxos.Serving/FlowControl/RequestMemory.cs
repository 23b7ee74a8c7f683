using Paxos.Primitives.Scheduling;

namespace Paxos.Serving.FlowControl;

/// <summary>One connection's usage of the <see cref="RequestMemory"/>.</summary>
/// <param name="UnreadCalls">The number of large requests that wait for memory.</param>
/// <param name="Bytes">The memory of small requests, plus the stream windows of waiting large ones.</param>
public readonly record struct ConnectionUsage(int Calls, int UnreadCalls, long Bytes);

/// <summary>One call's reservation in the <see cref="RequestMemory"/>.</summary>
public abstract class RequestReservation(RequestClass requestClass)
{
    /// <summary>Shared by the calls of a connection.</summary>
    public abstract ConnectionUsage Usage { get; set; }

    /// <summary>The bytes reserved without waiting: a small request, or the HTTP/2 stream window of a large request that waits.</summary>
    public long SmallBytes { get; internal set; }

    /// <summary>Bytes of a request that is larger than a stream's window.</summary>
    public long LargeBytes { get; internal set; }

    /// <summary>Whether the call has ended. The reader of a stream may outlive it.</summary>
    public bool IsOver { get; protected set; }

    internal RequestClass Class => requestClass;

    /// <summary>Whether the call counts against the regular limit of calls.</summary>
    internal bool IsCounted { get; set; }

    /// <summary>Whether the call uses the capacity that is reserved for urgent classes.</summary>
    internal bool IsInReserve { get; set; }

    /// <summary>Whether it is a large request whose body is not read until memory is granted.</summary>
    internal bool IsUnread { get; set; }

    /// <summary>Its entry in the queue of large requests; null if it was never queued.</summary>
    internal FairQueue<(RequestReservation Call, Action Grant)>.Place? Place { get; set; }

    /// <summary>Adds these amounts to the connection's usage.</summary>
    internal void Count(int calls = 0, int unread = 0, long bytes = 0)
    {
        var before = Usage;
        Usage = new(before.Calls + calls, before.UnreadCalls + unread, before.Bytes + bytes);
    }
}

/// <summary>
/// Admission control: limits the calls and request bytes in a node that serves the API. A "small" request fits into one HTTP/2 stream
/// window, which a caller can send without permission, so it gets its memory at once or is refused (<c>TryResize</c>). A "large" one tries
/// <c>TryTakeLarge</c>; failing that, it reserves one window (<c>TryHoldWindow</c>) and stays unread until its memory is granted
/// (<c>Wait</c>). A call begins with <c>TryEnter</c> and ends with <c>Leave</c>.
/// </summary>
/// <remarks>
/// A connection may hold four times the free memory (a dynamic threshold, as in switch buffers). So one caller can use four fifths, and any
/// number of heavy callers leave some memory for a light one (rule S5 in protocol.md).
/// </remarks>
/// <param name="streamsMax">The streams that one connection may open.</param>
public sealed class RequestMemory(long bytesMax, int streamsMax)
{
    /// <summary>
    /// The request size that is always admitted: once per connection, and <see cref="ReservedCalls"/> times per urgent class.
    /// </summary>
    public const int AlwaysAdmittedBytes = 4 << 10;

    /// <summary>The number of calls of each urgent class (cleanup, liveness) that are admitted beyond all other limits.</summary>
    public const int ReservedCalls = 512;

    private const int FreeMemoryFactor = 4;

    private readonly FairQueue<(RequestReservation Call, Action Grant)> waiting = new();
    private readonly int[] urgentCallsByClass = new int[(int)RequestClass.Liveness + 1];
    private int calls;
    private long smallTotal;
    private long largeTotal;

    /// <summary>
    /// The maximum number of calls, at about 8 KiB each plus the request. It is capped at what lets one connection use all its streams.
    /// </summary>
    public int CallsMax { get; } = (int)Math.Clamp(bytesMax / (8 << 10), 2_048, streamsMax * (FreeMemoryFactor + 1) / FreeMemoryFactor);

    /// <summary>Whether large requests wait.</summary>
    public bool HasWaiting => waiting.Count > 0;

    /// <summary>The bytes that calls hold.</summary>
    public long HeldBytes => smallTotal + largeTotal;

    /// <summary>Counts a call; false if there are too many.</summary>
    public bool TryEnter(RequestReservation call)
    {
        if (call.Usage.Calls is > 0 and var connectionCalls && connectionCalls >= FreeMemoryFactor * (CallsMax - calls - 1))
        {
            return TryUseUrgentReserve(call);
        }

        call.IsCounted = true;
        call.Count(calls: 1);
        calls++;
        return true;
    }

    /// <summary>Resizes a call's reservation without waiting; false if it does not fit.</summary>
    public bool TryResize(RequestReservation call, long bytes)
    {
        var growth = bytes - call.SmallBytes;
        var free = bytesMax - Math.Max(largeTotal, bytesMax / 4) - smallTotal - growth;
        if (growth > 0 && call.Usage.Bytes + growth > Math.Max(AlwaysAdmittedBytes, FreeMemoryFactor * free)
            && !(bytes <= AlwaysAdmittedBytes && TryUseUrgentReserve(call)))
        {
            return false;
        }

        SetSmall(call, call.IsOver ? 0 : bytes);
        return true;
    }

    /// <summary>Reserves the memory of a large request; false if it must reserve its window and <see cref="Wait"/>.</summary>
    public bool TryTakeLarge(RequestReservation call, long bytes)
    {
        var fits = waiting.Count == 0 && FitsLarge(bytes);
        call.LargeBytes = fits ? bytes : 0;
        largeTotal += call.LargeBytes;
        return fits;
    }

    /// <summary>Reserves the window of a large request that stays unread; false if that does not fit either.</summary>
    public bool TryHoldWindow(RequestReservation call, long windowBytes)
    {
        call.IsUnread = TryResize(call, windowBytes);
        call.Count(unread: call.IsUnread ? 1 : 0);
        return call.IsUnread;
    }

    /// <summary>Queues a large request.</summary>
    /// <param name="grant">Called when the memory is reserved. It must not call this object.</param>
    public void Wait(RequestReservation call, ulong connection, long bytes, Action grant)
    {
        call.Place = waiting.Enqueue(new FlowId(string.Empty, connection), (call, grant), bytes);
        GrantWaiting();
    }

    /// <summary>Releases everything that a call has reserved (rule S6).</summary>
    public void Leave(RequestReservation call)
    {
        if (call.Place is { } place)
        {
            waiting.Remove(place);
            call.Place = null;
        }

        var counted = call.IsCounted ? 1 : 0;
        ReleaseSmall(call, counted);
        calls -= counted;
        largeTotal -= call.LargeBytes;
        urgentCallsByClass[(int)call.Class] -= call.IsInReserve ? 1 : 0;
        call.IsCounted = false;
        call.IsInReserve = false;
        call.LargeBytes = 0;
        GrantWaiting();
    }

    // Large requests may use a quarter of the memory, or up to half if small ones leave it free. Each is in memory twice until it
    // completes.
    private bool FitsLarge(long bytes) =>
        largeTotal == 0 || largeTotal + bytes <= Math.Clamp((bytesMax * 3 / 4) - smallTotal, bytesMax / 4, bytesMax / 2);

    private bool TryUseUrgentReserve(RequestReservation call)
    {
        if (!call.IsInReserve && call.Class >= RequestClass.Cleanup && urgentCallsByClass[(int)call.Class] < ReservedCalls)
        {
            call.IsInReserve = true;
            urgentCallsByClass[(int)call.Class]++;
        }

        return call.IsInReserve;
    }

    private void SetSmall(RequestReservation call, long bytes)
    {
        smallTotal += bytes - call.SmallBytes;
        call.Count(bytes: bytes - call.SmallBytes);
        call.SmallBytes = bytes;
    }

    private void ReleaseSmall(RequestReservation call, int endedCalls)
    {
        smallTotal -= call.SmallBytes;
        call.Count(-endedCalls, call.IsUnread ? -1 : 0, -call.SmallBytes);
        call.IsUnread = false;
        call.SmallBytes = 0;
    }

    private void GrantWaiting()
    {
        while (waiting.Count > 0 && waiting.Next!.Bytes is var bytes && FitsLarge(bytes))
        {
            var (call, grant) = waiting.Dequeue();
            ReleaseSmall(call, endedCalls: 0);
            call.LargeBytes = bytes;
            largeTotal += bytes;
            grant();
        }
    }
}
