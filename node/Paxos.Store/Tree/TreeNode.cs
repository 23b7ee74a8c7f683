using System.Buffers.Binary;
using Paxos.Store.Versions;

namespace Paxos.Store.Tree;

/// <summary>A node of the key index, a B+tree. Only the edit that created it, its owner, may change it in place.</summary>
/// <remarks>
/// Each key lies elsewhere in memory, so comparing with one misses the processor's cache. A node therefore has the prefix that all its keys
/// share, and of each key the next eight bytes as a number, its head. A search reads a key only where the heads are equal (Graefe and
/// Larson, "B-tree Indexes and CPU Caches", 2001).
/// </remarks>
internal abstract class TreeNode(object owner)
{
    /// <summary>The maximum number of entries. Wide nodes make the tree flat; narrow ones make copying a path cheap.</summary>
    public const int Capacity = 32;

    /// <summary>
    /// The minimum number of entries, except in the root and on the right edge. It is a quarter and not a half, so that a key that is
    /// repeatedly added and removed does not split and join the same nodes each time.
    /// </summary>
    public const int CountMin = Capacity / 4;

    /// <summary>The approximate memory of a node.</summary>
    public const int Bytes = 850;

    public int Count;

    /// <summary>The number of keys below this node that exist currently.</summary>
    public int LiveKeys;

    /// <summary>The bytes of those keys and their newest values.</summary>
    public long LiveBytes;

    /// <summary>The number of keys below this node, including deleted ones: what a walk visits.</summary>
    public int AllKeys;

    private const int PrefixBytesMax = 256;

    private byte[] prefix = [];
    private Entries<ulong> heads;

    /// <summary>The edit that created this node.</summary>
    public object Owner { get; private set; } = owner;

    /// <summary>The key of an entry; they ascend. That of a child is a lower bound of the child's keys.</summary>
    public abstract ReadOnlySpan<byte> KeyAt(int index, VersionPages pages);

    /// <summary>An entry's part of <see cref="LiveKeys"/>.</summary>
    public abstract int LiveKeysAt(int index);

    /// <summary>An entry's part of <see cref="AllKeys"/>.</summary>
    public abstract int AllKeysAt(int index);

    /// <summary>An entry's part of <see cref="LiveBytes"/>.</summary>
    public abstract long LiveBytesAt(int index, VersionPages pages);

    /// <summary>Adds an entry to this node's totals; a sign of -1 subtracts it.</summary>
    public void Sum(int index, int sign, VersionPages pages)
    {
        LiveKeys += sign * LiveKeysAt(index);
        AllKeys += sign * AllKeysAt(index);
        LiveBytes += sign * LiveBytesAt(index, pages);
    }

    /// <summary>The index of the entry with <paramref name="key"/>, or the complement of the index at which to insert it.</summary>
    public int Search(ReadOnlySpan<byte> key, VersionPages pages)
    {
        if (!key.StartsWith(prefix))
        {
            return key.SequenceCompareTo(prefix) < 0 ? ~0 : ~Count;
        }

        var head = HeadOf(key);
        var low = 0;
        var high = Count - 1;
        while (low <= high)
        {
            var middle = (low + high) >>> 1;
            var comparison = head == heads[middle] ? key.SequenceCompareTo(KeyAt(middle, pages)) : head.CompareTo(heads[middle]);
            if (comparison == 0)
            {
                return middle;
            }

            (low, high) = comparison < 0 ? (low, middle - 1) : (middle + 1, high);
        }

        return ~low;
    }

    /// <summary>A copy that <paramref name="newOwner"/> may change.</summary>
    public TreeNode Copy(object newOwner)
    {
        var copy = (TreeNode)MemberwiseClone();
        copy.Owner = newOwner;
        return copy;
    }

    /// <summary>An empty node of the same kind and owner.</summary>
    public abstract TreeNode NewSibling();

    /// <summary>Moves <paramref name="count"/> entries of a neighbour on the same level to <paramref name="index"/>.</summary>
    public abstract void Take(TreeNode source, int sourceIndex, int index, int count, VersionPages pages);

    /// <summary>Moves the heads of <paramref name="count"/> entries that have moved.</summary>
    protected void MoveHeads(int from, int to, int count) => heads[from..(from + count)].CopyTo(heads[to..]);

    /// <summary>Recomputes the head of the entry at <paramref name="index"/> after its key changed.</summary>
    protected void UpdateHead(int index, VersionPages pages)
    {
        var key = KeyAt(index, pages);
        if (key.StartsWith(prefix))
        {
            heads[index] = HeadOf(key);
        }
        else
        {
            UpdateHeads(pages);
        }
    }

    protected void UpdateHeads(VersionPages pages)
    {
        var first = Count == 0 ? [] : KeyAt(0, pages);
        prefix = Count == 0 ? [] : first[..Math.Min(PrefixBytesMax, first.CommonPrefixLength(KeyAt(Count - 1, pages)))].ToArray();
        for (var index = 0; index < Count; index++)
        {
            heads[index] = HeadOf(KeyAt(index, pages));
        }
    }

    private ulong HeadOf(ReadOnlySpan<byte> key)
    {
        var suffix = key[prefix.Length..];
        if (!BinaryPrimitives.TryReadUInt64BigEndian(suffix, out var head))
        {
            for (var index = 0; index < suffix.Length; index++)
            {
                head |= (ulong)suffix[index] << (56 - (8 * index));
            }
        }

        return head;
    }
}

/// <summary>An array inside its node, which is then a single object.</summary>
[System.Runtime.CompilerServices.InlineArray(TreeNode.Capacity)]
internal struct Entries<TItem>
{
    private TItem first;
}
