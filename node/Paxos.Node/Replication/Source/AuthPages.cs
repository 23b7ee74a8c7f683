using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Paxos.Api.Backups;
using Paxos.Node.Disk.Linux;
using Paxos.Store;

namespace Paxos.Node.Replication.Source;

/// <summary>
/// Reads the users from the stream of an etcd snapshot of any size, on a node without a disk. A bbolt file cannot be parsed in order, so
/// its pages go into a sparse file in memory, except for those that evidently hold keys or leases.
/// </summary>
internal sealed class AuthPages : SnapshotPages, IDisposable
{
    private const long KeptBytesMax = 2L * AccessTable.BytesMax;
    private const int MetaPages = 2;

    private readonly SafeFileHandle file = LibC.CreateMemoryFile("paxos-users", LibC.MemoryFileCloseOnExec) is >= 0 and var descriptor
        ? new SafeFileHandle(descriptor, ownsHandle: true)
        : throw new IOException($"memfd_create failed: {Marshal.GetLastPInvokeErrorMessage()}");

    private long keptUntil = MetaPages;
    private long keptBytes;

    /// <summary>An index with only the roles and users, which is valid until this object is disposed.</summary>
    /// <exception cref="InvalidDataException">The file is damaged or incomplete.</exception>
    public BackupIndex ReadIndex()
    {
        RandomAccess.SetLength(file, Number * Page.Length);
        var database = BoltReader.Open(new FileRegion(file, 0, Number * Page.Length));
        return BackupReader.ReadAuth(database ?? throw new InvalidDataException("its snapshot is empty"));
    }

    public void Dispose() => file.Dispose();

    protected override void OnPage()
    {
        var header = MemoryMarshal.Read<BoltPageHeader>(Page);
        if (header.Id == Number && header.Kind is BoltPageKind.Leaf or BoltPageKind.Branch && (header.Count == 0 || !HoldsData(header)))
        {
            keptUntil = Math.Max(keptUntil, Number + 1 + header.Overflow);
        }

        if (Number < keptUntil)
        {
            keptBytes += Page.Length;
            if (keptBytes > KeptBytesMax)
            {
                throw new InvalidDataException($"its snapshot has more than {KeptBytesMax >> 20} MiB besides keys: defragment it");
            }

            RandomAccess.Write(file, Page, Number * Page.Length);
        }
    }

    // A key's entry is named by its revision: 8 bytes, an underscore, 8 bytes, and a mark if it is a deletion. A lease is named by 8 bytes,
    // and its value starts with a number. Users and roles are named by text, and their values start with text.
    private bool HoldsData(BoltPageHeader header)
    {
        const byte NumberFieldTag = 8;
        var isLeaf = header.Kind == BoltPageKind.Leaf;
        var elements = Page[BoltFormat.PageHeaderBytes..];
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
