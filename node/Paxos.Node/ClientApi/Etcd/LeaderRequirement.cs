using Grpc.Core;

namespace Paxos.Node.ClientApi.Etcd;

/// <summary>
/// Implements etcd's <c>hasleader</c> metadata: refuses and cancels such calls while there is no leader. A normal election is too short
/// to count, and requests wait for it. Also cancels all long-running calls at shutdown. Thread-safe.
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

    /// <summary>Runs a stream until it completes, its caller disconnects, or the leader that it requires is lost.</summary>
    /// <param name="endsWithConnection">Whether a shutdown leaves the stream open until the connection closes.</param>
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
                // gRPC's streams throw InvalidOperationException until the token is cancelled too.
            }

            return true;
        }
    }

    /// <summary>Runs a long-running unary call until it completes, or the leader that it requires is lost.</summary>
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

    /// <summary>Cancels the calls that would keep their connections open.</summary>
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
