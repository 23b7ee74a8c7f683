using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>
/// Where requests wait for replication: writes until a new cluster has become a replica, and a replica's linearizable reads until it has
/// its source's revision. Reads that wait at the same time share one round. Thread-safe.
/// </summary>
/// <param name="hasSource">Whether the node has the setting <c>replica-of</c>.</param>
internal sealed class ReplicaGate(bool hasSource)
{
    private readonly Lock gate = new();
    private readonly TaskCompletionSource<string?> decided = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TaskCompletionSource demand = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TaskCompletionSource<string?> nextRound = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public bool HoldsWrites => hasSource && !decided.Task.IsCompleted;

    public void ReleaseWrites() => decided.TrySetResult(null);

    /// <returns>Null, or why the write is refused.</returns>
    public Task<FailedResult?> WaitToWriteAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        WaitAsync(decided.Task, "this node does not know yet whether its cluster is a replica", timeout, cancellationToken);

    /// <summary>Waits for a round that starts after this call.</summary>
    /// <returns>Null, or why the read is refused.</returns>
    public Task<FailedResult?> WaitToReadAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        lock (gate)
        {
            demand.TrySetResult();
            return WaitAsync(nextRound.Task, DescribeRefusal("it has not caught up in time"), timeout, cancellationToken);
        }
    }

    /// <summary>Waits for reads, and releases them after <paramref name="catchUp"/>, which returns null or why it has failed.</summary>
    public async Task ServeRoundAsync(Func<Task<string?>> catchUp, CancellationToken cancellationToken)
    {
        await demand.Task.WaitAsync(cancellationToken);
        var round = nextRound;
        lock (gate)
        {
            demand = new(TaskCreationOptions.RunContinuationsAsynchronously);
            nextRound = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }

        round.SetResult(await catchUp() is { } failure ? DescribeRefusal(failure) : null);
    }

    private static string DescribeRefusal(string reason) =>
        $"a linearizable read at this replica needs its source ({reason}): read serializably, or see 'paxosctl replica status'";

    private static async Task<FailedResult?> WaitAsync(
        Task<string?> outcome, string ifLate, TimeSpan timeout, CancellationToken cancellationToken)
    {
        try
        {
            return await outcome.WaitAsync(timeout, cancellationToken) is { } reason ? new(StoreError.ReplicaUnavailable, reason) : null;
        }
        catch (TimeoutException)
        {
            return new(StoreError.ReplicaUnavailable, ifLate);
        }
    }
}
