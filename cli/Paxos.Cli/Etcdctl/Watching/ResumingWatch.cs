using System.Diagnostics;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Api.Network;
using Paxos.Cli.Commands;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Watching;

/// <summary>A watch that continues after a failure from where it stopped, at the same or another endpoint.</summary>
/// <param name="request">The watch to create. Its start revision is advanced as responses arrive.</param>
internal sealed class ResumingWatch(WatchCreateRequest request)
{
    private static readonly TimeSpan FailureCountResetTime = TimeSpan.FromSeconds(5);

    // A partitioned node sees no changes. With this header, which etcdctl sends too, it cancels the watch instead of stalling.
    private static readonly Metadata RequireLeader = new() { { "hasleader", "true" } };

    private readonly TaskCompletionSource firstResponse = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile IClientStreamWriter<WatchRequest>? requestStream;

    /// <summary>Completes with the first response.</summary>
    public Task Begun => firstResponse.Task;

    public static string CancelReason(WatchResponse response) =>
        response.CompactRevision == 0 ? response.CancelReason : "etcdserver: mvcc: required revision has been compacted";

    /// <param name="handle">Gets each response, and returns whether the watch continues.</param>
    /// <returns>The last response: the one for which the handler returned false, or with which the server cancelled the watch.</returns>
    /// <exception cref="CommandFailure">The watch was refused, or never began.</exception>
    public async Task<WatchResponse> FollowAsync(
        CommandContext context, Func<WatchResponse, Task<bool>> handle, CancellationToken cancellationToken)
    {
        var failures = 0;
        while (true)
        {
            var clock = Stopwatch.StartNew();
            try
            {
                return await context.RunAsync(
                    Effect.None, (channel, _) => ReadAsync(channel, handle, cancellationToken), cancellationToken);
            }
            catch (CommandFailure failure) when (Begun.IsCompleted && failure.ExitCode == PaxosctlExitCode.Unreachable)
            {
                // Warn only at the second failure in a row, because a single failover is normal.
                failures = clock.Elapsed > FailureCountResetTime ? 1 : failures + 1;
                if (failures == 2)
                {
                    context.WriteWarning($"{failure.Message} Still trying.");
                }

                await Task.Delay(CommandContext.PauseAfterFailure, cancellationToken);
            }
        }
    }

    /// <summary>Asks for a progress notification; false while the watch has no connection.</summary>
    public async Task<bool> RequestProgressAsync(CancellationToken cancellationToken) =>
        requestStream is { } stream
        && await stream.TryWriteAsync(new WatchRequest { ProgressRequest = new() }).WaitAsync(cancellationToken);

    private async Task<WatchResponse> ReadAsync(
        EndpointChannel channel, Func<WatchResponse, Task<bool>> handle, CancellationToken cancellationToken)
    {
        using var call = channel.Etcd.Watches.Watch(RequireLeader, cancellationToken: cancellationToken);
        await call.RequestStream.TryWriteAsync(new WatchRequest { CreateRequest = request });
        requestStream = call.RequestStream;
        while (await call.ResponseStream.MoveNext(cancellationToken))
        {
            var response = call.ResponseStream.Current;
            if (response.Canceled && LoginHandler.IsStaleToken(response.CancelReason)
                && channel.Endpoint.Settings.Credentials is { CanLogIn: true })
            {
                throw new RpcException(new Status(StatusCode.Unauthenticated, response.CancelReason));
            }

            firstResponse.TrySetResult();
            if (!await handle(response) || response.Canceled)
            {
                return response;
            }

            // Only periodic notifications count as progress: etcd 3.4 may send a requested one (id -1) ahead of events.
            var isUpToDate = request.StartRevision == 0 || response is { Created: false, WatchId: >= 0 };
            if (response.Events.Count > 0)
            {
                request.StartRevision = response.Events[^1].Kv.ModRevision + 1;
            }
            else if (isUpToDate)
            {
                request.StartRevision = Math.Max(request.StartRevision, response.Header.Revision + 1);
            }
        }

        throw new RpcException(new Status(StatusCode.Unavailable, "the watch ended"));
    }
}
