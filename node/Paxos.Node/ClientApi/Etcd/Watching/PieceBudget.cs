namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// Limits how many large chunks of watch events are in the web server's buffers, and paces the streams when there are many. Thousands of
/// streams writing at once would need more buffers than the pools keep. Thread-safe.
/// </summary>
internal sealed class PieceBudget : IDisposable
{
    // Each piece is buffered three times (stream, TLS and socket), so together they take up to 6 MB.
    private const int LargePiecesMax = 32;

    private readonly SemaphoreSlim turnstile = new(Environment.ProcessorCount);
    private int largePieces;

    /// <summary>Waits until a stream may write its next piece. A slow watcher never blocks another stream here.</summary>
    /// <returns>Whether the piece may be large; <see cref="ReleaseLarge"/> must follow then.</returns>
    public ValueTask<bool> AcquireAsync() => TryTake(LargePiecesMax / 4) ? new(true) : QueueAsync();

    public void ReleaseLarge() => Interlocked.Decrement(ref largePieces);

    public void Dispose() => turnstile.Dispose();

    // Only a few streams proceed per pass through the thread pool's queue, so earlier pieces and other calls run first.
    private async ValueTask<bool> QueueAsync()
    {
        await turnstile.WaitAsync();
        await Task.Yield();
        turnstile.Release();
        return TryTake(LargePiecesMax);
    }

    private bool TryTake(int limit)
    {
        if (Interlocked.Increment(ref largePieces) <= limit)
        {
            return true;
        }

        ReleaseLarge();
        return false;
    }
}
