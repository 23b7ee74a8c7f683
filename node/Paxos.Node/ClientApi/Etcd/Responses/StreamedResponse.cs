using System.Buffers;
using Grpc.Core;
using Paxos.Node.EventLoop;
using Paxos.Node.Telemetry.Metering;
using Paxos.Protocol.Encoding;
using Paxos.Protocol.Store;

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
    private readonly Queue<Task<OperationResult>> requested = new();
    private readonly long length = source.Sizes.Sum(size => size.Bytes);
    private ISliceSource source = source;
    private ReadOnlyMemory<byte> current;
    private ReadOnlyMemory<byte> rest;
    private int overhang;
    private int next;

    public IReadOnlyList<ScanSize> Sizes { get; } = source.Sizes;

    /// <summary>The trace that records how long the call waits for slices.</summary>
    public CallTrace? Trace { get; init; }

    /// <summary>The next bytes: at least one, and at most <paramref name="bytesMax"/>. They are valid until the next call.</summary>
    /// <exception cref="RpcException">They cannot be read.</exception>
    public async ValueTask<ReadOnlyMemory<byte>> ReadAsync(long bytesMax)
    {
        await FillAsync();
        var taken = rest[..(int)Math.Min(bytesMax, rest.Length)];
        rest = rest[taken.Length..];
        return taken;
    }

    /// <summary>The total length of the remaining entries that start in the current slice. Call it only between two entries.</summary>
    /// <exception cref="RpcException">They cannot be read.</exception>
    public async ValueTask<int> PeekEntriesAsync()
    {
        await FillAsync();
        return rest.Length + overhang;
    }

    /// <summary>The messages in the next <paramref name="bytes"/>, which end with an entry. Each is valid until the next one.</summary>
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
        DropRequested();
        ReturnCurrent();
        next = 0;
    }

    public void Dispose()
    {
        DropRequested();
        ReturnCurrent();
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
        for (var attempt = 1; rest.IsEmpty; attempt++)
        {
            using var inCluster = Trace?.Measure(CallWait.Cluster);
            reservation.Memory?.SetWaiting(forCaller: false);
            ReturnCurrent();
            RequestAhead();
            if (await requested.Dequeue() is SliceResult slice)
            {
                current = slice.Bytes;
                rest = slice.Bytes;
                overhang = slice.Overhang;
                next++;
                reservation.Memory?.SetWaiting(forCaller: true);
                RequestAhead();
                return;
            }

            DropRequested();
            source.Dispose();
            source = attempt < ViewOpener.AttemptsMax ? await reopen() : throw ViewOpener.KeepsClosing();

            // Events lose their previous keys when their own revision becomes the compacted one.
            if (!source.Sizes.SequenceEqual(Sizes))
            {
                throw new RpcException(EtcdStatus.Compacted);
            }
        }
    }

    private void RequestAhead()
    {
        while (requested.Count < reservation.Ahead && (long)(next + requested.Count) * ResponseBudget.SliceBytes < length)
        {
            requested.Enqueue(source.ReadAsync(next + requested.Count, cancellationToken));
        }
    }

    private void ReturnCurrent()
    {
        SliceBuffers.Return(current);
        current = default;
        rest = default;
    }

    private void DropRequested()
    {
        while (requested.TryDequeue(out var unwanted))
        {
            _ = ((Task)unwanted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
