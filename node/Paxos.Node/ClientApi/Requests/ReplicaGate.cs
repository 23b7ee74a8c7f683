using Paxos.Store;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>
/// The stage at which a replica's linearizable reads wait until it has its source's revision. Reads that wait at the same time share one
/// round. Thread-safe.
/// </summary>
internal sealed class ReplicaGate
{
    private readonly Lock gate = new();
    private TaskCompletionSource demand = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TaskCompletionSource<string?> nextRound = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Waits for a round that starts after this call.</summary>
    /// <returns>Null, or why the read is refused.</returns>
    public Task<FailedResult?> WaitToReadAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        lock (gate)
        {
            demand.TrySetResult();
            return WaitAsync(nextRound.Task, timeout, cancellationToken);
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

    private static async Task<FailedResult?> WaitAsync(Task<string?> outcome, TimeSpan timeout, CancellationToken cancellationToken)
    {
        try
        {
            return await outcome.WaitAsync(timeout, cancellationToken) is { } reason ? new(StoreError.ReplicaUnavailable, reason) : null;
        }
        catch (TimeoutException)
        {
            return new(StoreError.ReplicaUnavailable, DescribeRefusal("it has not caught up in time"));
        }
    }
}
