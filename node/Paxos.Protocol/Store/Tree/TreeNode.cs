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
