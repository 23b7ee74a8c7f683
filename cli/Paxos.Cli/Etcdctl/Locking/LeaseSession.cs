using System.Diagnostics;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Locking;

/// <summary>A lease that is renewed in the background, and revoked on disposal.</summary>
internal sealed class LeaseSession : IAsyncDisposable
{
    // .NET timers are limited to 49 days, so the TTL used for scheduling is capped at one day.
    private const long TimerSecondsMax = 86_400;

    private readonly CommandContext context;
    private readonly CancellationTokenSource ended = new();
    private readonly List<Task> monitorTasks = [];

    private LeaseSession(CommandContext context, long id)
    {
        this.context = context;
        Id = id;
    }

    public long Id { get; }

    /// <summary>Cancelled when the lease has expired, or may have because no renewal succeeded within its TTL.</summary>
    public CancellationToken Ended => ended.Token;

    /// <exception cref="CommandFailure">No lease was granted.</exception>
    public static async Task<LeaseSession> OpenAsync(CommandContext context, long seconds, CancellationToken cancellationToken)
    {
        var request = new LeaseGrantRequest { TTL = seconds };
        var sentAt = 0L;
        var lease = await context.CallAsync(
            Effect.Changes,
            (channel, options) =>
            {
                sentAt = Stopwatch.GetTimestamp();
                return channel.Etcd.Leases.LeaseGrantAsync(request, options);
            },
            cancellationToken);
        var session = new LeaseSession(context, lease.ID);
        session.EndWith(session.RenewAsync(TimeSpan.FromSeconds(Math.Min(lease.TTL, TimerSecondsMax)), sentAt));
        return session;
    }

    /// <summary>Ends the session when the task completes. The task must itself stop when <see cref="Ended"/> is cancelled.</summary>
    public void EndWith(Task monitorTask) => monitorTasks.Add(EndAfterAsync(monitorTask));

    public async ValueTask DisposeAsync()
    {
        var isLost = ended.IsCancellationRequested;
        await ended.CancelAsync();
        await Task.WhenAll(monitorTasks);
        ended.Dispose();
        if (isLost)
        {
            // Skip the revocation: scripts detect the lost lease by this process's exit, which an unresponsive cluster must not delay.
            return;
        }

        try
        {
            await context.QueryAsync(RevokeAsync, CancellationToken.None);
        }
        catch (CommandFailure failure)
        {
            context.WriteWarning($"{failure.Message} Lease {LeaseId.Format(Id)} is not revoked; its key stays until it expires.");
        }
    }

    private async Task EndAfterAsync(Task monitorTask)
    {
        try
        {
            await monitorTask;
        }
        catch (OperationCanceledException) when (Ended.IsCancellationRequested)
        {
        }
        catch (CommandFailure failure)
        {
            context.WriteWarning(failure.Message);
        }
        finally
        {
            await ended.CancelAsync();
        }
    }

    // The TTL is counted from when the request was sent, so the session ends here no later than the lease expires in the cluster.
    private async Task RenewAsync(TimeSpan timeToLive, long sentAt)
    {
        var interval = timeToLive / LeaseKeepAlive.RenewalsPerTimeToLive;

        // The timeout is short enough to try every endpoint before the lease expires.
        using var renewalContext = context.Fork(timeToLive - interval < context.Timeout ? timeToLive - interval : context.Timeout);
        do
        {
            ended.CancelAfter(Remaining(timeToLive));
            await Task.Delay(Remaining(interval), Ended);
        }
        while ((await renewalContext.RetryAsync(SendAsync, Ended)).TTL > 0);

        TimeSpan Remaining(TimeSpan time) => TimeSpan.FromTicks(Math.Max(0, (time - Stopwatch.GetElapsedTime(sentAt)).Ticks));

        Task<LeaseKeepAliveResponse> SendAsync()
        {
            sentAt = Stopwatch.GetTimestamp();
            return LeaseKeepAlive.RenewAsync(renewalContext, Id, Ended);
        }
    }

    // A second revocation changes nothing, so it may go to several endpoints.
    private async Task<LeaseRevokeResponse?> RevokeAsync(EndpointChannel channel, CallOptions options)
    {
        try
        {
            return await channel.Etcd.Leases.LeaseRevokeAsync(new LeaseRevokeRequest { ID = Id }, options);
        }
        catch (RpcException exception) when (exception.StatusCode == StatusCode.NotFound)
        {
            return null;
        }
    }
}
