using System.Runtime.InteropServices;
using System.Text;
using Paxos.Api.Backups;
using Paxos.Primitives;
using static Paxos.Api.Backups.BoltFormat;

namespace Paxos.Backup.Etcd;

/// <summary>A bucket to write. Its keys and the sizes of its values are known beforehand; the values are read once, in order.</summary>
/// <param name="KeyAt">The key at an index; keys ascend by their bytes.</param>
public sealed record BoltBucket(
    string Name, int Count, Func<int, byte[]> KeyAt, Func<int, int> ValueBytesAt, IAsyncEnumerable<ReadOnlyMemory<byte>> Values)
{
    /// <summary>A bucket whose content is in memory, ordered by key.</summary>
    public static BoltBucket From(string name, params (byte[] Key, byte[] Value)[] pairs) => new(
        name,
        pairs.Length,
        index => pairs[index].Key,
        index => pairs[index].Value.Length,
        pairs.Select(pair => (ReadOnlyMemory<byte>)pair.Value).ToAsyncEnumerable());
}

/// <summary>Writes a bbolt file from front to back. All pages are laid out first, so that the length is known before any value.</summary>
/// <remarks>
/// This lets a snapshot in etcd's format be streamed without a temporary file. The constructor builds each bucket's B+tree bottom-up from
/// sizes alone. The file has two meta pages, an empty free list, each bucket's pages, and last the root bucket that names them.
/// </remarks>
public sealed class BoltWriter
{
    private const int PageBytes = 4096;
    private const int FreeListPage = 2;

    /// <summary>
    /// A leaf grows into overflow pages until it has this many pairs. Otherwise values just over 2 KiB would double the file.
    /// </summary>
    private const int LeafPairsMin = 4;

    /// <summary>The maximum children of a branch page. With etcd's keys of up to 18 bytes, that many fill one page.</summary>
    private const int ChildrenMax = 120;

    private static readonly byte[] Padding = new byte[PageBytes];

    private readonly List<Tree> trees = [];
    private long pageCount = FreeListPage + 1;

    public BoltWriter(IEnumerable<BoltBucket> buckets)
    {
        trees.AddRange(buckets.OrderBy(bucket => bucket.Name, StringComparer.Ordinal).Select(bucket => LayOut(bucket, flags: 0)));
        var roots = trees.Select(tree => (Encoding.UTF8.GetBytes(tree.Bucket.Name), MemoryMarshal.AsBytes([tree.Root, 0L]).ToArray()));
        trees.Add(LayOut(BoltBucket.From(string.Empty, [.. roots]), BoltLeafElement.BucketFlag));
    }

    /// <summary>The file's length in bytes.</summary>
    public long Length => pageCount * PageBytes;

    /// <summary>Produces the file in pieces of any size.</summary>
    /// <param name="note">Our own metadata, stored in unused space of the first pages. At most <see cref="NoteBytes"/> bytes.</param>
    public async IAsyncEnumerable<ReadOnlyMemory<byte>> EncodeAsync(byte[] note)
    {
        yield return EncodeMetaAndFreeList(note);
        foreach (var tree in trees)
        {
            await using var values = tree.Bucket.Values.GetAsyncEnumerator();
            foreach (var page in tree.Pages)
            {
                yield return EncodeElements(tree, page);
                for (var index = 0; index < page.Count; index++)
                {
                    yield return tree.Bucket.KeyAt(page.PairAt(index));
                    if (page.Children is null)
                    {
                        var sizeOk = await values.MoveNextAsync() && values.Current.Length == tree.Bucket.ValueBytesAt(page.PairAt(index));
                        Invariant.Check(sizeOk, $"Value {page.PairAt(index)} of bucket {tree.Bucket.Name} has an unexpected size.");
                        yield return values.Current;
                    }
                }

                yield return Padding.AsMemory(0, (PagesFor(page.Bytes) * PageBytes) - page.Bytes);
            }
        }
    }

    private static int PagesFor(int bytes) => (bytes + PageBytes - 1) / PageBytes;

