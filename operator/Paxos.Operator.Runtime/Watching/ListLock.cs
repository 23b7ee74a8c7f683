namespace Paxos.Operator.Runtime.Watching;

/// <summary>
/// Allows one list at a time. A list needs much memory for a moment, and the server ends the watches of all kinds at about the same time.
/// </summary>
internal sealed class ListLock : IDisposable
{
    private readonly SemaphoreSlim semaphore = new(1);

    public async Task<TList> RunAsync<TList>(Func<Task<TList>> list, CancellationToken cancellationToken)
    {
        await semaphore.WaitAsync(cancellationToken);
        try
        {
            return await list();
        }
        finally
        {
            semaphore.Release();
        }
    }

    public void Dispose() => semaphore.Dispose();
}
