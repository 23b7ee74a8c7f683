using Grpc.Core;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Serving.FlowControl;

namespace Paxos.Node.FlowControl.Admission;

/// <summary>One call's reservation in the <see cref="RequestBudget"/>. The budget's lock guards it.</summary>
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

/// <summary>The memory budget for incoming requests: a thread-safe, asynchronous wrapper of <see cref="RequestMemory"/>.</summary>
/// <remarks>
/// A call is counted by <c>Enter</c>, reserves memory, and releases everything by <c>Leave</c>. A request that fits into one HTTP/2 stream
/// window reserves by <c>Resize</c>, which never waits. A larger one uses <c>TryTakeLarge</c> and, if that fails, queues in
/// <c>WaitAsync</c>. Meanwhile its body stays unread, so it occupies only one window.
/// </remarks>
internal sealed class RequestBudget(long bytesMax, TimeProvider timeProvider)
{
    /// <summary>etcd's status for an overloaded node. Nothing was stored.</summary>
    public static readonly Status TooManyRequests = new(StatusCode.ResourceExhausted, "etcdserver: too many requests");

    /// <summary>
    /// The maximum number of queued large requests per connection. The web server reopens a connection's HTTP/2 window when half of it is
    /// read, so more unread bytes would block the requests that have a reservation.
    /// </summary>
    public const int UnreadMax = (NodePorts.ConnectionWindowBytes / 2 / NodePorts.CallWindowBytes) - 2;

    private static readonly TimeSpan ContentionWindow = TimeSpan.FromSeconds(2);

    private readonly Lock gate = new();
    private readonly RequestMemory memory = new(bytesMax, NodePorts.StreamsMax);
    private long? refusedAt;

    public int CallsMax => memory.CallsMax;

    /// <summary>Whether requests are waiting for memory, or one was just refused.</summary>
    public bool IsContended
    {
        get
        {
            lock (gate)
            {
                return memory.HasWaiting || (refusedAt is { } timestamp && timeProvider.GetElapsedTime(timestamp) < ContentionWindow);
            }
        }
    }

    /// <summary>The bytes that calls hold.</summary>
    public long HeldBytes => memory.HeldBytes;

    private string LimitText => $"the node's {bytesMax >> 20} MiB for requests";

    public static RpcException Refusal(string reason) =>
        new(TooManyRequests, new Metadata { { GrpcHeaders.ServiceTrailer, reason } });

    /// <summary>Counts a new call against the limit on concurrent calls.</summary>
    /// <exception cref="RpcException">There are too many.</exception>
    public void Enter(CallReservation reservation)
    {
        lock (gate)
        {
            if (!memory.TryEnter(reservation))
            {
                throw Overload($"this connection has {reservation.Connection.Calls} of the {CallsMax} calls that the node accepts at once");
            }
        }
    }

    /// <summary>Resizes a call's reservation, without waiting for memory.</summary>
    /// <exception cref="RpcException">There is no memory.</exception>
    public void Resize(CallReservation reservation, long bytes)
    {
        lock (gate)
        {
            if (!memory.TryResize(reservation, bytes))
            {
                throw RefuseBytes(reservation, bytes);
            }
        }
    }

    /// <summary>Reserves memory for a large request or, failing that, for its HTTP/2 window while it queues.</summary>
    /// <returns>False if it must <see cref="WaitAsync"/>.</returns>
    /// <exception cref="RpcException">There is no memory for the window either.</exception>
    public bool TryTakeLarge(CallReservation reservation, long bytes)
    {
        lock (gate)
        {
            if (memory.TryTakeLarge(reservation, bytes))
            {
                return true;
            }

            if (reservation.Connection.UnreadCalls >= UnreadMax)
            {
                throw Overload($"{UnreadMax} large requests of this connection are already waiting for {LimitText}");
            }

            if (!memory.TryHoldWindow(reservation, NodePorts.CallWindowBytes))
            {
                throw RefuseBytes(reservation, NodePorts.CallWindowBytes);
            }

            return false;
        }
    }

    /// <summary>Queues a large request for memory. After a failure the reservation must be disposed.</summary>
    /// <exception cref="RpcException">The wait timed out.</exception>
    public async Task WaitAsync(CallReservation reservation, long bytes, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var granted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (gate)
        {
            memory.Wait(reservation, reservation.Connection.Number, bytes, granted.SetResult);
        }

        try
        {
            await granted.Task.WaitAsync(timeout, timeProvider, cancellationToken);
        }
        catch (TimeoutException)
        {
            throw Overload($"a request of {bytes} bytes did not fit into {LimitText} within {(long)timeout.TotalMilliseconds} ms");
        }
    }

    /// <summary>Releases a call's reservation.</summary>
    public void Leave(CallReservation reservation)
    {
        lock (gate)
        {
            memory.Leave(reservation);
        }
    }

    private static RpcException Overload(string reason) =>
        Refusal($"{reason}; send fewer requests at once, retry later, or give the node more memory (--memory-mebibytes)");

    private RpcException RefuseBytes(CallReservation call, long bytes)
    {
        refusedAt = timeProvider.GetTimestamp();
        return Overload($"{LimitText} cannot fit {bytes} more bytes from this connection, which holds {call.Connection.Bytes}");
    }
}
