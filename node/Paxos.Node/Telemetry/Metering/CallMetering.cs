using Grpc.AspNetCore.Server;
using Grpc.Core;

namespace Paxos.Node.Telemetry.Metering;

/// <summary>Counts a gRPC service's calls at its endpoints. An interceptor would miss those whose request cannot be read.</summary>
internal sealed class CallMetering(NodeMeters meters)
{
    public void Wrap(EndpointBuilder endpoint)
    {
        if (endpoint.Metadata.OfType<GrpcMethodMetadata>().FirstOrDefault() is { } grpc && endpoint.RequestDelegate is { } handle)
        {
            var meter = meters.ForCall(grpc.Method);
            endpoint.RequestDelegate = http => HandleAsync(http, handle, meter);
        }
    }

    private static async Task HandleAsync(HttpContext http, RequestDelegate handle, CallMeter meter)
    {
        var startedAt = meter.Begin();
        try
        {
            await handle(http);
        }
        finally
        {
            meter.End(startedAt, CodeOf(http, meter.Method.Type));
        }
    }

    // Most streams end because the client disconnects. That counts as Cancelled, not as a failure, or etcd's alerts would fire.
    private static StatusCode CodeOf(HttpContext http, MethodType type) =>
        http.Features.Get<IServerCallContextFeature>()?.ServerCallContext.Status switch
        {
            null => StatusCode.Internal,
            { StatusCode: StatusCode.OK } when type == MethodType.Unary => StatusCode.OK,
            { StatusCode: StatusCode.DeadlineExceeded } => StatusCode.DeadlineExceeded,
            { DebugException: IOException or OperationCanceledException } => StatusCode.Cancelled,
            { } status => http.RequestAborted.IsCancellationRequested ? StatusCode.Cancelled : status.StatusCode,
        };
}
