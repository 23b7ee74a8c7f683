using Grpc.Core;

namespace Paxos.Node.ClientApi.Etcd;

/// <summary>
/// Refuses and ends the calls of clients that require a leader (metadata <c>hasleader</c>) while there is none. A usual election is too
/// short to count: requests wait for its end. It also ends all long calls when the node stops. May be used from any thread.
/// </summary>
internal sealed class LeaderRequirement(TimeSpan timeout, TimeProvider timeProvider) : IDisposable
{
    private readonly Lock gate = new();
    private readonly CancellationTokenSource stopping = new();
    private CancellationTokenSource lost = new();
    private bool isLeaderKnown = true;
    private long lastLeaderAt = timeProvider.GetTimestamp();

    /// <summary>How long the client role has known no leader.</summary>
    public TimeSpan WithoutLeader
    {
        get
        {
            lock (gate)
            {
                return isLeaderKnown ? TimeSpan.Zero : timeProvider.GetElapsedTime(lastLeaderAt);
            }
        }
    }

    private CancellationToken Lost
    {
        get
        {
            lock (gate)
            {
                return lost.Token;
            }
        }
    }

    /// <summary>Records whether the client role knows a leader; called several times a second.</summary>
    public void Observe(bool hasLeader)
    {
        lock (gate)
        {
            isLeaderKnown = hasLeader;
            if (!hasLeader)
            {
                if (!lost.IsCancellationRequested && timeProvider.GetElapsedTime(lastLeaderAt) >= timeout)
                {
                    // Asynchronously, because this thread runs the roles and callbacks would delay them.
                    _ = lost.CancelAsync();
                }

                return;
            }

            lastLeaderAt = timeProvider.GetTimestamp();
            if (lost.IsCancellationRequested)
            {
                lost = new CancellationTokenSource();
            }
        }
    }

    /// <summary>Refuses a call that requires a leader while there is none.</summary>
    public void Check(ServerCallContext context)
    {
        if (RequiresLeader(context) && Lost.IsCancellationRequested)
        {
            throw new RpcException(EtcdStatus.NoLeader);
        }
    }

    /// <summary>Runs a stream until it ends by itself, its caller has gone, or the leader that it requires has.</summary>
    /// <param name="endsWithConnection">Whether a node that stops leaves it open until it closes the connection.</param>
    public Task RunAsync(ServerCallContext context, Func<CancellationToken, Task> stream, bool endsWithConnection = false)
    {
        return RunAsync(context, RunUntilGoneAsync, endsWithConnection);

        async Task<bool> RunUntilGoneAsync(CancellationToken ended)
        {
            try
            {
                await stream(ended);

                // A stream may also just return when it is cancelled. Exceptions would cost more than all else in a short one.
                if (!HasGone(context))
                {
                    ended.ThrowIfCancellationRequested();
                }
            }
            catch (Exception end) when (end is OperationCanceledException or InvalidOperationException && HasGone(context))
            {
                // gRPC's streams throw the second kind until the token has followed.
            }

            return true;
        }
    }

    /// <summary>
    /// Runs a call with one response that may wait for long, until it ends by itself or the leader that it requires has gone.
    /// </summary>
    public async Task<T> RunAsync<T>(ServerCallContext context, Func<CancellationToken, Task<T>> call, bool endsWithConnection = false)
    {
        Check(context);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(
            context.CancellationToken,
            endsWithConnection ? CancellationToken.None : stopping.Token,
            RequiresLeader(context) ? Lost : CancellationToken.None);
        try
        {
            return await call(ended.Token);
        }
        catch (Exception failure) when (failure is OperationCanceledException or RpcException
            && ended.IsCancellationRequested && !context.CancellationToken.IsCancellationRequested)
        {
            throw new RpcException(stopping.IsCancellationRequested ? EtcdStatus.Stopped : EtcdStatus.NoLeader);
        }
        finally
        {
            await ended.CancelAsync();
        }
    }

    /// <summary>Ends the calls that would keep their connections open.</summary>
    public Task StopAsync() => stopping.CancelAsync();

    public void Dispose()
    {
        lost.Dispose();
        stopping.Dispose();
    }

    private static bool HasGone(ServerCallContext context) =>
        context.CancellationToken.IsCancellationRequested || HttpCallContext.RequestOf(context).RequestAborted.IsCancellationRequested;

    private static bool RequiresLeader(ServerCallContext context) =>
        HttpCallContext.RequestOf(context).Request.Headers["hasleader"] == "true";
}
