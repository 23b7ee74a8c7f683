namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// Bounds the memory that watch responses take in the web server's buffers when thousands of streams send at once. A stream writes its
/// response in chunks (pieces), and flushes each before the next. A small piece (8 KB) is always allowed; a large one (65 KB) needs one of
/// this class's permits. Once a quarter of the permits are taken, streams yield to other work before they write. Thread-safe.
/// </summary>
internal sealed class PieceBudget : IDisposable
{
    // Each piece is buffered three times (stream, TLS and socket), so together they take up to 6 MB.
    private const int LargePiecesMax = 32;

    private readonly SemaphoreSlim yieldLimiter = new(Environment.ProcessorCount);
    private int largePiecesInUse;

    /// <summary>Takes a permit if few are in use. <see cref="ReleaseLarge"/> must follow then.</summary>
    public bool TryAcquireAtOnce() => TryTake(LargePiecesMax / 4);

    /// <summary>Waits until a stream may write its next piece. A slow watcher never blocks another stream here.</summary>
    /// <returns>Whether the piece may be large; <see cref="ReleaseLarge"/> must follow then.</returns>
    public async ValueTask<bool> YieldThenAcquireAsync()
    {
        // Only a few streams proceed per pass through the thread pool's queue, so earlier pieces and other calls run first.
        await yieldLimiter.WaitAsync();
        await Task.Yield();
        yieldLimiter.Release();
        return TryTake(LargePiecesMax);
    }

    public void ReleaseLarge() => Interlocked.Decrement(ref largePiecesInUse);

    public void Dispose() => yieldLimiter.Dispose();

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
