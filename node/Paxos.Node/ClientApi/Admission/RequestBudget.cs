using Grpc.Core;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Scheduling;
using Paxos.Node.Connections;
using Paxos.Protocol.Scheduling;

namespace Paxos.Node.ClientApi.Admission;

/// <summary>What one call holds of the <see cref="RequestBudget"/>, whose lock guards it.</summary>
internal sealed class RequestRoom(RequestBudget budget, CallerConnection connection, RequestClass requestClass) : IDisposable
{
    public CallerConnection Connection { get; } = connection;

    public RequestClass Class { get; } = requestClass;

    public bool IsCounted { get; set; }

    public bool IsInReserve { get; set; }

    public long SmallBytes { get; set; }

    public long LargeBytes { get; set; }

    /// <summary>Whether it is a large request that has no room yet.</summary>
    public bool IsUnread { get; set; }

    public FairQueue<(RequestRoom Room, TaskCompletionSource Turn)>.Place? Place { get; set; }

    /// <summary>Whether the call has ended. The reader of a stream may outlive it.</summary>
    public bool IsOver { get; private set; }

    public void Dispose()
    {
        IsOver = true;
        budget.Leave(this);
    }
}

/// <summary>
/// The calls and the bytes of requests that a client node holds. A caller sends a stream's window without being asked, so a small request
/// gets its room at once or is refused. A large one holds a window while it waits for room for the rest. May be used from any thread.
/// </summary>
/// <remarks>
/// A connection may hold four times what is still free (a dynamic threshold, as in the buffers of switches). So one caller can use four
/// fifths, and however many greedy ones there are, something is left for a modest one.
/// </remarks>
internal sealed class RequestBudget(long bytesMax, TimeProvider timeProvider)
{
    /// <summary>Each connection has room for one call of this size, and each urgent class for <see cref="ReservedCalls"/>.</summary>
    public const int OwnBytes = 4 << 10;

    public const int ReservedCalls = 512;

    /// <summary>
    /// Large requests of one connection that wait. The web server opens a connection's window when half of it is read, so more unread
    /// bytes would stop the requests that have room.
    /// </summary>
    public const int UnreadMax = (NodePorts.ConnectionWindowBytes / 2 / NodePorts.CallWindowBytes) - 2;

    private const int TimesFree = 4;
    private static readonly TimeSpan ContentionTime = TimeSpan.FromSeconds(2);

    private readonly Lock gate = new();
    private readonly FairQueue<(RequestRoom Room, TaskCompletionSource Turn)> waiting = new();
    private readonly int[] reserved = new int[(int)RequestClass.Liveness + 1];
    private int calls;
    private long small;
    private long large;
    private long? refusedAt;

    /// <summary>A call takes some 8 KiB beside its request. At most, one connection can have all its streams.</summary>
    public int CallsMax { get; } = (int)Math.Clamp(bytesMax / (8 << 10), 2_048, NodePorts.StreamsMax * (TimesFree + 1) / TimesFree);

    /// <summary>Whether requests wait for room, or one has just found none.</summary>
    public bool IsContended
    {
        get
        {
            lock (gate)
            {
                return waiting.Count > 0 || (refusedAt is { } at && timeProvider.GetElapsedTime(at) < ContentionTime);
            }
        }
    }

    /// <summary>The bytes that calls hold.</summary>
    public long HeldBytes => Volatile.Read(ref small) + Volatile.Read(ref large);

    private string Limit => $"the node's {bytesMax >> 20} MiB for requests";

    public static RpcException Refusal(string reason) =>
        new(EtcdStatus.TooManyRequests, new Metadata { { StoreGateway.ServiceTrailer, reason } });

    /// <summary>Counts a call.</summary>
    /// <exception cref="RpcException">There are too many.</exception>
    public void Enter(RequestRoom room)
    {
        lock (gate)
        {
            if (room.Connection.Calls == 0 || room.Connection.Calls < TimesFree * (CallsMax - calls - 1))
            {
                (room.IsCounted, calls) = (true, calls + 1);
                room.Connection.Calls++;
            }
            else if (!TryReserve(room))
            {
                throw Full($"this connection has {room.Connection.Calls} of the {CallsMax} calls that the node takes at once");
            }
        }
    }

