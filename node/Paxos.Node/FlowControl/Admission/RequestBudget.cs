using Grpc.Core;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Protocol.FlowControl;

namespace Paxos.Node.FlowControl.Admission;

/// <summary>What one call holds of the <see cref="RequestBudget"/>, whose lock guards it.</summary>
internal sealed class CallReservation(RequestBudget budget, CallerConnection connection, RequestClass requestClass)
    : RequestReservation(requestClass), IDisposable
{
    public CallerConnection Connection { get; } = connection;

    public override ConnectionUsage Usage
    {
        get => new(Connection.Calls, Connection.UnreadCalls, Connection.Bytes);
        set => (Connection.Calls, Connection.UnreadCalls, Connection.Bytes) = value;
    }

    public void Dispose()
    {
        IsOver = true;
        budget.Leave(this);
    }
}

/// <summary>Gives the node's <see cref="RequestMemory"/> a lock, tasks and statuses. May be used from any thread.</summary>
internal sealed class RequestBudget(long bytesMax, TimeProvider timeProvider)
{
    /// <summary>etcd's status for an overloaded node. Nothing was stored.</summary>
    public static readonly Status TooManyRequests = new(StatusCode.ResourceExhausted, "etcdserver: too many requests");

    /// <summary>
    /// Large requests of one connection that wait. The web server opens a connection's window when half of it is read, so more unread
    /// bytes would stop the requests that have room.
    /// </summary>
    public const int UnreadMax = (NodePorts.ConnectionWindowBytes / 2 / NodePorts.CallWindowBytes) - 2;

    private static readonly TimeSpan ContentionTime = TimeSpan.FromSeconds(2);

    private readonly Lock gate = new();
    private readonly RequestMemory memory = new(bytesMax, NodePorts.StreamsMax);
    private long? refusedAt;

    public int CallsMax => memory.CallsMax;

    /// <summary>Whether requests wait for room, or one has just found none.</summary>
    public bool IsContended
    {
        get
        {
            lock (gate)
            {
                return memory.HasWaiting || (refusedAt is { } at && timeProvider.GetElapsedTime(at) < ContentionTime);
            }
        }
    }

    /// <summary>The bytes that calls hold.</summary>
    public long HeldBytes => memory.HeldBytes;

    private string Limit => $"the node's {bytesMax >> 20} MiB for requests";

    public static RpcException Refusal(string reason) =>
        new(TooManyRequests, new Metadata { { GrpcHeaders.ServiceTrailer, reason } });

    /// <summary>Counts a call.</summary>
    /// <exception cref="RpcException">There are too many.</exception>
    public void Enter(CallReservation room)
    {
        lock (gate)
        {
            if (!memory.TryEnter(room))
            {
                throw Full($"this connection has {room.Connection.Calls} of the {CallsMax} calls that the node takes at once");
            }
        }
    }

    /// <summary>Sets the bytes that a call holds without waiting for them.</summary>
    /// <exception cref="RpcException">There is no room.</exception>
    public void Resize(CallReservation room, long bytes)
    {
        lock (gate)
        {
            if (!memory.TryResize(room, bytes))
            {
                throw RefuseBytes(room, bytes);
            }
        }
    }

    /// <summary>Takes room for a large request, or else for its window.</summary>
    /// <returns>False if it must <see cref="WaitAsync"/>.</returns>
    /// <exception cref="RpcException">There is no room to wait either.</exception>
    public bool TryTakeLarge(CallReservation room, long bytes)
    {
        lock (gate)
        {
            if (memory.TryTakeLarge(room, bytes))
            {
                return true;
            }

            if (room.Connection.UnreadCalls >= UnreadMax)
            {
                throw Full($"{UnreadMax} large requests of this connection wait for room in {Limit}");
            }

            return memory.TryHoldWindow(room, NodePorts.CallWindowBytes) ? false : throw RefuseBytes(room, NodePorts.CallWindowBytes);
        }
    }

    /// <summary>Waits for the turn of a large request. After a failure the room must be disposed.</summary>
    /// <exception cref="RpcException">It has not come in time.</exception>
    public async Task WaitAsync(CallReservation room, long bytes, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (gate)
        {
            memory.Wait(room, room.Connection.Number, bytes, turn.SetResult);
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
    public void Leave(CallReservation room)
    {
        lock (gate)
        {
            memory.Leave(room);
        }
    }

    private static RpcException Full(string reason) =>
        Refusal($"{reason}; send fewer requests at once, repeat them later, or give the node more memory (--memory-mebibytes)");

    private RpcException RefuseBytes(CallReservation call, long bytes)
    {
        refusedAt = timeProvider.GetTimestamp();
        return Full($"{Limit} have no room for {bytes} bytes more of this connection, which holds {call.Connection.Bytes}");
    }
}
