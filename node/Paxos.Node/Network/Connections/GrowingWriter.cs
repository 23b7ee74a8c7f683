using System.IO.Pipelines;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// Gives a connection large buffers while much is written to it at once. The web server's own have 4 KiB, which suits small responses; a
/// large response would pay for renting, locking, pinning and returning 256 of them for each MiB.
/// </summary>
internal sealed class GrowingWriter(PipeWriter writer) : PipeWriter
{
    /// <summary>The size of a large buffer. It comes from the runtime's shared pool, and goes back when it is sent.</summary>
    public const int LargeBytes = 32 << 10;

    // Large buffers are used from this many unflushed bytes on. Events fanned out to thousands of watchers come in smaller pieces.
    private const int GrowThresholdBytes = 8 << 10;

    private long unflushedBytes;

    // The free bytes of the last buffer. Requesting a large one before they are used would waste them.
    private int freeBytes;

    public override bool CanGetUnflushedBytes => true;

    public override long UnflushedBytes => unflushedBytes;

    public override void Advance(int bytes)
    {
        unflushedBytes += bytes;
        freeBytes -= bytes;
        writer.Advance(bytes);
    }

    public override Memory<byte> GetMemory(int sizeHint = 0)
    {
        var memory = writer.GetMemory(AdjustSizeHint(sizeHint));
        freeBytes = memory.Length;
        return memory;
    }

    public override Span<byte> GetSpan(int sizeHint = 0)
    {
        var span = writer.GetSpan(AdjustSizeHint(sizeHint));
        freeBytes = span.Length;
        return span;
    }

    public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default)
    {
        unflushedBytes = 0;
        return writer.FlushAsync(cancellationToken);
    }

    public override void CancelPendingFlush() => writer.CancelPendingFlush();

    public override void Complete(Exception? exception = null) => writer.Complete(exception);

    private int AdjustSizeHint(int sizeHint) =>
        unflushedBytes >= GrowThresholdBytes && freeBytes < Math.Max(1, sizeHint) ? Math.Max(sizeHint, LargeBytes) : sizeHint;
}
