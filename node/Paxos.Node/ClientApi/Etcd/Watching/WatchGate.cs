using Grpc.Core;
using Paxos.Node.ClientApi.Users;
using Paxos.Primitives.Modes;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>Ends and refuses the calls that wait for changes, while the cluster gets none any more. Thread-safe.</summary>
/// <remarks>
/// The whole stream fails with FAILED_PRECONDITION, which Go's client passes to each watcher with its text. After UNAVAILABLE it would
/// reconnect silently for ever, and it drops the reason with which an established watch is cancelled.
/// </remarks>
internal sealed class WatchGate(EtcdStore store) : IDisposable
{
    private readonly Lock gate = new();
    private CancellationTokenSource closed = new();
    private long sequence;
    private long rewinds;
    private volatile string lastReason = string.Empty;

    private CancellationToken Closed
    {
        get
        {
            lock (gate)
            {
                return closed.Token;
            }
        }
    }

    /// <summary>Takes a state of the store, unless a newer one is known.</summary>
    public void Observe(ReplicaState state)
    {
        lock (gate)
        {
            if (state.Sequence <= sequence)
            {
                return;
            }

            sequence = state.Sequence;
            var reason = FindReason(state);
            if (reason is not null || state.Rewinds != rewinds)
            {
                lastReason = reason ?? "this cluster has discarded its revisions";
                rewinds = state.Rewinds;

                // Asynchronously, so that the callbacks do not delay the event loop.
                _ = closed.CancelAsync();
            }

            if (reason is null && closed.IsCancellationRequested)
            {
                closed = new CancellationTokenSource();
            }
        }
    }

    /// <summary>Wraps a call, which must throw if it is cancelled by the gate.</summary>
    public Func<CancellationToken, Task<T>> Guard<T>(Func<CancellationToken, Task<T>> call) => async cancellationToken =>
    {
        var closing = await AdmitAsync(cancellationToken);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, closing);
        try
        {
            return await call(cancellation.Token);
        }
        catch (Exception failure) when (failure is OperationCanceledException or RpcException && closing.IsCancellationRequested)
        {
            throw CreateRefusal();
        }
    };

    /// <summary>Runs a stream, which may return normally if it is cancelled.</summary>
    public Task RunAsync(Func<CancellationToken, Task> stream, CancellationToken cancellationToken) => Guard(async cancellation =>
    {
        await stream(cancellation);
        return cancellation.IsCancellationRequested && !cancellationToken.IsCancellationRequested ? throw CreateRefusal() : true;
    })(cancellationToken);

    public void Dispose() => closed.Dispose();

    private static string? FindReason(ReplicaState state) => state switch
    {
        { IsRetired: true } => "this cluster was retired for etcd",
        { Mode: ClusterMode.Superseded } => "this cluster is superseded",
        { Fault: { } fault } => $"this replica has stopped ({fault.Condition})",
        _ => null,
    };

    private async ValueTask<CancellationToken> AdmitAsync(CancellationToken cancellationToken)
    {
        // Clients do not retry a refusal, so it must not rest on a state from before a promotion.
        if (Closed.IsCancellationRequested)
        {
            var current = await store.RunAsync<ReplicaResult>(
                Credentials.Node, new ReadReplicaState(), RequestKind.LinearizableRead, cancellationToken);
            Observe(current.State);
        }

        return Closed is { IsCancellationRequested: false } open ? open : throw CreateRefusal();
    }

    private RpcException CreateRefusal() => new(new Status(
        StatusCode.FailedPrecondition,
        $"etcdserver: {lastReason}, and gets no more changes: use the primary, or see 'paxosctl replica status'"));
}
