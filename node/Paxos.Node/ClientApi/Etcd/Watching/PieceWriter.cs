using System.Buffers.Text;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// Hands bytes to the web server in pieces, each after the caller has taken the one before. So the server's buffers hold a small piece for
/// each stream, which is a part of the stream's cost, and large pieces only within a budget.
/// </summary>
internal sealed class PieceWriter(PipeWriter body, WatchStream stream, PieceBudget budget, CancellationToken ended) : IDisposable
{
    // Both leave space for the framing in buffers whose sizes are powers of two.
    private const int SmallBytes = 8_000;
    private const int LargeBytes = 65_000;

    // A frame of HTTP/2 and a record of TLS.
    private const int BlockBytes = 16 << 10;
    private const int Base64Quantum = 4;

    private int unflushed;
    private bool isLarge;

    /// <summary>For a few bytes, which must then be counted by <see cref="Count"/>.</summary>
    public PipeWriter Body => body;

    private int Free => (isLarge ? LargeBytes : SmallBytes) - unflushed;

    public void Count(int bytes) => unflushed += bytes;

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
            var target = body.GetSpan(Math.Min(bytes.Length, Free) >= BlockBytes ? BlockBytes : Base64Quantum);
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

            body.Advance(written);
            unflushed += written;
            bytes = bytes[read..];
        }

        return segment with { Bytes = bytes };
    }
}
