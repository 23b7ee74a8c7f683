namespace Paxos.Protocol.Store.Tree;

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
