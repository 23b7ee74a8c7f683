using Grpc.Core;

namespace Paxos.Node.ClientApi.Etcd.Backups;

/// <summary>
/// Lets only a few snapshots be prepared at once. Each reads the whole store before its first byte, so many side by side would all begin
/// late, and take all of the learner's memory for sorting. A turn ends before the sending, so a slow caller holds none. Thread-safe.
/// </summary>
internal sealed class SnapshotTurns : IDisposable
{
    /// <summary>A scheduled backup, and one that somebody takes meanwhile.</summary>
    public const int Count = 2;

    private static readonly Status Busy = new(
        StatusCode.ResourceExhausted, $"etcdserver: too many requests: this node is preparing {Count} other snapshots; save again later");

    private readonly SemaphoreSlim free = new(Count);

    /// <summary>Waits for a turn, which <see cref="End"/> must end.</summary>
    /// <exception cref="RpcException">None came free in time.</exception>
    public async Task BeginAsync(TimeSpan patience, CancellationToken cancellationToken)
    {
        if (!await free.WaitAsync(patience > TimeSpan.Zero ? patience : TimeSpan.Zero, cancellationToken))
        {
            throw new RpcException(Busy);
        }
    }

    public void End() => free.Release();

    public void Dispose() => free.Dispose();
}
