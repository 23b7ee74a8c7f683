using Paxos.Store.Versions;

namespace Paxos.Store.Tree;

/// <summary>
/// The index of the store: a B+tree over keys in the order of their bytes (Comer, "The Ubiquitous B-Tree", 1979). A tree that
/// <see cref="KeyTreeEditor.Freeze"/> returned never changes, and any thread may read it.
/// </summary>
internal sealed class KeyTree(TreeNode root, VersionPages pages)
{
    /// <summary>The number of keys that exist currently.</summary>
    public int LiveKeys => Root.LiveKeys;

    public TreeNode Root => root;

    public VersionPages Pages => pages;

    /// <summary>The history of <paramref name="key"/>, or null.</summary>
    public KeyHistory? Find(ReadOnlySpan<byte> key)
    {
        var node = Root;
        while (node is InnerNode inner)
        {
            node = inner.Items[inner.ChildIndex(key, pages)].Node;
        }

        var index = node.Search(key, pages);
        return index < 0 ? null : new KeyHistory(pages, ((LeafNode)node).Items[index]);
    }

    /// <summary>
    /// The histories of <paramref name="key"/> and all keys above it, ascending, including deleted keys. The tree must not be edited
    /// during the enumeration.
    /// </summary>
    public IEnumerable<KeyHistory> From(ReadOnlyMemory<byte> key) => Walk(key, KeyRange.Unbounded);

    /// <summary>
    /// The histories of the keys of <paramref name="range"/>, ascending, including deleted keys. The tree must not be edited during the
    /// enumeration.
    /// </summary>
    public IEnumerable<KeyHistory> Within(KeyRange range)
    {
        // Most reads are of a single key.
        if (range.IsSingle)
        {
            return Find(range.From.Span) is { } history ? [history] : [];
        }

        return Walk(range.From, range.RangeEnd);
    }

    /// <summary>The number of keys of <paramref name="range"/> that exist currently, in logarithmic time.</summary>
    public long CountLive(KeyRange range)
    {
        if (range.IsSingle)
        {
            return Find(range.From.Span) is { IsLive: true } ? 1 : 0;
        }

        return Sum(range, Root.LiveKeys, static (node, index, _) => node.LiveKeysAt(index));
    }

    /// <summary>The bytes of the current keys between two bounds and of their values, in logarithmic time.</summary>
    public long SumLiveBytes(KeyRange range) => Sum(range, Root.LiveBytes, static (node, index, pages) => node.LiveBytesAt(index, pages));

    /// <summary>How many keys <see cref="Within"/> visits at most, in logarithmic time.</summary>
    public long CountAll(KeyRange range) => range.IsSingle ? 1 : Sum(range, Root.AllKeys, static (node, index, _) => node.AllKeysAt(index));

    // The path holds the inner nodes above the current leaf, each with the index of its next child.
    private IEnumerable<KeyHistory> Walk(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> rangeEnd)
    {
        var range = new KeyRange(key, rangeEnd);
        var path = new Stack<(InnerNode Node, int Next)>();
        var leaf = Descend(Root, key, path);
        var found = leaf.Search(key.Span, pages);
        var index = found >= 0 ? found : ~found;
        while (true)
        {
            var isLastLeaf = !range.IsUnbounded && leaf.Count > 0 && !range.EndsAbove(leaf.KeyAt(leaf.Count - 1, pages));
            for (; index < leaf.Count; index++)
            {
                if (isLastLeaf && !range.EndsAbove(leaf.KeyAt(index, pages)))
                {
                    yield break;
                }

                pages.Meter.Visits++;
                yield return new KeyHistory(pages, leaf.Items[index]);
            }

            while (path.Count > 0 && path.Peek().Next == path.Peek().Node.Count)
            {
                path.Pop();
            }

            if (path.Count == 0)
            {
                yield break;
            }

            var (node, next) = path.Pop();
            path.Push((node, next + 1));
            leaf = Descend(node.Items[next].Node, ReadOnlyMemory<byte>.Empty, path);
            index = 0;
        }
    }

    private LeafNode Descend(TreeNode from, ReadOnlyMemory<byte> key, Stack<(InnerNode Node, int Next)> path)
    {
        var node = from;
        while (node is InnerNode inner)
        {
            var index = inner.ChildIndex(key.Span, pages);
            path.Push((inner, index + 1));
            node = inner.Items[index].Node;
        }

        return (LeafNode)node;
    }

    private long Sum(KeyRange range, long total, Func<TreeNode, int, VersionPages, long> weightOf) =>
        Math.Max(0, (range.IsUnbounded ? total : SumBelow(range.RangeEnd.Span, weightOf)) - SumBelow(range.From.Span, weightOf));

    private long SumBelow(ReadOnlySpan<byte> key, Func<TreeNode, int, VersionPages, long> weightOf)
    {
        var sum = 0L;
        var node = Root;
        while (node is InnerNode inner)
        {
            var child = inner.ChildIndex(key, pages);
            for (var i = 0; i < child; i++)
            {
                sum += weightOf(inner, i, pages);
            }

            node = inner.Items[child].Node;
        }

        var leaf = (LeafNode)node;
        var found = leaf.Search(key, pages);
        for (var i = 0; i < (found >= 0 ? found : ~found); i++)
        {
            sum += weightOf(leaf, i, pages);
        }

        return sum;
    }
}
