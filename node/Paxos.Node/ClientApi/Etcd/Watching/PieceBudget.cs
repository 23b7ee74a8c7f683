namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// Bounds the large pieces of events in the web server's buffers, and paces the streams while there are many. Thousands that wrote at once
/// would pass each step to the socket in lockstep, with more buffers than any pool keeps. May be used from any thread.
/// </summary>
internal sealed class PieceBudget : IDisposable
{
    // Each is in the buffers of its stream, of TLS and of the socket, so together they take up to 6 MB.
    private const int LargePiecesMax = 32;

    private readonly SemaphoreSlim turnstile = new(Environment.ProcessorCount);
    private int largePieces;

    /// <summary>Waits until a stream may write its next piece. It never waits for another stream's caller.</summary>
    /// <returns>Whether the piece may be large; <see cref="ReleaseLarge"/> must follow then.</returns>
    public ValueTask<bool> AcquireAsync() => TryTake(LargePiecesMax / 4) ? new(true) : QueueAsync();

    public void ReleaseLarge() => Interlocked.Decrement(ref largePieces);

    public void Dispose() => turnstile.Dispose();

    // A few streams pass for each round of the thread pool's queue, so earlier pieces and other calls go first.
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
