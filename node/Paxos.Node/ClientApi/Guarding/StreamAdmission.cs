using Grpc.AspNetCore.Server;
using Grpc.Core;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Node.Telemetry;
using Paxos.Serving.FlowControl;

namespace Paxos.Node.ClientApi.Guarding;

/// <summary>
/// Limits long-lived client calls (streams, and waits for a lock or an election). Each is charged a fixed amount of the node's memory
/// budget for connections, streams and watches, and is refused if that does not fit. The budget shares the process's memory with the store,
/// so a background task resizes it once a second.
/// </summary>
internal sealed class StreamAdmission(CallerLimits limits, INodeStatusSource status, TimeProvider timeProvider) : BackgroundService
{
    /// <summary>Middleware for gRPC, after the routing.</summary>
    public Task InvokeAsync(HttpContext http, RequestDelegate next) =>
        http.GetEndpoint()?.Metadata.GetMetadata<GrpcMethodMetadata>()?.Method is { } method && IsLongLived(method)
            ? ServeAsync(http, method, next)
            : next(http);

    /// <returns>To be disposed when the call ends; null for a short call.</returns>
    /// <exception cref="RpcException">The call is refused, with the status after which etcd's clients try another node.</exception>
    public IDisposable? Admit(HttpContext http, IMethod method)
    {
        if (!IsLongLived(method))
        {
            return null;
        }

        var account = http.Features.Get<CallerAccount>();
        return limits.Charge(account, CallerLimits.StreamBytes, method.Type == MethodType.Unary ? "waiting calls" : "streams") is { } reason
            ? throw new RpcException(new Status(StatusCode.Unavailable, reason))
            : new Charge(limits, account);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1), timeProvider);
        await using var stop = stoppingToken.Register(timer.Dispose);
        do
        {
            var learner = status.Current.Learner;

            // Resizes the budget by the store's memory use: its total size minus the values that are only on disk.
            limits.FollowStore((learner?.StoreBytes ?? 0) - (learner?.Values is { } values ? values.Bytes - values.CachedBytes : 0));
        }
        while (await timer.WaitForNextTickAsync(CancellationToken.None));
    }

    private static bool IsLongLived(IMethod method) =>
        method.Type == MethodType.DuplexStreaming || method.Name is "Lock" or "Campaign" or "Observe" or "Watch";

    private async Task ServeAsync(HttpContext http, IMethod method, RequestDelegate next)
    {
        IDisposable? charge;
        try
        {
            charge = Admit(http, method);
        }
        catch (RpcException refusal)
        {
            GrpcHeaders.WriteFailure(http.Response, refusal);
            return;
        }

        using (charge)
        {
            await next(http);
        }
    }

    private sealed class Charge(CallerLimits limits, CallerAccount? account) : IDisposable
    {
        public void Dispose() => limits.Release(account, CallerLimits.StreamBytes);
    }
}
