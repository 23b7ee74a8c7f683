using System.Numerics;
using System.Runtime.InteropServices;
using static Paxos.Api.Backups.BoltFormat;

namespace Paxos.Api.Backups;

/// <summary>A key of a bucket, and where its value is.</summary>
internal readonly record struct BoltPair(byte[] Key, FileRegion Value, bool IsBucket);

/// <summary>
/// Walks once through a bbolt file. No page may be reached twice and no pairs may overlap, so the work is linear in its size whatever
/// it holds. Damage is an <see cref="InvalidDataException"/>.
/// </summary>
public sealed class BoltReader
{
    private const int PageBytesMin = 1 << 10;
    private const int PageBytesMax = 1 << 16;

    /// <summary>A guard against damaged files. Every branch has at least two children, so no valid tree is nearly this deep.</summary>
    private const int DepthMax = 40;

    private readonly FileRegion file;
    private readonly BoltMeta meta;
    private readonly HashSet<long> visited = [];

    private BoltReader(FileRegion file, BoltMeta meta)
    {
        if (meta.PageBytes is < PageBytesMin or > PageBytesMax || !BitOperations.IsPow2(meta.PageBytes))
        {
            throw new InvalidDataException($"its page size is {meta.PageBytes}");
        }

        if (meta.Pages < 0 || meta.Pages > file.Length / meta.PageBytes)
        {
            throw new InvalidDataException($"it is truncated after {file.Length / meta.PageBytes} of {meta.Pages} pages");
        }

        this.file = file.Slice(0, meta.Pages * meta.PageBytes);
        this.meta = meta;
    }

    /// <summary>The bytes up to the last page in use.</summary>
    public long Length => file.Length;

    /// <returns>Null if this is not a bbolt file.</returns>
    public static BoltReader? Open(FileRegion file)
    {
        // A crash may have torn either meta page. Without the first one, the page size has to be guessed.
        var first = ReadMeta(file, 0);
        for (var pageSize = PageBytesMin; pageSize <= PageBytesMax; pageSize *= 2)
        {
            if (ReadMeta(file, pageSize) is { } second && second.PageBytes == pageSize
                && (first is not { } other || (other.PageBytes == pageSize && other.Transaction < second.Transaction)))
            {
                return new BoltReader(file, second);
            }
        }

        return first is { } newest ? new BoltReader(file, newest) : null;
    }

    /// <summary>Reads this store's own snapshot header, which is kept in unused space of page 0.</summary>
    public byte[] ReadNote() => file.Slice(NoteOffset, NoteBytes).Read();

    internal IEnumerable<BoltPair> ReadBuckets() => ReadTree(VisitPage(meta.Root));

    internal IEnumerable<BoltPair> ReadPairs(BoltPair bucket)
    {
        if (!bucket.IsBucket)
        {
            throw new InvalidDataException($"there is a value at byte {bucket.Value.Offset}, where a bucket must be");
        }

        var root = MemoryMarshal.Read<long>(bucket.Value.Slice(0, BucketHeaderBytes).Read());
        return ReadTree(root == 0 ? bucket.Value.Slice(BucketHeaderBytes, bucket.Value.Length - BucketHeaderBytes) : VisitPage(root));
    }

    private static BoltMeta? ReadMeta(FileRegion file, int offset) => file.Length >= offset + PageHeaderBytes + BoltMeta.Bytes
        && MemoryMarshal.Read<BoltMeta>(file.Slice(offset + PageHeaderBytes, BoltMeta.Bytes).Read()) is { IsValid: true } found
            ? found
            : null;

    private static BoltPageHeader ReadHeader(FileRegion region, long offset) =>
        MemoryMarshal.Read<BoltPageHeader>(region.Slice(offset, PageHeaderBytes).Read());

    private static IEnumerable<BoltPair> ReadLeaf(FileRegion page, byte[] elements)
    {
        long previousEnd = PageHeaderBytes + elements.Length;
        for (var elementOffset = 0; elementOffset < elements.Length; elementOffset += ElementBytes)
        {
            var element = MemoryMarshal.Read<BoltLeafElement>(elements.AsSpan(elementOffset));
            var start = PageHeaderBytes + elementOffset + element.Position;
            if (start != previousEnd)
            {
                throw new InvalidDataException($"the pairs of the page at byte {page.Offset} do not follow each other");
            }

            previousEnd = start + element.KeyBytes + element.ValueBytes;
            yield return new BoltPair(
                page.Slice(start, element.KeyBytes).Read(),
                page.Slice(start + element.KeyBytes, element.ValueBytes),
                element.Flags == BoltLeafElement.BucketFlag);
        }
    }

    private IEnumerable<BoltPair> ReadTree(FileRegion root)
    {
        byte[] previous = [];
        foreach (var pair in ReadPage(root, depth: 1))
        {
            previous = pair.Key.AsSpan().SequenceCompareTo(previous) > 0
                ? pair.Key
                : throw new InvalidDataException($"the key before byte {pair.Value.Offset} is out of order");
            yield return pair;
        }
    }

    private IEnumerable<BoltPair> ReadPage(FileRegion page, int depth)
    {
        var header = ReadHeader(page, 0);
        var elements = page.Slice(PageHeaderBytes, header.Count * ElementBytes).Read();
        return header.Kind switch
        {
            _ when depth > DepthMax => throw new InvalidDataException($"a tree is deeper than {DepthMax} pages"),
            BoltPageKind.Leaf => ReadLeaf(page, elements),
            BoltPageKind.Branch when header.Count > 0 => MemoryMarshal.Cast<byte, BoltBranchElement>(elements).ToArray()
                .SelectMany(element => ReadPage(VisitPage(element.Child), depth + 1)),
            _ => throw new InvalidDataException($"the page at byte {page.Offset} is neither a branch nor a leaf"),
        };
    }

    // Returns a page with its overflow pages, and fails if any of them was visited before.
    private FileRegion VisitPage(long id)
    {
        if (id < 0 || id >= meta.Pages)
        {
            throw new InvalidDataException($"it refers to page {id} and has only {meta.Pages}");
        }

        var header = ReadHeader(file, id * meta.PageBytes);
        var page = file.Slice(id * meta.PageBytes, (header.Overflow + 1L) * meta.PageBytes);
        for (var pageId = id; pageId <= id + header.Overflow; pageId++)
        {
            if (!visited.Add(pageId))
            {
                throw new InvalidDataException($"page {pageId} is used twice");
            }
        }

        return header.Id == id ? page : throw new InvalidDataException($"page {id} carries the number {header.Id}");
    }
}
