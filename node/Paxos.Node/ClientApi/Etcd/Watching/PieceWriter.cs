using System.Buffers.Text;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// Writes a response in pieces, each after the previous one was flushed. So the web server buffers only one small piece per stream, which
/// is charged to the stream, and large pieces only within the <see cref="PieceBudget"/>.
/// </summary>
internal sealed class PieceWriter(PipeWriter body, WatchStream stream, PieceBudget budget, CancellationToken ended) : IDisposable
{
    // Both leave space for the framing in buffers whose sizes are powers of two.
    private const int SmallBytes = 8_000;
    private const int LargeBytes = 65_000;

    // The size of an HTTP/2 frame and of a TLS record.
    private const int BlockBytes = 16 << 10;
    private const int Base64Quantum = 4;

    private int unflushed;
    private bool isLarge;

    // Each call to the web server's writer takes locks, so many small segments share one block of its memory.
    private Memory<byte> block;
    private int filled;

    private int Free => (isLarge ? LargeBytes : SmallBytes) - unflushed;

    /// <summary>Appends a few bytes, which the caller fills at once.</summary>
    public Span<byte> Append(int bytes)
    {
        var target = GetSpan(least: bytes, wanted: bytes)[..bytes];
        filled += bytes;
        unflushed += bytes;
        return target;
    }

    /// <summary>Passes the written bytes to the web server, which sends them with the next flush or at the end of the call.</summary>
    public void Commit()
    {
        if (filled > 0)
        {
            body.Advance(filled);
        }

        block = default;
        filled = 0;
    }

    public ValueTask WriteAsync(Segment segment)
    {
        if (segment.Length + Base64Quantum > Free)
        {
            return WriteRestAsync(segment);
        }

        Fill(segment);
        return ValueTask.CompletedTask;
    }

    /// <exception cref="OperationCanceledException">The stream has ended.</exception>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder))]
    public async ValueTask FlushAsync()
    {
        if (unflushed > 0)
        {
            Commit();
            await body.FlushAsync(ended);
            unflushed = 0;
        }

        Dispose();
    }

    public void Dispose()
    {
        if (isLarge)
        {
            isLarge = false;
            budget.ReleaseLarge();
        }
    }

    private async ValueTask WriteRestAsync(Segment rest)
    {
        while (true)
        {
            isLarge = isLarge || await budget.AcquireAsync();
            rest = Fill(rest);
            if (rest.Bytes.IsEmpty && Free > 0)
            {
                return;
            }

            await FlushAsync();
            ended.ThrowIfCancellationRequested();
            stream.OnBytesTaken();
        }
    }

    /// <returns>What does not fit into the piece.</returns>
    private Segment Fill(Segment segment)
    {
        var bytes = segment.Bytes;
        while (!bytes.IsEmpty && Free >= Base64Quantum)
        {
            var target = GetSpan(least: Base64Quantum, wanted: Math.Min(bytes.Length, Free) >= BlockBytes ? BlockBytes : Base64Quantum);
            target = target[..Math.Min(target.Length, Free)];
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

            filled += written;
            unflushed += written;
            bytes = bytes[read..];
        }

        return segment with { Bytes = bytes };
    }

    private Span<byte> GetSpan(int least, int wanted)
    {
        if (block.Length - filled < least)
        {
            Commit();
            block = body.GetMemory(wanted);
        }

        return block.Span[filled..];
    }
}
