using Grpc.Core;
using Grpc.Health.V1;
using Paxos.Node.Telemetry;
using ServingStatus = Grpc.Health.V1.HealthCheckResponse.Types.ServingStatus;

namespace Paxos.Node.ClientApi;

/// <summary>gRPC's standard health service: reports SERVING while this node passes <c>/readyz</c>.</summary>
internal sealed class HealthService(INodeStatusSource status, TimeProvider timeProvider) : Health.HealthBase
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    private HealthCheckResponse Current =>
        new() { Status = status.ForProbe.Assessment.PassesProbe ? ServingStatus.Serving : ServingStatus.NotServing };

    public override Task<HealthCheckResponse> Check(HealthCheckRequest request, ServerCallContext context) => request.Service.Length == 0
        ? Task.FromResult(Current)
        : throw new RpcException(new Status(
            StatusCode.NotFound, $"The health check supports only the empty service name. The request names \"{request.Service}\"."));

    public override async Task Watch(
        HealthCheckRequest request, IServerStreamWriter<HealthCheckResponse> responseStream, ServerCallContext context)
    {
        var lastSent = ServingStatus.Unknown;
        while (!context.CancellationToken.IsCancellationRequested)
        {
            var response = request.Service.Length == 0 ? Current : new HealthCheckResponse { Status = ServingStatus.ServiceUnknown };
            if (response.Status != lastSent)
            {
                lastSent = response.Status;
                await responseStream.WriteAsync(response);
            }

            await Task.Delay(CheckInterval, timeProvider, context.CancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
