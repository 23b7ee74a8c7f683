using System.IO.Pipelines;
using Grpc.AspNetCore.Server;
using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Metering;
using Paxos.Serving.FlowControl;

namespace Paxos.Node.FlowControl.Admission;

/// <summary>
/// Admission control for the client ports: reserves each call's memory in the <see cref="RequestBudget"/>, and then waits for its request
/// to arrive. It consumes nothing, so the handler finds the complete request in the web server's pipe, and reports any protocol errors.
/// </summary>
/// <remarks>
/// A small request fits into one HTTP/2 stream window, so the client can send all of it unasked: it gets its memory at once or is refused.
/// A large request can queue for memory, because HTTP/2 flow control stops the client while the body is not read. A stream of requests is
/// charged message by message.
/// </remarks>
internal sealed class RequestAdmission(RequestBudget budget, SlowCallLog slowCalls, NodeOptions options, TimeProvider timeProvider)
{
    // Bytes that a large request must send before it may queue. Under half an HTTP/2 window, because reading more would reopen the
    // window.
    private const int BytesBeforeQueueing = NodePorts.CallWindowBytes / 4;

    private static readonly TimeSpan QueueTimeMax = TimeSpan.FromSeconds(5);

    private readonly int messageBytesMax = NodePorts.MessageBytesMax(options);

    private CancellationToken timer = new(canceled: true);

    /// <summary>Middleware for gRPC, after the routing. The peer port has bounds of its own.</summary>
    public Task InvokeAsync(HttpContext http, RequestDelegate next) =>
        http.GetEndpoint()?.Metadata.GetMetadata<GrpcMethodMetadata>()?.Method is not { } method
        || http.Features.Get<NodeListener>()?.Serves(PortServices.Grpc) == false
        || http.Features.Get<CallReservation>() is not null
            ? next(http)
            : ServeAsync(http, method, next);

    /// <summary>
    /// Returns when the request has arrived, or at once for a stream of requests. Dispose the reservation when the call ends.
    /// </summary>
    /// <param name="jsonBytesMax">The longest body of the JSON gateway; null for gRPC.</param>
    /// <exception cref="RpcException">The call is refused.</exception>
    public async ValueTask<CallReservation> AdmitAsync(HttpContext http, IMethod method, int? jsonBytesMax = null)
    {
        var reservation = new CallReservation(budget, CallerConnection.Of(http), ClassOf(method));
        if (method.Type is MethodType.DuplexStreaming or MethodType.ClientStreaming)
        {
            var isOpenEnded = method.Name is "Watch" or "LeaseKeepAlive";
            http.Features.Set<IRequestBodyPipeFeature>(new CountedBody(http, isOpenEnded, reservation, budget, timeProvider));
            return reservation;
        }

        try
        {
            budget.Enter(reservation);
            if (!TryAdmitComplete(http.Request.BodyReader, reservation, isJson: jsonBytesMax is not null))
            {
                using var receiving = CallTrace.Of(http)?.Measure(CallWait.Receive);
                var body = new ArrivingBody(http.Request.BodyReader);
                if (jsonBytesMax is not null || !await body.TryReceiveSmallAsync(reservation, budget, GetSharedTimer()))
                {
                    await ReceiveAsync(http, reservation, body, jsonBytesMax);
                }
            }

            // These calls can block indefinitely, and must not hold capacity that the call they wait for needs.
            if (method.Name is "Lock" or "Campaign" or "Observe" or "Watch")
            {
                // Stop counting the call. Keep its memory reserved only if it exceeds the size that is always admitted.
                var bytes = reservation.SmallBytes + reservation.LargeBytes;
                budget.Leave(reservation);
                budget.Resize(reservation, bytes > RequestMemory.AlwaysAdmittedBytes ? bytes : 0);
            }

            return reservation;
        }
        catch (Exception broken) when (broken is (IOException and not BadHttpRequestException) or OperationCanceledException)
        {
            reservation.Dispose();
            throw new RpcException(new Status(
                StatusCode.Cancelled, $"The call ended before its whole request had arrived: {broken.Message} Nothing was stored."));
        }
        catch
        {
            reservation.Dispose();
            throw;
        }
    }

    private static RequestClass ClassOf(IMethod method) => method.Name switch
    {
        "LeaseRevoke" or "Check" or "Status" => RequestClass.Liveness,
        "DeleteRange" or "Compact" or "Alarm" => RequestClass.Cleanup,
        _ => RequestClass.Bulk,
    };

    // One timer is shared by all requests that start in its interval. A race only creates an extra timer.
    private CancellationToken GetSharedTimer() =>
        timer.IsCancellationRequested ? timer = new CancellationTokenSource(ReceiveDeadline.CheckInterval, timeProvider).Token : timer;

    // Most requests come in one packet with their headers.
    private bool TryAdmitComplete(PipeReader body, CallReservation reservation, bool isJson)
    {
        if (!body.TryRead(out var read))
        {
            return false;
        }

        var length = read.Buffer.Length;
        var isComplete = read.IsCompleted && length <= NodePorts.CallWindowBytes && (isJson || read.Buffer.FirstSpan is [0, ..]);
        body.AdvanceTo(read.Buffer.Start);
        if (isComplete)
        {
            budget.Resize(reservation, length);
        }

        return isComplete;
    }

    private async Task ServeAsync(HttpContext http, IMethod method, RequestDelegate next)
    {
        using var traced = slowCalls.Begin(http, method);
        CallReservation reservation;
        try
        {
            reservation = await AdmitAsync(http, method);
        }
        catch (RpcException refusal)
        {
            GrpcHeaders.WriteFailure(http.Response, refusal);
            return;
        }

        using (reservation)
        {
            await next(http);
        }
    }

    private async Task ReceiveAsync(HttpContext http, CallReservation reservation, ArrivingBody body, int? jsonBytesMax)
    {
        var bytes = jsonBytesMax is { } bodyLimit
            ? Math.Min(bodyLimit, http.Request.ContentLength ?? (await FillAsync(BytesBeforeQueueing) ? body.Length : bodyLimit))
            : await ReadPrefixAsync();
        if (bytes <= NodePorts.CallWindowBytes)
        {
            budget.Resize(reservation, bytes);
        }
        else if (!budget.TryTakeLarge(reservation, bytes))
        {
            await FillAsync(BytesBeforeQueueing);
            var timeout = GrpcHeaders.FindTimeout(http) * 0.75 is { } limit && limit < QueueTimeMax ? limit : QueueTimeMax;
            using var waiting = CallTrace.Of(http)?.Measure(CallWait.Admission);
            await budget.WaitAsync(reservation, bytes, timeout, http.RequestAborted);
        }

        // Asking for one byte more than the request waits for the end of the body.
        await FillAsync(bytes + 1);

        Task<bool> FillAsync(long length) => body.FillAsync(length, new ReceiveDeadline(reservation, budget, timeProvider));

        // Returns the bytes to reserve: 0 for an oversized message, which the handler rejects; the limit for a compressed message.
        async Task<long> ReadPrefixAsync()
        {
            if (body.Prefix is null)
            {
                await FillAsync(ArrivingBody.PrefixBytes);
            }

            if (body.Prefix is not var (isCompressed, length) || length > messageBytesMax)
            {
                return 0;
            }

            if (isCompressed)
            {
                return messageBytesMax;
            }

            return Math.Min(ArrivingBody.PrefixBytes + length, messageBytesMax);
        }
    }
}
