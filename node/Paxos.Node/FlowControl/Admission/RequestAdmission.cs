using System.IO.Pipelines;
using Grpc.AspNetCore.Server;
using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Metering;
using Paxos.Protocol.FlowControl;

namespace Paxos.Node.FlowControl.Admission;

/// <summary>
/// Takes the room of every call on a client port from the <see cref="RequestBudget"/>, and then lets its request arrive. Nothing is
/// consumed: the handler finds the whole request in the web server's pipe, and has all errors of the protocol.
/// </summary>
internal sealed class RequestAdmission(RequestBudget budget, SlowCallLog slowCalls, NodeOptions options, TimeProvider timeProvider)
{
    // What a large request must send before it may wait. Less than half a window, because looking at more would open the window.
    private const int BytesBeforeQueueing = NodePorts.CallWindowBytes / 4;

    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(5);

    private readonly int messageBytesMax = NodePorts.MessageBytesMax(options);

    private CancellationToken tick = new(canceled: true);

    /// <summary>Middleware for gRPC, after the routing. The peer port has bounds of its own.</summary>
    public Task InvokeAsync(HttpContext http, RequestDelegate next) =>
        http.GetEndpoint()?.Metadata.GetMetadata<GrpcMethodMetadata>()?.Method is not { } method
        || http.Features.Get<NodeListener>()?.Serves(PortServices.Grpc) == false
        || http.Features.Get<CallReservation>() is not null
            ? next(http)
            : ServeAsync(http, method, next);

    /// <summary>Returns when the request has arrived, or at once for a stream of requests. Dispose the room when the call ends.</summary>
    /// <param name="jsonBytesMax">The longest body of the JSON gateway; null for gRPC.</param>
    /// <exception cref="RpcException">The call is refused.</exception>
    public async ValueTask<CallReservation> AdmitAsync(HttpContext http, IMethod method, int? jsonBytesMax = null)
    {
        var room = new CallReservation(budget, CallerConnection.Of(http), ClassOf(method));
        if (method.Type is MethodType.DuplexStreaming or MethodType.ClientStreaming)
        {
            var isOpenEnded = method.Name is "Watch" or "LeaseKeepAlive";
            http.Features.Set<IRequestBodyPipeFeature>(new CountedBody(http, isOpenEnded, room, budget, timeProvider));
            return room;
        }

        try
        {
            budget.Enter(room);
            if (!TryTakeWhole(http.Request.BodyReader, room, isJson: jsonBytesMax is not null))
            {
                using var receiving = CallTrace.Of(http)?.Measure(CallWait.Receive);
                var body = new ArrivingBody(http.Request.BodyReader);
                if (jsonBytesMax is not null || !await body.TryReceiveSmallAsync(room, budget, NextTick()))
                {
                    await ReceiveAsync(http, room, body, jsonBytesMax);
                }
            }

            // These wait for others for as long as it takes, and must not keep out the call that they wait for.
            if (method.Name is "Lock" or "Campaign" or "Observe" or "Watch")
            {
                var bytes = room.SmallBytes + room.LargeBytes;
                budget.Leave(room);
                budget.Resize(room, bytes > RequestMemory.OwnBytes ? bytes : 0);
            }

            return room;
        }
        catch (Exception broken) when (broken is (IOException and not BadHttpRequestException) or OperationCanceledException)
        {
            room.Dispose();
            throw new RpcException(new Status(StatusCode.Cancelled, $"The request did not arrive: {broken.Message} Nothing was stored."));
        }
        catch
        {
            room.Dispose();
            throw;
        }
    }

    private static RequestClass ClassOf(IMethod method) => method.Name switch
    {
        "LeaseRevoke" or "Check" or "Status" => RequestClass.Liveness,
        "DeleteRange" or "Compact" or "Alarm" => RequestClass.Cleanup,
        _ => RequestClass.Bulk,
    };

    // One timer serves all requests that begin within its time. Threads that race here make one more.
    private CancellationToken NextTick() =>
        tick.IsCancellationRequested ? tick = new CancellationTokenSource(ReceiveDeadline.CheckInterval, timeProvider).Token : tick;

    // Most requests come in one packet with their headers.
    private bool TryTakeWhole(PipeReader body, CallReservation room, bool isJson)
    {
        if (!body.TryRead(out var read))
        {
            return false;
        }

        var length = read.Buffer.Length;
        var isWhole = read.IsCompleted && length <= NodePorts.CallWindowBytes && (isJson || read.Buffer.FirstSpan is [0, ..]);
        body.AdvanceTo(read.Buffer.Start);
        if (isWhole)
        {
            budget.Resize(room, length);
        }

        return isWhole;
    }

    private async Task ServeAsync(HttpContext http, IMethod method, RequestDelegate next)
    {
        using var traced = slowCalls.Begin(http, method);
        CallReservation room;
        try
        {
            room = await AdmitAsync(http, method);
        }
        catch (RpcException refusal)
        {
            GrpcHeaders.WriteFailure(http.Response, refusal);
            return;
        }

        using (room)
        {
            await next(http);
        }
    }

    private async Task ReceiveAsync(HttpContext http, CallReservation room, ArrivingBody body, int? jsonBytesMax)
    {
        var bytes = jsonBytesMax is { } most
            ? Math.Min(most, http.Request.ContentLength ?? (await FillAsync(BytesBeforeQueueing) ? body.Length : most))
            : await ReadPrefixAsync();
        if (bytes <= NodePorts.CallWindowBytes)
        {
            budget.Resize(room, bytes);
        }
        else if (!budget.TryTakeLarge(room, bytes))
        {
            await FillAsync(BytesBeforeQueueing);
            var timeout = GrpcHeaders.FindTimeout(http) * 0.75 is { } given && given < WaitMax ? given : WaitMax;
            using var waiting = CallTrace.Of(http)?.Measure(CallWait.Admission);
            await budget.WaitAsync(room, bytes, timeout, http.RequestAborted);
        }

        await FillAsync(bytes + 1);

        Task<bool> FillAsync(long length) => body.FillAsync(length, new ReceiveDeadline(room, budget, timeProvider));

        // The handler refuses a message that is too long by its prefix. A compressed one may grow to the limit.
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
