using Paxos.Protocol.Scheduling;

namespace Paxos.Protocol.FlowControl;

/// <summary>What the calls of one connection hold of the <see cref="RequestMemory"/>.</summary>
/// <param name="UnreadCalls">Large requests that wait.</param>
/// <param name="Bytes">Of small requests, and of the windows of those that wait.</param>
public readonly record struct ConnectionUsage(int Calls, int UnreadCalls, long Bytes);

/// <summary>What one call holds of the <see cref="RequestMemory"/>.</summary>
public abstract class RequestReservation(RequestClass requestClass)
{
    /// <summary>Shared by the calls of a connection.</summary>
    public abstract ConnectionUsage Usage { get; set; }

    /// <summary>Bytes that were taken without waiting.</summary>
    public long SmallBytes { get; internal set; }

    /// <summary>Bytes of a request that is larger than a stream's window.</summary>
    public long LargeBytes { get; internal set; }

    /// <summary>Whether the call has ended. The reader of a stream may outlive it.</summary>
    public bool IsOver { get; protected set; }

    internal RequestClass Class => requestClass;

    internal bool IsCounted { get; set; }

    internal bool IsInReserve { get; set; }

    internal bool IsUnread { get; set; }

    internal FairQueue<(RequestReservation Call, Action Grant)>.Place? Place { get; set; }

    internal void Count(int calls = 0, int unread = 0, long bytes = 0)
    {
        var before = Usage;
        Usage = new(before.Calls + calls, before.UnreadCalls + unread, before.Bytes + bytes);
    }
}

/// <summary>
/// Admission: the calls and the bytes of requests that a client node holds. A caller sends a stream's window without being asked, so a
/// small request gets its memory at once or is refused. A large one holds a window while it waits for the rest.
/// </summary>
/// <remarks>
/// A connection may hold four times what is still free (a dynamic threshold, as in the buffers of switches). So one caller can use four
/// fifths, and however many greedy ones there are, something is left for a modest one (rule S5).
/// </remarks>
/// <param name="streamsMax">The streams that one connection may open.</param>
public sealed class RequestMemory(long bytesMax, int streamsMax)
{
    /// <summary>Each connection may have one call of this size, and each urgent class <see cref="ReservedCalls"/>.</summary>
    public const int OwnBytes = 4 << 10;

    /// <summary>Calls of each urgent class beyond all other bounds.</summary>
    public const int ReservedCalls = 512;

    private const int TimesFree = 4;

    private readonly FairQueue<(RequestReservation Call, Action Grant)> waiting = new();
    private readonly int[] reserved = new int[(int)RequestClass.Liveness + 1];
    private int calls;
    private long small;
    private long large;

    /// <summary>A call takes some 8 KiB beside its request. At most, one connection can have all its streams.</summary>
    public int CallsMax { get; } = (int)Math.Clamp(bytesMax / (8 << 10), 2_048, streamsMax * (TimesFree + 1) / TimesFree);

    /// <summary>Whether large requests wait.</summary>
    public bool HasWaiting => waiting.Count > 0;

    /// <summary>The bytes that calls hold.</summary>
    public long HeldBytes => small + large;

    /// <summary>Counts a call; false if there are too many.</summary>
    public bool TryEnter(RequestReservation call)
    {
        if (call.Usage.Calls is > 0 and var own && own >= TimesFree * (CallsMax - calls - 1))
        {
            return TryReserve(call);
        }

        call.IsCounted = true;
        call.Count(calls: 1);
        calls++;
        return true;
    }

    /// <summary>Sets the bytes that a call holds without waiting for them; false if they do not fit.</summary>
    public bool TryResize(RequestReservation call, long bytes)
    {
        var more = bytes - call.SmallBytes;
        var free = bytesMax - Math.Max(large, bytesMax / 4) - small - more;
        if (more > 0 && call.Usage.Bytes + more > Math.Max(OwnBytes, TimesFree * free) && !(bytes <= OwnBytes && TryReserve(call)))
        {
            return false;
        }

        SetSmall(call, call.IsOver ? 0 : bytes);
        return true;
    }

    /// <summary>Takes the bytes of a large request; false if it must hold its window and <see cref="Wait"/>.</summary>
    public bool TryTakeLarge(RequestReservation call, long bytes)
    {
        var fits = waiting.Count == 0 && FitsLarge(bytes);
        call.LargeBytes = fits ? bytes : 0;
        large += call.LargeBytes;
        return fits;
    }

    /// <summary>Takes the window of a large request that stays unread; false if that does not fit either.</summary>
    public bool TryHoldWindow(RequestReservation call, long windowBytes)
    {
        call.IsUnread = TryResize(call, windowBytes);
        call.Count(unread: call.IsUnread ? 1 : 0);
        return call.IsUnread;
    }

    /// <summary>Queues a large request.</summary>
    /// <param name="grant">Is called when it has its bytes, and must not call this object.</param>
    public void Wait(RequestReservation call, ulong connection, long bytes, Action grant)
    {
        call.Place = waiting.Enqueue(new FlowId(string.Empty, connection), (call, grant), bytes);
        Serve();
    }

    /// <summary>Gives back all that a call holds (rule S6).</summary>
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
        large -= call.LargeBytes;
        reserved[(int)call.Class] -= call.IsInReserve ? 1 : 0;
        (call.IsCounted, call.IsInReserve, call.LargeBytes) = (false, false, 0);
        Serve();
    }

    // Large requests always have a quarter, and up to a half while the small ones leave it. Each is in memory twice until it is answered.
    private bool FitsLarge(long bytes) => large == 0 || large + bytes <= Math.Clamp((bytesMax * 3 / 4) - small, bytesMax / 4, bytesMax / 2);

    private bool TryReserve(RequestReservation call)
    {
        if (!call.IsInReserve && call.Class >= RequestClass.Cleanup && reserved[(int)call.Class] < ReservedCalls)
        {
            call.IsInReserve = true;
            reserved[(int)call.Class]++;
        }

        return call.IsInReserve;
    }

    private void SetSmall(RequestReservation call, long bytes)
    {
        small += bytes - call.SmallBytes;
        call.Count(bytes: bytes - call.SmallBytes);
        call.SmallBytes = bytes;
    }

    private void ReleaseSmall(RequestReservation call, int endedCalls)
    {
        small -= call.SmallBytes;
        call.Count(-endedCalls, call.IsUnread ? -1 : 0, -call.SmallBytes);
        (call.IsUnread, call.SmallBytes) = (false, 0);
    }

    private void Serve()
    {
        while (waiting.Count > 0 && waiting.Next!.Bytes is var bytes && FitsLarge(bytes))
        {
            var (call, grant) = waiting.Dequeue();
            ReleaseSmall(call, endedCalls: 0);
            call.LargeBytes = bytes;
            large += bytes;
            grant();
        }
    }
}
