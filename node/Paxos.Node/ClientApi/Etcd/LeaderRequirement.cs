using Grpc.Core;
using Paxos.Node.Telemetry;
using Paxos.Serving.Health;

namespace Paxos.Node.ClientApi.Etcd;

/// <summary>
/// Implements etcd's <c>hasleader</c> metadata: refuses and cancels such calls while the node's assessment says that no leader serves
/// it. A normal election is too short to count, and requests wait for it. Also cancels all long-running calls at shutdown. Thread-safe.
/// </summary>
internal sealed class LeaderRequirement(TimeProvider timeProvider) : IDisposable
{
    private readonly Lock gate = new();
    private readonly CancellationTokenSource stopping = new();
    private CancellationTokenSource leaderLost = new();
    private bool isLeaderKnown = true;
    private long lastLeaderAt = timeProvider.GetTimestamp();

    /// <summary>How long this node has known no leader; zero while it knows one.</summary>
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

    private CancellationToken LeaderLostToken
    {
        get
        {
            lock (gate)
            {
                return leaderLost.Token;
            }
        }
    }

    /// <summary>Records whether this node knows a leader; called several times a second.</summary>
    public void Observe(bool hasLeader)
    {
        lock (gate)
        {
            isLeaderKnown = hasLeader;
            lastLeaderAt = hasLeader ? timeProvider.GetTimestamp() : lastLeaderAt;
        }
    }

    /// <summary>Takes each new assessment before it is published, so that no call that it admits is cancelled by the old one.</summary>
    public void Follow(Assessment assessment)
    {
        lock (gate)
        {
            if (assessment.IsCutOff && !leaderLost.IsCancellationRequested)
            {
                // Asynchronously, because this is the Paxos event loop's thread, which the cancellation callbacks would delay.
                _ = leaderLost.CancelAsync();
            }
            else if (!assessment.IsCutOff && leaderLost.IsCancellationRequested)
            {
                leaderLost = new CancellationTokenSource();
            }
        }
    }

    /// <summary>Refuses a call that requires a leader while there is none.</summary>
    /// <param name="status">Also shows an event loop that is stuck, and so makes no new assessment.</param>
    public void Check(ServerCallContext context, INodeStatusSource? status = null)
    {
        if (RequiresLeader(context) && (status?.Last.Assessment.IsCutOff == true || LeaderLostToken.IsCancellationRequested))
        {
            throw new RpcException(EtcdStatus.NoLeader);
        }
    }

    /// <summary>Runs a stream until it completes, its caller disconnects, or the leader that it requires is lost.</summary>
    /// <param name="endsWithConnection">Whether a shutdown leaves the stream open until the connection closes.</param>
    public Task RunAsync(ServerCallContext context, Func<CancellationToken, Task> stream, bool endsWithConnection = false)
    {
        return RunAsync(context, RunUntilDisconnectAsync, endsWithConnection);

        async Task<bool> RunUntilDisconnectAsync(CancellationToken cancellation)
        {
            try
            {
                await stream(cancellation);

                // A cancelled stream may return normally. Throw only if the caller is still connected to receive the status, because an
                // exception would dominate the cost of a short stream.
                if (!HasCallerDisconnected(context))
                {
                    cancellation.ThrowIfCancellationRequested();
                }
            }
            catch (Exception failure)
                when (failure is OperationCanceledException or InvalidOperationException && HasCallerDisconnected(context))
            {
                // Ignored: after a disconnect, gRPC's streams throw InvalidOperationException until the call's token is cancelled.
            }

            return true;
        }
    }

    /// <summary>Runs a long-running unary call until it completes, or the leader that it requires is lost.</summary>
    public async Task<T> RunAsync<T>(ServerCallContext context, Func<CancellationToken, Task<T>> call, bool endsWithConnection = false)
    {
        Check(context);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(
            context.CancellationToken,
            endsWithConnection ? CancellationToken.None : stopping.Token,
            RequiresLeader(context) ? LeaderLostToken : CancellationToken.None);
        try
        {
            return await call(cancellation.Token);
        }
        catch (Exception failure) when (failure is OperationCanceledException or RpcException
            && cancellation.IsCancellationRequested && !context.CancellationToken.IsCancellationRequested)
        {
            throw new RpcException(stopping.IsCancellationRequested ? EtcdStatus.Stopped : EtcdStatus.NoLeader);
        }
        finally
        {
            await cancellation.CancelAsync();
        }
    }

    /// <summary>Cancels the calls that would keep their connections open.</summary>
    public Task StopAsync() => stopping.CancelAsync();

    public void Dispose()
    {
        leaderLost.Dispose();
        stopping.Dispose();
    }

    private static bool HasCallerDisconnected(ServerCallContext context) =>
        context.CancellationToken.IsCancellationRequested || HttpCallContext.RequestOf(context).RequestAborted.IsCancellationRequested;

    private static bool RequiresLeader(ServerCallContext context) =>
        HttpCallContext.RequestOf(context).Request.Headers["hasleader"] == "true";
}