    private static byte[] EncodeElements(Tree tree, Page page)
    {
        var bytes = new byte[PageHeaderBytes + (page.Count * ElementBytes)];
        var kind = page.Children is null ? BoltPageKind.Leaf : BoltPageKind.Branch;
        MemoryMarshal.Write(bytes, new BoltPageHeader(page.Id, kind, (ushort)page.Count, (uint)PagesFor(page.Bytes) - 1));
        var dataOffset = (uint)bytes.Length;
        for (var index = 0; index < page.Count; index++)
        {
            var offset = PageHeaderBytes + (index * ElementBytes);
            var keyBytes = (uint)tree.Bucket.KeyAt(page.PairAt(index)).Length;
            if (page.Children is { } children)
            {
                MemoryMarshal.Write(bytes.AsSpan(offset), new BoltBranchElement(dataOffset - (uint)offset, keyBytes, children[index].Id));
                dataOffset += keyBytes;
            }
            else
            {
                var valueBytes = (uint)tree.Bucket.ValueBytesAt(page.PairAt(index));
                MemoryMarshal.Write(bytes.AsSpan(offset), new BoltLeafElement(tree.Flags, dataOffset - (uint)offset, keyBytes, valueBytes));
                dataOffset += keyBytes + valueBytes;
            }
        }

        return bytes;
    }

    private byte[] EncodeMetaAndFreeList(byte[] note)
    {
        var bytes = new byte[(FreeListPage + 1) * PageBytes];
        var meta = new BoltMeta { PageBytes = PageBytes, Root = trees[^1].Root, FreeList = FreeListPage, Pages = pageCount };
        for (var id = 0; id < FreeListPage; id++)
        {
            MemoryMarshal.Write(bytes.AsSpan(id * PageBytes), new BoltPageHeader(id, BoltPageKind.Meta, 0, 0));
            MemoryMarshal.Write(bytes.AsSpan((id * PageBytes) + PageHeaderBytes), (meta with { Transaction = (ulong)id }).Seal());
        }

        MemoryMarshal.Write(bytes.AsSpan(FreeListPage * PageBytes), new BoltPageHeader(FreeListPage, BoltPageKind.FreeList, 0, 0));
        note.CopyTo(bytes.AsSpan(NoteOffset, NoteBytes));
        return bytes;
    }

    private Tree LayOut(BoltBucket bucket, uint flags)
    {
        var level = LayOutLeaves(bucket);
        var tree = new Tree(bucket, flags, [.. level]);
        while (level.Count > 1)
        {
            level = LayOutBranches(bucket, level);
            tree.Pages.AddRange(level);
        }

        return tree;
    }

    private List<Page> LayOutLeaves(BoltBucket bucket)
    {
        var leaves = new List<Page>();
        var first = 0;
        var bytes = PageHeaderBytes;
        for (var index = 0; index < bucket.Count; index++)
        {
            var size = ElementBytes + bucket.KeyAt(index).Length + bucket.ValueBytesAt(index);
            if (index - first >= LeafPairsMin && PagesFor(bytes + size) > PagesFor(bytes))
            {
                leaves.Add(Allocate(first, index - first, bytes, children: null));
                first = index;
                bytes = PageHeaderBytes;
            }

            bytes += size;
        }

        leaves.Add(Allocate(first, bucket.Count - first, bytes, children: null));
        return leaves;
    }

    // Children are spread evenly, because bbolt panics when it rebalances below a branch with a single child.
    private List<Page> LayOutBranches(BoltBucket bucket, List<Page> lowerLevel)
    {
        var branches = new List<Page>();
        var first = 0;
        for (var branchesLeft = (lowerLevel.Count + ChildrenMax - 1) / ChildrenMax; branchesLeft > 0; branchesLeft--)
        {
            var children = lowerLevel.GetRange(first, (lowerLevel.Count - first) / branchesLeft);
            var bytes = PageHeaderBytes + children.Sum(child => ElementBytes + bucket.KeyAt(child.First).Length);
            branches.Add(Allocate(children[0].First, children.Count, bytes, children));
            first += children.Count;
        }

        return branches;
    }

    private Page Allocate(int first, int count, int bytes, List<Page>? children)
    {
        var page = new Page(pageCount, first, count, bytes, children);
        pageCount += PagesFor(bytes);
        return page;
    }

    /// <param name="First">The index of the first pair in or below this page.</param>
    /// <param name="Children">Null for a leaf.</param>
    private sealed record Page(long Id, int First, int Count, int Bytes, List<Page>? Children)
    {
        public int PairAt(int element) => Children?[element].First ?? (First + element);
    }

    /// <param name="Pages">In the order of the file: leaves first, the root last.</param>
    private sealed record Tree(BoltBucket Bucket, uint Flags, List<Page> Pages)
    {
        public long Root => Pages[^1].Id;
    }
}