    /// <summary>Sets the bytes that a call holds without waiting for them.</summary>
    /// <exception cref="RpcException">There is no room.</exception>
    public void Resize(RequestRoom room, long bytes)
    {
        lock (gate)
        {
            var more = bytes - room.SmallBytes;
            var (held, free) = (room.Connection.Bytes + more, bytesMax - Math.Max(large, bytesMax / 4) - small - more);
            if (more > 0 && held > Math.Max(OwnBytes, TimesFree * free) && !(bytes <= OwnBytes && TryReserve(room)))
            {
                refusedAt = timeProvider.GetTimestamp();
                throw Full($"{Limit} have no room for {bytes} bytes more of this connection, which holds {room.Connection.Bytes}");
            }

            SetSmall(room, room.IsOver ? 0 : bytes);
        }
    }

    /// <summary>Takes room for a large request, or else for its window.</summary>
    /// <returns>False if it must <see cref="WaitAsync"/>.</returns>
    /// <exception cref="RpcException">There is no room to wait either.</exception>
    public bool TryTakeLarge(RequestRoom room, long bytes)
    {
        lock (gate)
        {
            if (waiting.Count == 0 && FitsLarge(bytes))
            {
                (room.LargeBytes, large) = (bytes, large + bytes);
                return true;
            }

            if (room.Connection.UnreadCalls >= UnreadMax)
            {
                throw Full($"{UnreadMax} large requests of this connection wait for room in {Limit}");
            }

            Resize(room, NodePorts.CallWindowBytes);
            room.IsUnread = true;
            room.Connection.UnreadCalls++;
            return false;
        }
    }

    /// <summary>Waits for the turn of a large request. After a failure the room must be disposed.</summary>
    /// <exception cref="RpcException">It has not come in time.</exception>
    public async Task WaitAsync(RequestRoom room, long bytes, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (gate)
        {
            room.Place = waiting.Enqueue(new FlowId(string.Empty, room.Connection.Number), (room, turn), bytes);
            Serve();
        }

        try
        {
            await turn.Task.WaitAsync(timeout, timeProvider, cancellationToken);
        }
        catch (TimeoutException)
        {
            throw Full($"a request of {bytes} bytes found no room in {Limit} within {(long)timeout.TotalMilliseconds} ms");
        }
    }

    /// <summary>Gives back all that a call holds.</summary>
    public void Leave(RequestRoom room)
    {
        lock (gate)
        {
            if (room.Place is { } place)
            {
                waiting.Remove(place);
            }

            EndUnread(room);
            var counted = room.IsCounted ? 1 : 0;
            (calls, room.Connection.Calls, large) = (calls - counted, room.Connection.Calls - counted, large - room.LargeBytes);
            reserved[(int)room.Class] -= room.IsInReserve ? 1 : 0;
            (room.IsCounted, room.IsInReserve, room.LargeBytes, room.Place) = (false, false, 0, null);
            Serve();
        }
    }

    private static RpcException Full(string reason) =>
        Refusal($"{reason}; send fewer requests at once, repeat them later, or give the node more memory");

    // Large requests always have a quarter, and up to a half while the small ones leave it. Each is in memory twice until it is answered.
    private bool FitsLarge(long bytes) => large == 0 || large + bytes <= Math.Clamp((bytesMax * 3 / 4) - small, bytesMax / 4, bytesMax / 2);

    private bool TryReserve(RequestRoom room)
    {
        if (!room.IsInReserve && room.Class >= RequestClass.Cleanup && reserved[(int)room.Class] < ReservedCalls)
        {
            room.IsInReserve = true;
            reserved[(int)room.Class]++;
        }

        return room.IsInReserve;
    }

    private void SetSmall(RequestRoom room, long bytes)
    {
        small += bytes - room.SmallBytes;
        room.Connection.Bytes += bytes - room.SmallBytes;
        room.SmallBytes = bytes;
    }

    private void EndUnread(RequestRoom room)
    {
        room.Connection.UnreadCalls -= room.IsUnread ? 1 : 0;
        room.IsUnread = false;
        SetSmall(room, 0);
    }

    private void Serve()
    {
        while (waiting.Count > 0 && waiting.Next!.Bytes is var bytes && FitsLarge(bytes))
        {
            var (room, turn) = waiting.Dequeue();
            EndUnread(room);
            (room.LargeBytes, large) = (bytes, large + bytes);
            turn.SetResult();
        }
    }
}
