using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.FlowControl.Admission;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.ClientApi.Http;

/// <summary>
/// Serves <c>LeaseKeepAlive</c> without routing and gRPC's handler, because etcd's <c>KeepAliveOnce</c> opens a stream for each renewal.
/// It uses the same service, admission control and metrics. A stream that announces compression goes to gRPC's handler.
/// </summary>
internal sealed class KeepAliveFastPath(
    LeaseService service, StreamAdmission streams, RequestAdmission admission, NodeMeters meters, NodeOptions options) : ServiceBinderBase
{
    private IMethod? keepAliveMethod;

    /// <summary>Middleware before the routing.</summary>
    public RequestDelegate Wrap(RequestDelegate next)
    {
        Lease.BindService(this, service);
        var meter = meters.ForCall(keepAliveMethod!);
        var path = meter.Method.FullName;

        // The fast path skips the authorization middleware, which is safe only if the store itself checks permissions (ByStore).
        if (CallRules.ByMethod[path] != CallRule.ByStore)
        {
            return next;
        }

        return http => http.Request.Path.Value == path && IsPlainGrpc(http) ? AdmitAsync(http, meter) : next(http);
    }

    public override void AddMethod<TRequest, TResponse>(Method<TRequest, TResponse> method, UnaryServerMethod<TRequest, TResponse>? handler)
    {
        // Unary lease calls need no fast path: they are made about once per lease.
    }

    public override void AddMethod<TRequest, TResponse>(
        Method<TRequest, TResponse> method, DuplexStreamingServerMethod<TRequest, TResponse>? handler) => keepAliveMethod = method;

    // A timeout of a day or more is left to gRPC's handler, because FindTimeout caps its result at one day.
    private static bool IsPlainGrpc(HttpContext http) =>
        KvFastPath.IsPlainGrpc(http) && http.Request.Headers.GrpcEncoding.Count == 0 && GrpcHeaders.FindTimeout(http) is not { Days: > 0 };

    // A stream may be idle for long, and may carry any number of renewals.
    private static void RemoveBodyLimits(HttpContext http)
    {
        http.Features.GetRequiredFeature<IHttpMinRequestBodyDataRateFeature>().MinDataRate = null;
        http.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = null;
    }

    private static CancellationTokenSource? StartDeadline(HttpContext http)
    {
        if (GrpcHeaders.FindTimeout(http) is not { } timeout)
        {
            return null;
        }

        var deadline = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted);
        deadline.CancelAfter(timeout);
        return deadline;
    }

    private static StatusCode WriteFinalStatus(HttpContext http, RpcException? failure)
    {
        if (http.RequestAborted.IsCancellationRequested)
        {
            return StatusCode.Cancelled;
        }

        if (failure is not null)
        {
            GrpcHeaders.WriteFailure(http.Response, failure);
            return failure.StatusCode;
        }

        var fields = http.Response.HasStarted
            ? http.Features.GetRequiredFeature<IHttpResponseTrailersFeature>().Trailers
            : http.Response.Headers;
        fields.GrpcStatus = "0";
        return StatusCode.OK;
    }

    private async Task AdmitAsync(HttpContext http, CallMeter meter)
    {
        try
        {
            using var charge = streams.Admit(http, meter.Method);
            using var reservation = await admission.AdmitAsync(http, meter.Method);
            await ServeAsync(http, meter);
        }
        catch (RpcException refusal)
        {
            GrpcHeaders.WriteFailure(http.Response, refusal);
        }
    }

    private async Task ServeAsync(HttpContext http, CallMeter meter)
    {
        RemoveBodyLimits(http);
        http.Response.ContentType = GrpcHeaders.ContentType;
        using var deadline = StartDeadline(http);
        var stream = new KeepAliveStream(http, NodePorts.MessageBytesMax(options));
        var startedAt = meter.Begin();
        var code = StatusCode.Unknown;
        try
        {
            await service.LeaseKeepAlive(stream, stream, new HttpCallContext(http, DateTime.MaxValue) { Cancellation = deadline?.Token });
            code = WriteFinalStatus(http, FindDeadlineError());
        }
        catch (RpcException failure)
        {
            code = WriteFinalStatus(http, FindDeadlineError() ?? failure);
        }
        catch (Exception disconnect) when (disconnect is IOException or OperationCanceledException)
        {
            code = WriteFinalStatus(http, new RpcException(Status.DefaultCancelled));
        }
        finally
        {
            meter.End(startedAt, code);
        }

        RpcException? FindDeadlineError() => deadline is { IsCancellationRequested: true } && !http.RequestAborted.IsCancellationRequested
            ? new RpcException(new Status(StatusCode.DeadlineExceeded, "Deadline Exceeded"))
            : null;
    }
}
