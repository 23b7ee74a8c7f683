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

/// <summary>The memory of the large responses that are on their way through this node. May be used from any thread.</summary>
internal sealed class ResponseBudget(MemoryShares shares, TimeProvider timeProvider)
{
    /// <summary>
    /// The size of a slice. It stays below the 85,000 bytes from which the garbage collector frees an array only together with the store's.
    /// </summary>
    public const int SliceBytes = 80 << 10;

    /// <summary>The keys and values of an answer that is sent at once. It costs about what the web server keeps for any call.</summary>
    public const int SmallBytesMax = 32 << 10;

    /// <summary>Slices that an answer requests ahead while memory is plentiful, which hides the way to a learner and back.</summary>
    public const int AheadMax = 6;

    // One slice is being written, the web server has its copy, and one is requested.
    private const int FlowBytes = 3 * SliceBytes;

    // Of an answer that does not flow: the learner's bytes, their decoded form, and the bytes that are sent.
    private const int Copies = 3;

    private readonly ResponsePool streamed = new(shares.AnswerBytes / 2, timeProvider);
    private readonly ResponsePool buffered = new(shares.AnswerBytes / 2, timeProvider);

    /// <summary>What learners of earlier versions have answered; they have no views, so their answers are gathered here.</summary>
    public ByteBudget Gathered { get; } = new(Math.Min(shares.Limit.HeapBytes / 4, 512L << 20));

    public bool IsShort => streamed.IsShort;

    /// <summary>The bytes that answers hold now.</summary>
    public long UsedBytes => streamed.UsedBytes + Gathered.Used + buffered.UsedBytes;

    private string Shortage =>
        $"large responses hold this node's {shares.AnswerBytes >> 20} MiB for them, or this connection's part of it; "
        + "read responses as they come, ask for fewer at once, or raise its memory (--memory-mebibytes)";

    /// <summary>
    /// Ends a read so that clients repeat it. Go's client would take etcd's exact text for RESOURCE_EXHAUSTED, whatever the code is.
    /// </summary>
    public static RpcException RefuseRead(string reason) => new(
        new Status(StatusCode.Unavailable, $"{RequestBudget.TooManyRequests.Detail}: {reason}"),
        new Metadata { { GrpcHeaders.ServiceTrailer, reason } });

    /// <summary>Waits for the memory of a streamed response.</summary>
    /// <param name="responseBytes">Null if it is not known.</param>
    /// <exception cref="RpcException">There is none.</exception>
    public async Task<StreamingReservation> ReserveStreamedAsync(
        HttpContext http, long? responseBytes, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var waiting = CallTrace.Of(http)?.Measure(CallWait.Admission);
        var size = responseBytes ?? long.MaxValue;
        var wanted = new ResponseReservation(CallerConnection.Of(http).Number, size, size <= SliceBytes ? SliceBytes + size : FlowBytes);
        var memory = await streamed.TakeAsync(wanted, timeout, cancellationToken) ?? throw RefuseRead(Shortage);
        var held = new StreamingReservation { Memory = memory };
        while (held.Ahead < AheadMax && held.Ahead * SliceBytes < size && held.Memory.TryExtend(SliceBytes))
        {
            held.Ahead++;
        }

        return held;
    }

    /// <summary>Waits for the memory of a response that a learner gives in one piece, before its request is sent.</summary>
    /// <param name="bytesMax">Where the learner cuts the response.</param>
    /// <returns>Null if the response cannot have many keys.</returns>
    /// <exception cref="RpcException">There is none.</exception>
    public async ValueTask<ResponsePool.Grant?> ReserveBufferedAsync(
        Operation operation, long bytesMax, StoreGateway store, ServerCallContext context)
    {
        if (!ResponseSizes.MayBeLarge(operation))
        {
            return null;
        }

        // An estimate costs a read, which a lone call is spared.
        var http = HttpCallContext.RequestOf(context);
        var connection = CallerConnection.Of(http).Number;
        if (buffered.TryTake(new(connection, bytesMax, Copies * bytesMax)) is { } grant)
        {
            return grant;
        }

        var estimate = await ResponseSizes.EstimateAsync(
            operation, store, Credentials.Of(http), store.DeadlineOf(context), context.CancellationToken);
        var size = Math.Clamp(estimate ?? bytesMax, SmallBytesMax, bytesMax);
        using var waiting = CallTrace.Of(http)?.Measure(CallWait.Admission);
        return await buffered.TakeAsync(new(connection, size, Copies * size), store.DeadlineOf(context), context.CancellationToken)
            ?? throw RequestBudget.Refusal(Shortage);
    }

    /// <summary>Gives a reservation the size of its result, which waits for the caller from now on.</summary>
    /// <returns>Whether that is within the part of one connection.</returns>
    public bool Settle(ResponsePool.Grant grant, OperationResult result)
    {
        var size = ResponseSizes.BytesOf(result);
        grant.Resize(size, Copies * size);
        grant.SetWaiting(forCaller: true);
        return Copies * size <= buffered.ConnectionBytesMax;
    }
}

/// <summary>The bytes that one answer has taken.</summary>
internal sealed class StreamingReservation : IDisposable
{
    private readonly List<(ByteBudget Budget, long Bytes)> taken = [];

    /// <summary>The slices that the answer may request ahead.</summary>
    public int Ahead { get; set; } = 1;

    /// <summary>Of a streamed response.</summary>
    public ResponsePool.Grant? Memory { get; init; }

    public void Add(ByteBudget budget, long bytes) => taken.Add((budget, bytes));

    public void Dispose()
    {
        taken.ForEach(part => part.Budget.Release(part.Bytes));
        taken.Clear();
        Memory?.Dispose();
    }
}
