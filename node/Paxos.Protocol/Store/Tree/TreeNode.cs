namespace Paxos.Protocol.Store.Tree;

/// <summary>
/// A node of the index. Only the edit that created it, its owner, may change it in place.
/// </summary>
internal abstract class TreeNode(object owner)
{
    /// <summary>
    /// The maximum number of entries. Wide nodes make the tree flat; narrow ones make copying a path cheap. One write among 100,000 keys
    /// copies three nodes of half a kilobyte.
    /// </summary>
    public const int Capacity = 32;

    /// <summary>
    /// The minimum number of entries, except in the root and on the right edge. It is a quarter and not a half, so that a key that is
    /// repeatedly added and removed does not split and join the same nodes each time.
    /// </summary>
    public const int CountMin = Capacity / 4;

    /// <summary>
    /// The keys of the entries, ascending. That of a child is a lower bound of the child's keys.
    /// </summary>
    public readonly byte[][] Keys = new byte[Capacity][];

    public int Count;

    /// <summary>The number of keys below this node that exist at present.</summary>
    public int LiveKeys;

    /// <summary>The edit that created this node.</summary>
    public object Owner { get; } = owner;

    /// <summary>The index of the entry with <paramref name="key"/>, or the complement of the index at which to insert it.</summary>
    public int Search(ReadOnlySpan<byte> key)
    {
        var low = 0;
        var high = Count - 1;
        while (low <= high)
        {
            var middle = (low + high) >>> 1;
            var order = key.SequenceCompareTo(Keys[middle]);
            if (order == 0)
            {
                return middle;
            }

            if (order < 0)
            {
                high = middle - 1;
            }
            else
            {
                low = middle + 1;
            }
        }

        return ~low;
    }

    /// <summary>A copy that <paramref name="newOwner"/> may change.</summary>
    public abstract TreeNode Copy(object newOwner);

    /// <summary>
    /// Moves the entries from <paramref name="index"/> on into a new node, the next one of the same level.
    /// </summary>
    public abstract TreeNode SplitAt(int index);

    /// <summary>Takes entries from the start of <paramref name="right"/>, the next node of the same level.</summary>
    public abstract void TakeFrom(TreeNode right, int count);

    /// <summary>Takes entries from the end of <paramref name="left"/>, the previous node of the same level.</summary>
    public abstract void TakeFromEnd(TreeNode left, int count);
}

/// <summary>The common part of leaves and inner nodes: entries with a key and an item.</summary>
internal abstract class EntryNode<TItem>(object owner) : TreeNode(owner)
    where TItem : class
{
    /// <summary>The items, in the order of their keys.</summary>
    public readonly TItem[] Items = new TItem[Capacity];

    /// <summary>Inserts an entry at <paramref name="index"/>.</summary>
    public void Insert(int index, byte[] key, TItem item)
    {
        Array.Copy(Keys, index, Keys, index + 1, Count - index);
        Array.Copy(Items, index, Items, index + 1, Count - index);
        Keys[index] = key;
        Items[index] = item;
        Count++;
        LiveKeys += LiveKeysOf(item);
    }

    /// <summary>Removes <paramref name="count"/> entries from <paramref name="index"/> on.</summary>
    public void Remove(int index, int count)
    {
        for (var i = index; i < index + count; i++)
        {
            LiveKeys -= LiveKeysOf(Items[i]);
        }

        var after = index + count;
        Array.Copy(Keys, after, Keys, index, Count - after);
        Array.Copy(Items, after, Items, index, Count - after);

        // Unused entries must not keep objects in memory.
        Array.Clear(Keys, Count - count, count);
        Array.Clear(Items, Count - count, count);
        Count -= count;
    }

    public override TreeNode Copy(object newOwner)
    {
        var copy = New(newOwner);
        Array.Copy(Keys, copy.Keys, Count);
        Array.Copy(Items, copy.Items, Count);
        copy.Count = Count;
        copy.LiveKeys = LiveKeys;
        return copy;
    }

    public override TreeNode SplitAt(int index)
    {
        var right = New(Owner);
        right.TakeFromEnd(this, Count - index);
        return right;
    }

    public override void TakeFrom(TreeNode right, int count) => Move((EntryNode<TItem>)right, 0, Count, count);

    public override void TakeFromEnd(TreeNode left, int count) =>
        Move((EntryNode<TItem>)left, left.Count - count, 0, count);

    /// <summary>The number of live keys in or below an item.</summary>
    protected abstract int LiveKeysOf(TItem item);

    /// <summary>An empty node of the same kind.</summary>
    protected abstract EntryNode<TItem> New(object newOwner);

    private void Move(EntryNode<TItem> source, int sourceIndex, int index, int count)
    {
        Array.Copy(Keys, index, Keys, index + count, Count - index);
        Array.Copy(Items, index, Items, index + count, Count - index);
        Array.Copy(source.Keys, sourceIndex, Keys, index, count);
        Array.Copy(source.Items, sourceIndex, Items, index, count);
        Count += count;
        for (var i = index; i < index + count; i++)
        {
            LiveKeys += LiveKeysOf(Items[i]);
        }

        source.Remove(sourceIndex, count);
    }
}

/// <summary>A node above the leaves. Each child's key is a lower bound of the keys in it.</summary>
internal sealed class InnerNode(object owner) : EntryNode<TreeNode>(owner)
{
    /// <summary>The index of the child that may contain <paramref name="key"/>.</summary>
    public int ChildIndex(ReadOnlySpan<byte> key)
    {
        var found = Search(key);
        return found >= 0 ? found : Math.Max(~found - 1, 0);
    }

    protected override int LiveKeysOf(TreeNode item) => item.LiveKeys;

    protected override EntryNode<TreeNode> New(object newOwner) => new InnerNode(newOwner);
}

/// <summary>A leaf: keys and their histories.</summary>
internal sealed class LeafNode(object owner) : EntryNode<KeyHistory>(owner)
{
    /// <summary>Replaces the history at <paramref name="index"/>.</summary>
    public void Replace(int index, KeyHistory history)
    {
        LiveKeys += LiveKeysOf(history) - LiveKeysOf(Items[index]);
        Keys[index] = history.KeyBytes;
        Items[index] = history;
    }

    protected override int LiveKeysOf(KeyHistory item) => item.IsLive ? 1 : 0;

    protected override EntryNode<KeyHistory> New(object newOwner) => new LeafNode(newOwner);
}
