using System.Buffers.Text;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// Writes a watch response in pieces (chunks), each after the previous one was flushed. So the web server buffers only one small piece per
/// stream, which the stream's memory charge covers. A large piece needs a permit from the node's <see cref="PieceBudget"/>.
/// </summary>
internal sealed class PieceWriter(PipeWriter body, WatchStream stream, PieceBudget budget, CancellationToken cancellation) : IDisposable
{
    // Both leave space for the framing in buffers whose sizes are powers of two.
    private const int SmallPieceBytes = 8_000;
    private const int LargePieceBytes = 65_000;

    // The size of an HTTP/2 frame and of a TLS record.
    private const int BlockBytes = 16 << 10;
    private const int Base64Quantum = 4;

    private int unflushedBytes;
    private bool holdsLargePermit;

    // Each call to the web server's writer takes locks, so many small segments share one block of its memory.
    private Memory<byte> block;
    private int blockBytesUsed;

    private int FreeBytes => (holdsLargePermit ? LargePieceBytes : SmallPieceBytes) - unflushedBytes;

    /// <summary>Appends a few bytes, which the caller fills at once.</summary>
    public Span<byte> Append(int bytes)
    {
        var target = GetSpan(minimum: bytes, sizeHint: bytes)[..bytes];
        blockBytesUsed += bytes;
        unflushedBytes += bytes;
        return target;
    }

    /// <summary>Passes the written bytes to the web server, which sends them with the next flush or at the end of the call.</summary>
    public void Commit()
    {
        if (blockBytesUsed > 0)
        {
            body.Advance(blockBytesUsed);
        }

        block = default;
        blockBytesUsed = 0;
    }

    public ValueTask WriteAsync(Segment segment)
    {
        if (segment.Length + Base64Quantum > FreeBytes)
        {
            return WriteInPiecesAsync(segment);
        }

        FillPiece(segment);
        return ValueTask.CompletedTask;
    }

    /// <exception cref="OperationCanceledException">The stream has ended.</exception>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder))]
    public async ValueTask FlushAsync()
    {
        if (unflushedBytes > 0)
        {
            Commit();
            await body.FlushAsync(cancellation);
            unflushedBytes = 0;
        }

        Dispose();
    }

    /// <summary>Returns the permit for a large piece, if one is held. The writer stays usable.</summary>
    public void Dispose()
    {
        if (holdsLargePermit)
        {
            holdsLargePermit = false;
            budget.ReleaseLarge();
        }
    }

    private async ValueTask WriteInPiecesAsync(Segment rest)
    {
        while (true)
        {
            holdsLargePermit = holdsLargePermit || budget.TryAcquireAtOnce();
            if (!holdsLargePermit)
            {
                // No bytes may stay unflushed during a wait: see StreamedResponse.FlushBeforeWait.
                await FlushAsync();
                holdsLargePermit = await budget.YieldThenAcquireAsync();
            }

            rest = FillPiece(rest);
            if (rest.Bytes.IsEmpty && FreeBytes > 0)
            {
                return;
            }

            await FlushAsync();
            cancellation.ThrowIfCancellationRequested();

            // Reports progress, so that the stream is not evicted as stalled.
            stream.OnBytesTaken();
        }
    }

    /// <returns>What does not fit into the piece.</returns>
    private Segment FillPiece(Segment segment)
    {
        var bytes = segment.Bytes;
        while (!bytes.IsEmpty && FreeBytes >= Base64Quantum)
        {
            var target =
                GetSpan(minimum: Base64Quantum, sizeHint: Math.Min(bytes.Length, FreeBytes) >= BlockBytes ? BlockBytes : Base64Quantum);
            target = target[..Math.Min(target.Length, FreeBytes)];
            var read = Math.Min(bytes.Length, target.Length);
            var written = read;
            if (segment.NeedsBase64)
            {
                Base64.EncodeToUtf8(bytes.Span, target, out read, out written);
            }
            else
            {
                bytes.Span[..read].CopyTo(target);
            }

            blockBytesUsed += written;
            unflushedBytes += written;
            bytes = bytes[read..];
        }

        return segment with { Bytes = bytes };
    }

    private Span<byte> GetSpan(int minimum, int sizeHint)
    {
        if (block.Length - blockBytesUsed < minimum)
        {
            Commit();
            block = body.GetMemory(sizeHint);
        }

        return block.Span[blockBytesUsed..];
    }
}
