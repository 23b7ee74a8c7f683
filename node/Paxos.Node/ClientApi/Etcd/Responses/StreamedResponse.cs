using System.Buffers;
using Grpc.Core;
using Paxos.Node.EventLoop;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives.Encoding;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// Streams the encoded entries of a large response from a view, a few slices at a time, as fast as they are consumed. If the view is lost,
/// as when a learner fails, it opens another one and resumes at the same byte. A view is a read snapshot of the store that a learner holds
/// open; a slice is one chunk read from it.
/// </summary>
/// <param name="reopen">Opens the same scans again.</param>
internal sealed class StreamedResponse(
    ISliceSource source, StreamingReservation reservation, Func<Task<ISliceSource>> reopen, CancellationToken cancellationToken)
    : IDisposable
{
    private readonly Queue<Task<OperationResult>> pendingSlices = new();
    private readonly long totalBytes = source.Sizes.Sum(size => size.Bytes);
    private ISliceSource source = source;
    private ReadOnlyMemory<byte> currentSlice;
    private ReadOnlyMemory<byte> unread;
    private int overhangBytes;
    private int nextSliceIndex;

    public IReadOnlyList<ScanSize> Sizes { get; } = source.Sizes;

    /// <summary>The trace that records how long the call waits for slices.</summary>
    public CallTrace? Trace { get; init; }

    /// <summary>
    /// Flushes the call's response before each wait for a slice. Kestrel's HTTP/2 writer can spin for as long as a call holds bytes that
    /// it has written and not flushed, and a few such calls take all threads from the others.
    /// </summary>
    public Func<ValueTask>? FlushBeforeWait { get; set; }

    /// <summary>The next bytes: at least one, and at most <paramref name="bytesMax"/>. They are valid until the next call.</summary>
    /// <exception cref="RpcException">They cannot be read.</exception>
    public async ValueTask<ReadOnlyMemory<byte>> ReadAsync(long bytesMax)
    {
        await FillAsync();
        var taken = unread[..(int)Math.Min(bytesMax, unread.Length)];
        unread = unread[taken.Length..];
        return taken;
    }

    /// <summary>The total length of the remaining entries that start in the current slice. Call it only between two entries.</summary>
    /// <exception cref="RpcException">They cannot be read.</exception>
    public async ValueTask<int> PeekEntriesAsync()
    {
        await FillAsync();
        return unread.Length + overhangBytes;
    }

    /// <summary>
    /// Yields the entries in the next <paramref name="bytes"/> bytes, which must end at an entry boundary. Each entry's buffer is valid
    /// until the next one is read.
    /// </summary>
    /// <exception cref="RpcException">They cannot be read.</exception>
    public async IAsyncEnumerable<ReadOnlyMemory<byte>> ReadEntriesAsync(long bytes)
    {
        while (bytes > 0)
        {
            var count = (int)Math.Min(bytes, await PeekEntriesAsync());
            var buffer = ArrayPool<byte>.Shared.Rent(count);
            for (var filled = 0; filled < count;)
            {
                var piece = await ReadAsync(count - filled);
                piece.CopyTo(buffer.AsMemory(filled));
                filled += piece.Length;
            }

            for (ReadOnlyMemory<byte> entries = buffer.AsMemory(0, count); !entries.IsEmpty;)
            {
                yield return TakeEntry(ref entries);
            }

            ArrayPool<byte>.Shared.Return(buffer);
            bytes -= count;
        }
    }

    /// <summary>Starts again at the first byte.</summary>
    public void Rewind()
    {
        DropPendingSlices();
        ReleaseCurrentSlice();
        nextSliceIndex = 0;
    }

    public void Dispose()
    {
        DropPendingSlices();
        ReleaseCurrentSlice();
        source.Dispose();
        reservation.Dispose();
    }

    private static ReadOnlyMemory<byte> TakeEntry(ref ReadOnlyMemory<byte> entries)
    {
        var reader = new ByteReader(entries);
        reader.Byte();
        var entry = reader.Bytes();
        entries = reader.Rest();
        return entry;
    }

    private async ValueTask FillAsync()
    {
        for (var attempt = 1; unread.IsEmpty; attempt++)
        {
            ReleaseCurrentSlice();
            Prefetch();
            if (FlushBeforeWait is { } flush && pendingSlices.Peek() is not { IsCompletedSuccessfully: true, Result: SliceResult })
            {
                await flush();
            }

            using var clusterWait = Trace?.Measure(CallWait.Cluster);
            reservation.Memory?.SetWaiting(forCaller: false);
            if (await pendingSlices.Dequeue() is SliceResult slice)
            {
                currentSlice = slice.Bytes;
                unread = slice.Bytes;

                // The overhang is how far the slice's last entry extends into the following slices.
                overhangBytes = slice.Overhang;
                nextSliceIndex++;
                reservation.Memory?.SetWaiting(forCaller: true);
                Prefetch();
                return;
            }

            DropPendingSlices();
            source.Dispose();
            source = attempt < ViewOpener.AttemptsMax ? await reopen() : throw ViewOpener.KeepsClosing();

            // The reopened view must hold the same bytes. It differs if a compaction at the events' revision removed their prev_kv.
            if (!source.Sizes.SequenceEqual(Sizes))
            {
                throw new RpcException(EtcdStatus.Compacted);
            }
        }
    }

    private void Prefetch()
    {
        while (pendingSlices.Count < reservation.Ahead
            && (long)(nextSliceIndex + pendingSlices.Count) * ResponseBudget.SliceBytes < totalBytes)
        {
            pendingSlices.Enqueue(source.ReadAsync(nextSliceIndex + pendingSlices.Count, cancellationToken));
        }
    }

    private void ReleaseCurrentSlice()
    {
        SliceBuffers.Return(currentSlice);
        currentSlice = default;
        unread = default;
    }

    private void DropPendingSlices()
    {
        while (pendingSlices.TryDequeue(out var unwanted))
        {
            _ = ((Task)unwanted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
