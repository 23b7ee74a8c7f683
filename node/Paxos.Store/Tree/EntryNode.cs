using Paxos.Store.Versions;

namespace Paxos.Store.Tree;

/// <summary>
/// The base class of the leaves and inner nodes of the store's key index, a copy-on-write B+tree: an array of items, sorted by key.
/// </summary>
/// <remarks>
/// Leaves hold only the ids of key versions, so methods take the <see cref="VersionPages"/> from which keys and values are read. Each
/// change must also update two things in <c>TreeNode</c>: the subtree's totals of live (not deleted) keys and bytes, and the heads, which
/// cache eight bytes of each key for fast searches. <c>owner</c> is a token that the tree's writer replaces whenever it hands out an
/// immutable copy of the tree. A node with an older token is copied before it is changed.
/// </remarks>
internal abstract class EntryNode<TItem>(object owner) : TreeNode(owner)
    where TItem : struct
{
    public Entries<TItem> Items;

    /// <summary>Inserts an entry at <paramref name="index"/>.</summary>
    public void Insert(int index, TItem item, VersionPages pages)
    {
        Shift(index, index + 1);
        Items[index] = item;

        // Sum adds the entry to this node's totals; with -1 it subtracts the entry.
        Sum(index, 1, pages);
        UpdateHead(index, pages);
    }

    /// <summary>Removes <paramref name="count"/> entries from <paramref name="index"/> on.</summary>
    public void Remove(int index, int count, VersionPages pages)
    {
        for (var removed = index; removed < index + count; removed++)
        {
            Sum(removed, -1, pages);
        }

        Shift(index + count, index);

        // Unused entries must not keep objects in memory.
        Items[Count..(Count + count)].Clear();
    }

    /// <summary>Moves entries from a sibling node into this one.</summary>
    public override void Take(TreeNode source, int sourceIndex, int index, int count, VersionPages pages)
    {
        var other = (EntryNode<TItem>)source;
        Shift(index, index + count);
        other.Items[sourceIndex..(sourceIndex + count)].CopyTo(Items[index..]);
        var sourceKeysBefore = other.LiveKeys;
        var sourceBytesBefore = other.LiveBytes;
        var sourceAllKeysBefore = other.AllKeys;
        other.Remove(sourceIndex, count, pages);
        AllKeys += sourceAllKeysBefore - other.AllKeys;
        LiveKeys += sourceKeysBefore - other.LiveKeys;
        LiveBytes += sourceBytesBefore - other.LiveBytes;
        UpdateHeads(pages);
        other.UpdateHeads(pages);
    }

    private void Shift(int from, int to)
    {
        Items[from..Count].CopyTo(Items[to..]);
        MoveHeads(from, to, Count - from);
        Count += to - from;
    }
}

/// <summary>A node above the leaves. Each child's key is a lower bound of the keys in it.</summary>
internal sealed class InnerNode(object owner) : EntryNode<(byte[] Key, TreeNode Node)>(owner)
{
    /// <summary>The index of the child that may contain <paramref name="key"/>.</summary>
    public int ChildIndex(ReadOnlySpan<byte> key, VersionPages pages)
    {
        var found = Search(key, pages);
        return found >= 0 ? found : Math.Max(~found - 1, 0);
    }

    /// <summary>Changes the lower bound of a child. It is copied, because it may outlive the key that it was taken from.</summary>
    public void SetKey(int index, ReadOnlySpan<byte> key, VersionPages pages)
    {
        Items[index].Key = key.ToArray();
        UpdateHead(index, pages);
    }

    public override ReadOnlySpan<byte> KeyAt(int index, VersionPages pages) => Items[index].Key;

    public override TreeNode NewSibling() => new InnerNode(Owner);

    public override int LiveKeysAt(int index) => Items[index].Node.LiveKeys;

    public override int AllKeysAt(int index) => Items[index].Node.AllKeys;

    public override long LiveBytesAt(int index, VersionPages pages) => Items[index].Node.LiveBytes;
}

/// <summary>A leaf: the versions of its keys.</summary>
internal sealed class LeafNode(object owner) : EntryNode<VersionIds>(owner)
{
    /// <summary>Replaces the versions of the key at <paramref name="index"/>.</summary>
    public void Replace(int index, VersionIds ids, VersionPages pages)
    {
        Sum(index, -1, pages);
        Items[index] = ids;
        Sum(index, 1, pages);
    }

    public override ReadOnlySpan<byte> KeyAt(int index, VersionPages pages) => pages.ReadKey(Items[index].Newest).Span;

    public override TreeNode NewSibling() => new LeafNode(Owner);

    public override int LiveKeysAt(int index) => Items[index].Newest.IsTombstone ? 0 : 1;

    public override int AllKeysAt(int index) => 1;

    public override long LiveBytesAt(int index, VersionPages pages) =>
        Items[index].Newest is { IsTombstone: false } id ? pages.Read(id, out var key).Value.Length + key.Length : 0;
}
