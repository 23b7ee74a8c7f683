using Grpc.Core;
using Paxos.Node.FlowControl;
using Paxos.Node.FlowControl.Admission;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Node.Settings.Memory;
using Paxos.Node.Telemetry.Metering;
using Paxos.Serving.FlowControl;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>The memory budget for large responses in flight through this node. Thread-safe.</summary>
/// <remarks>
/// A call reserves memory before it fetches a large response from a learner (a replica of the store), and waits if there is none, so slow
/// callers cannot exhaust the heap. Half of the budget is for streamed responses, which hold only a few chunks at a time. The other half is
/// for buffered responses, such as pages of the node's own API, which arrive in one piece.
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

    // A range with a limit up to this is probably small. Locks and elections have a limit of 1.
    private const int SmallRangeKeysMax = 8;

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

    /// <summary>Whether the form of an operation allows many keys in its response.</summary>
    public static bool MayBeLarge(Operation operation) => operation switch
    {
        DeleteRangeOperation delete => delete.ReturnsPrevious && !delete.RangeEnd.IsEmpty,
        RangeOperation range => !range.RangeEnd.IsEmpty && !range.HasCountOnly && range.Limit is <= 0 or > SmallRangeKeysMax,
        TransactionOperation transaction => transaction.Then.Any(MayBeLarge) || transaction.Else.Any(MayBeLarge),
        _ => false,
    };

    /// <summary>A read that returns a small result directly, and opens a view for a large one.</summary>
    public static BoundedReadOperation Bound(Operation read) => new(read, SmallResponseBytesMax, SliceBytes);

    /// <summary>The size of a view's entries; null until the learner has computed it.</summary>
    public static long? BytesOf(ViewResult? view) => view is { Sizes.Count: > 0 } ? view.Sizes.Sum(size => size.Bytes) : null;

    /// <summary>Resizes the reservation of a buffered response to its real size, and marks it as waiting for the caller.</summary>
    public static void Settle(ResponsePool.Grant grant, long bytes)
    {
        grant.Resize(bytes, BufferedCopies * bytes);
        grant.SetWaiting(forCaller: true);
    }

    /// <summary>
    /// Holds a write back while a response of any size would have to wait. Until then it can be refused, and nothing is stored.
    /// </summary>
    /// <exception cref="RpcException">No memory became available.</exception>
    public async Task AwaitStreamingAsync(ServerCallContext context, TimeSpan timeout)
    {
        var http = HttpCallContext.RequestOf(context);
        using var waiting = CallTrace.Of(http)?.Measure(CallWait.Admission);
        var request = new ResponseReservation(CallerConnection.Of(http).Number, long.MaxValue, StreamingBytes);
        using var memory = await streamed.TakeAsync(request, new Patience(timeout), context.CancellationToken)
            ?? throw RequestBudget.Refusal(ShortageMessage);
    }

    /// <summary>Waits for the memory of a streamed response.</summary>
    /// <param name="responseBytes">Null if it is not known.</param>
    /// <exception cref="RpcException">No memory became available.</exception>
    public async Task<StreamingReservation> ReserveStreamedAsync(
        HttpContext http, long? responseBytes, TimeSpan roundTrip, Patience patience, CancellationToken cancellationToken)
    {
        using var waiting = CallTrace.Of(http)?.Measure(CallWait.Admission);
        var size = responseBytes ?? long.MaxValue;
        var request =
            new ResponseReservation(CallerConnection.Of(http).Number, size, size <= SliceBytes ? SliceBytes + size : StreamingBytes);
        var memory = await streamed.TakeAsync(request, patience, cancellationToken) ?? throw RefuseRead(ShortageMessage);
        var reservation = new StreamingReservation { Memory = memory };
        var prefetchSlices = streamed.UsedBytes < DeepPrefetchBytesMax ? SlicesAhead(roundTrip) : PrefetchSlicesMin;
        while (reservation.Ahead < prefetchSlices && reservation.Ahead * SliceBytes < size && reservation.Memory.TryExtend(SliceBytes))
        {
            reservation.Ahead++;
        }

        return reservation;
    }

    /// <summary>Reserves memory for a response that a learner returns in one piece; null if it is not free now.</summary>
    public ResponsePool.Grant? TryReserveBuffered(ServerCallContext context, long bytes) => buffered.TryTake(Buffered(context, bytes));

    /// <summary>Waits for the memory of a response that a learner returns in one piece.</summary>
    /// <exception cref="RpcException">No memory became available.</exception>
    public async Task<ResponsePool.Grant> ReserveBufferedAsync(ServerCallContext context, long bytes, TimeSpan timeout)
    {
        using var waiting = CallTrace.Of(HttpCallContext.RequestOf(context))?.Measure(CallWait.Admission);
        return await buffered.TakeAsync(Buffered(context, bytes), new Patience(timeout), context.CancellationToken)
            ?? throw RequestBudget.Refusal(ShortageMessage);
    }

    private static ResponseReservation Buffered(ServerCallContext context, long bytes) =>
        new(CallerConnection.Of(HttpCallContext.RequestOf(context)).Number, bytes, BufferedCopies * bytes);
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
