namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// Limits how many large pieces (chunks of watch events, flushed one at a time) are in the web server's buffers, and paces the streams when
/// there are many. Thousands of streams writing at once would need more buffers than the pools keep. Thread-safe.
/// </summary>
internal sealed class PieceBudget : IDisposable
{
    // Each piece is buffered three times (stream, TLS and socket), so together they take up to 6 MB.
    private const int LargePiecesMax = 32;

    private readonly SemaphoreSlim yieldLimiter = new(Environment.ProcessorCount);
    private int largePiecesInUse;

    /// <summary>Waits until a stream may write its next piece. A slow watcher never blocks another stream here.</summary>
    /// <returns>Whether the piece may be large; <see cref="ReleaseLarge"/> must follow then.</returns>
    public ValueTask<bool> AcquireAsync() => TryTake(LargePiecesMax / 4) ? new(true) : YieldThenTakeAsync();

    public void ReleaseLarge() => Interlocked.Decrement(ref largePiecesInUse);

    public void Dispose() => yieldLimiter.Dispose();

    // Only a few streams proceed per pass through the thread pool's queue, so earlier pieces and other calls run first.
    private async ValueTask<bool> YieldThenTakeAsync()
    {
        await yieldLimiter.WaitAsync();
        await Task.Yield();
        yieldLimiter.Release();
        return TryTake(LargePiecesMax);
    }

    private bool TryTake(int limit)
    {
        if (Interlocked.Increment(ref largePiecesInUse) <= limit)
        {
            return true;
        }

        ReleaseLarge();
        return false;
    }
}
