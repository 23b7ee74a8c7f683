using Grpc.Core;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.FlowControl;
using Paxos.Node.FlowControl.Admission;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Node.Settings.Memory;
using Paxos.Node.Telemetry.Metering;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>The memory budget for large responses in flight through this node. Thread-safe.</summary>
/// <remarks>
/// A call reserves memory before it fetches a large response from a learner (a replica of the store), and waits if there is none, so slow
/// callers cannot exhaust the heap. Half of the budget is for streamed responses, which hold only a few chunks at a time. The other half is
/// for buffered responses, such as those of writes, which arrive in one piece.
/// </remarks>
internal sealed class ResponseBudget(MemoryShares shares, TimeProvider timeProvider)
{
    /// <summary>
    /// The size of a slice, one chunk of a streamed response. It stays below the 85,000 bytes of the large object heap, which only full
    /// collections free.
    /// </summary>
    public const int SliceBytes = ViewLimits.UsualSliceBytes;

    /// <summary>
    /// The maximum size of keys and values in a response that needs no reservation; about the web server's cost of any call.
    /// </summary>
    public const int SmallResponseBytesMax = 32 << 10;

    // Slices that a response prefetches while memory is plentiful. The maximum fits into the HTTP/2 window between nodes.
    private const int PrefetchSlicesMin = 6;
    private const int PrefetchSlicesMax = 48;

    // Above this total, responses prefetch only the minimum, or their slices would overflow the learner's send queue.
    private const long DeepPrefetchBytesMax = 4 << 20;

    // The minimum for a streamed response is three slices: the one being written, the web server's copy of it, and the next one.
    private const int StreamingBytes = 3 * SliceBytes;

    // Copies of a buffered response: the learner's bytes, their decoded form, and the bytes that are sent.
    private const int BufferedCopies = 3;

    private readonly ResponsePool streamed = new(shares.ResponseBytes / 2, timeProvider);
    private readonly ResponsePool buffered = new(shares.ResponseBytes / 2, timeProvider);

    /// <summary>Whether a call is waiting for streaming memory, or was recently denied it.</summary>
    public bool IsShort => streamed.IsShort;

    /// <summary>The bytes that responses hold now.</summary>
    public long UsedBytes => streamed.UsedBytes + buffered.UsedBytes;

    private string ShortageMessage =>
        $"large responses have used up this node's {shares.ResponseBytes >> 20} MiB of response memory, or this connection's share of it; "
        + "read responses promptly, request fewer at once, or give the node more memory (--memory-mebibytes)";

    /// <summary>
    /// Rejects a read with UNAVAILABLE, so that clients retry it. The reason is appended because the Go client would map etcd's exact text
    /// to RESOURCE_EXHAUSTED, whatever the code.
    /// </summary>
    public static RpcException RefuseRead(string reason) => new(
        new Status(StatusCode.Unavailable, $"{RequestBudget.TooManyRequests.Detail}: {reason}"),
        new Metadata { { GrpcHeaders.ServiceTrailer, reason } });

    /// <summary>The slices to prefetch so that the round trip to the learner is hidden: two per millisecond, about 160 MB/s.</summary>
    public static int SlicesAhead(TimeSpan roundTrip) =>
        (int)Math.Clamp(2 * roundTrip.TotalMilliseconds, PrefetchSlicesMin, PrefetchSlicesMax);

    /// <summary>Waits for the memory of a streamed response.</summary>
    /// <param name="responseBytes">Null if it is not known.</param>
    /// <exception cref="RpcException">No memory became available.</exception>
    public async Task<StreamingReservation> ReserveStreamedAsync(
        HttpContext http, long? responseBytes, TimeSpan roundTrip, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var waiting = CallTrace.Of(http)?.Measure(CallWait.Admission);
        var size = responseBytes ?? long.MaxValue;
        var request =
            new ResponseReservation(CallerConnection.Of(http).Number, size, size <= SliceBytes ? SliceBytes + size : StreamingBytes);
        var memory = await streamed.TakeAsync(request, timeout, cancellationToken) ?? throw RefuseRead(ShortageMessage);
        var reservation = new StreamingReservation { Memory = memory };
        var prefetchSlices = streamed.UsedBytes < DeepPrefetchBytesMax ? SlicesAhead(roundTrip) : PrefetchSlicesMin;
        while (reservation.Ahead < prefetchSlices && reservation.Ahead * SliceBytes < size && reservation.Memory.TryExtend(SliceBytes))
        {
            reservation.Ahead++;
        }

        return reservation;
    }

    /// <summary>Reserves memory for a response that a learner returns in one piece, before the request is sent.</summary>
    /// <param name="bytesMax">The size at which the learner truncates the response.</param>
    /// <returns>Null if the response cannot have many keys.</returns>
    /// <exception cref="RpcException">No memory became available.</exception>
    public async ValueTask<ResponsePool.Grant?> ReserveBufferedAsync(
        Operation operation, long bytesMax, StoreGateway store, ServerCallContext context)
    {
        if (!ResponseSizes.MayBeLarge(operation))
        {
            return null;
        }

        // An estimate costs a read, so it is skipped while the worst case fits.
        var http = HttpCallContext.RequestOf(context);
        var connection = CallerConnection.Of(http).Number;
        if (buffered.TryTake(new(connection, bytesMax, BufferedCopies * bytesMax)) is { } grant)
        {
            return grant;
        }

        var estimate = await ResponseSizes.EstimateAsync(
            operation, store, Credentials.Of(http), store.DeadlineOf(context), context.CancellationToken);
        var size = Math.Clamp(estimate ?? bytesMax, SmallResponseBytesMax, bytesMax);
        return await ReserveBufferedAsync(size, store, context);
    }

    /// <summary>The same for a response of at most <paramref name="size"/> bytes.</summary>
    public async Task<ResponsePool.Grant> ReserveBufferedAsync(long size, StoreGateway store, ServerCallContext context)
    {
        var http = HttpCallContext.RequestOf(context);
        var connection = CallerConnection.Of(http).Number;
        using var waiting = CallTrace.Of(http)?.Measure(CallWait.Admission);
        return await buffered.TakeAsync(new(connection, size, BufferedCopies * size), store.DeadlineOf(context), context.CancellationToken)
            ?? throw RequestBudget.Refusal(ShortageMessage);
    }

    /// <summary>Resizes a reservation to the actual result, and marks it as waiting for the caller.</summary>
    /// <returns>Whether it fits into one connection's share.</returns>
    public bool Settle(ResponsePool.Grant grant, OperationResult result) => Settle(grant, ResponseSizes.BytesOf(result));

    /// <summary>The same for a result of <paramref name="size"/> bytes.</summary>
    public bool Settle(ResponsePool.Grant grant, long size)
    {
        grant.Resize(size, BufferedCopies * size);
        grant.SetWaiting(forCaller: true);
        return BufferedCopies * size <= buffered.ConnectionBytesMax;
    }
}

/// <summary>The memory that one response has reserved.</summary>
internal sealed class StreamingReservation : IDisposable
{
    /// <summary>The number of slices that the response may prefetch.</summary>
    public int Ahead { get; set; } = 1;

    /// <summary>A streamed response's allocation from the memory pool.</summary>
    public ResponsePool.Grant? Memory { get; init; }

    public void Dispose() => Memory?.Dispose();
}
