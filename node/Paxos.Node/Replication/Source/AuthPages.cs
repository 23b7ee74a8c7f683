using System.Numerics;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Paxos.Api.Backups;
using Paxos.Node.Disk.Linux;
using Paxos.Protocol.Store;

namespace Paxos.Node.Replication.Source;

/// <summary>
/// Reads the users from the stream of an etcd snapshot of any size, on a node without a disk. A bbolt file cannot be parsed in order, so
/// its pages go into a sparse file in memory, except for those that evidently hold keys or leases.
/// </summary>
internal sealed class AuthPages : IDisposable
{
    private const long KeptBytesMax = 2L * AccessTable.BytesMax;
    private const int PageBytesMin = 1 << 10;
    private const int PageBytesMax = 1 << 16;
    private const int MetaPages = 2;

    private readonly SafeFileHandle file = LibC.CreateMemoryFile("paxos-users", LibC.MemoryFileCloseOnExec) is >= 0 and var descriptor
        ? new SafeFileHandle(descriptor, ownsHandle: true)
        : throw new IOException($"memfd_create failed: {Marshal.GetLastPInvokeErrorMessage()}");

    private byte[] page = new byte[PageBytesMin];
    private int filled;
    private long number;
    private long keptUntil = MetaPages;
    private long keptBytes;

    /// <exception cref="InvalidDataException">The bytes are not a bbolt file, or too much of it would have to be kept.</exception>
    public void Append(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var count = Math.Min(bytes.Length, page.Length - filled);
            bytes[..count].CopyTo(page.AsSpan(filled));
            bytes = bytes[count..];
            filled += count;
            if (number == 0 && filled == PageBytesMin)
            {
                Array.Resize(ref page, ReadPageSize());
            }

            if (filled == page.Length)
            {
                EndPage();
            }
        }
    }

    /// <summary>An index with only the roles and users, which is valid until this object is disposed.</summary>
    /// <exception cref="InvalidDataException">The file is damaged or incomplete.</exception>
    public BackupIndex ReadIndex()
    {
        RandomAccess.SetLength(file, number * page.Length);
        var database = BoltReader.Open(new FileRegion(file, 0, number * page.Length));
        return BackupReader.ReadAuth(database ?? throw new InvalidDataException("its snapshot is empty"));
    }

    public void Dispose() => file.Dispose();

    private int ReadPageSize() => MemoryMarshal.Read<BoltMeta>(page.AsSpan(BoltFormat.PageHeaderBytes))
        is { IsValid: true, PageBytes: >= PageBytesMin and <= PageBytesMax and var size } && BitOperations.IsPow2(size)
            ? size
            : throw new InvalidDataException("its snapshot is not a bbolt file");

    // A free page may claim overflow pages that are in use again, so no page is skipped unseen.
    private void EndPage()
    {
        var header = MemoryMarshal.Read<BoltPageHeader>(page);
        if (header.Id == number && header.Kind is BoltPageKind.Leaf or BoltPageKind.Branch && (header.Count == 0 || !HoldsData(header)))
        {
            keptUntil = Math.Max(keptUntil, number + 1 + header.Overflow);
        }

        if (number < keptUntil)
        {
            keptBytes += page.Length;
            if (keptBytes > KeptBytesMax)
            {
                throw new InvalidDataException($"its snapshot has more than {KeptBytesMax >> 20} MiB besides keys: defragment it");
            }

            RandomAccess.Write(file, page, number * page.Length);
        }

        number++;
        filled = 0;
    }

    // A key's entry is named by its revision: 8 bytes, an underscore, 8 bytes, and a mark if it is a deletion. A lease is named by 8 bytes,
    // and its value starts with a number. Users and roles are named by text, and their values start with text.
    private bool HoldsData(BoltPageHeader header)
    {
        const byte NumberFieldTag = 8;
        var isLeaf = header.Kind == BoltPageKind.Leaf;
        var elements = page.AsSpan(BoltFormat.PageHeaderBytes);
        var leaf = MemoryMarshal.Read<BoltLeafElement>(elements);
        var branch = MemoryMarshal.Read<BoltBranchElement>(elements);
        var entry = elements[(int)Math.Min(isLeaf ? leaf.Position : branch.Position, elements.Length)..];
        return (isLeaf ? leaf.KeyBytes : branch.KeyBytes) switch
        {
            17 or 18 => entry is [_, _, _, _, _, _, _, _, (byte)'_', 0, ..],
            sizeof(long) => isLeaf && leaf.Flags == 0 && entry is [_, _, _, _, _, _, _, _, NumberFieldTag, ..],
            _ => false,
        };
    }
}
