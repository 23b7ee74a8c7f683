using System.Numerics;
using System.Runtime.InteropServices;
using Grpc.Core;
using Paxos.Api.Backups;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Replication.Source;

/// <summary>Divides the stream of an etcd snapshot into the pages of its bbolt file.</summary>
internal abstract class SnapshotPages
{
    private const int PageBytesMin = 1 << 10;
    private const int PageBytesMax = 1 << 16;

    private byte[] page = new byte[PageBytesMin];
    private int filled;

    protected ReadOnlySpan<byte> Page => page;

    /// <summary>The number of <see cref="Page"/> in the file.</summary>
    protected long Number { get; private set; }

    public async Task DownloadAsync(SourceConnection source)
    {
        using var stalled = new CancellationTokenSource(SourceConnection.LongTimeout);
        using var call = new Maintenance.MaintenanceClient(source.Channel).Snapshot(new(), source.Headers, null, stalled.Token);
        await foreach (var part in call.ResponseStream.ReadAllAsync())
        {
            Append(part.Blob.Span);
            stalled.CancelAfter(SourceConnection.LongTimeout);
        }
    }

    /// <exception cref="InvalidDataException">The bytes are not a bbolt file, or too much of it would have to be kept.</exception>
    public void Append(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var count = Math.Min(bytes.Length, page.Length - filled);
            bytes[..count].CopyTo(page.AsSpan(filled));
            bytes = bytes[count..];
            filled += count;
            if (Number == 0 && filled == PageBytesMin)
            {
                Array.Resize(ref page, ReadPageSize());
            }

            if (filled == page.Length)
            {
                OnPage();
                Number++;
                filled = 0;
            }
        }
    }

    /// <summary>Takes <see cref="Page"/>. A free page may claim overflow pages that are in use again, so none may be skipped.</summary>
    protected abstract void OnPage();

    private int ReadPageSize() => MemoryMarshal.Read<BoltMeta>(page.AsSpan(BoltFormat.PageHeaderBytes))
        is { IsValid: true, PageBytes: >= PageBytesMin and <= PageBytesMax and var size } && BitOperations.IsPow2(size)
            ? size
            : throw new InvalidDataException("its snapshot is not a bbolt file");
}
