using System.Buffers.Binary;
using Paxos.Store.Tree;
using Paxos.Store.Versions;

namespace Paxos.Store.Engine;

/// <summary>
/// Sorts the keys of a range by the requested field; ties stay in key order. It uses a heap, so that sorting can pause after any key, and a
/// range with a limit keeps only the top keys.
/// </summary>
internal sealed class RangeSorter(RangeOperation range, VersionPages pages, int capacity) : IComparer<RangeSorter.Item>
{
    /// <summary>The bytes needed per key: its heap entry, and then its id in the result.</summary>
    public const int KeyBytes = 32;

    // Only the priorities (Item) carry data. The byte is a dummy element.
    private PriorityQueue<byte, Item>? heap;
    private int addedCount;

    public int Count => heap?.Count ?? 0;

    /// <summary>Whether a range needs no sorting.</summary>
    public static bool IsInKeyOrder(RangeOperation range) => range is { SortBy: KeyField.Key, IsDescending: false };

    /// <summary>
    /// How many of <paramref name="keys"/> the heap keeps: at most the limit plus one. The extra key shows that the result is truncated.
    /// </summary>
    public static int CountKept(RangeOperation range, long keys) => (int)(range.Limit > 0 && range.Limit < keys ? range.Limit + 1 : keys);

    /// <summary>Adds a key, which must be above all earlier ones.</summary>
    public void Add(KeyHistory history, long revision, in KeyVersion version)
    {
        var sortKey = range.SortBy switch
        {
            KeyField.Key => addedCount,
            KeyField.Version => version.Version,
            KeyField.CreateRevision => version.CreateRevision,
            KeyField.ModRevision => version.ModRevision,
            KeyField.Value => ToSortablePrefix(version.Value.Read().Span),
            _ => 0,
        };
        var item = new Item(sortKey, history.FindAt(revision), addedCount++);
        heap ??= new(capacity, this);
        if (range.Limit > 0 && heap.Count > range.Limit)
        {
            heap.EnqueueDequeue(0, item);
        }
        else
        {
            heap.Enqueue(0, item);
        }
    }

    /// <summary>Removes and returns the version that sorts last.</summary>
    public VersionId TakeLast() => heap!.TryDequeue(out _, out var item) ? item.Id : default;

    /// <summary>The reverse of the range's order, because a heap gives its least item first.</summary>
    public int Compare(Item x, Item y)
    {
        var order = range.SortBy == KeyField.Value && x.SortKey == y.SortKey
            ? pages.Read(x.Id).Value.Read().Span.SequenceCompareTo(pages.Read(y.Id).Value.Read().Span)
            : x.SortKey.CompareTo(y.SortKey);
        if (order == 0)
        {
            return y.Position.CompareTo(x.Position);
        }

        return range.IsDescending ? order : -order;
    }

    // Maps a value's first eight bytes to a number that sorts the same way, so that most comparisons need not read the value again.
    private static long ToSortablePrefix(ReadOnlySpan<byte> value)
    {
        Span<byte> prefix = stackalloc byte[sizeof(long)];
        value[..Math.Min(value.Length, prefix.Length)].CopyTo(prefix);
        return BinaryPrimitives.ReadInt64BigEndian(prefix) ^ long.MinValue;
    }

    /// <summary>A heap entry. <c>Position</c> is the key's rank in key order, which breaks ties.</summary>
    [System.Runtime.InteropServices.StructLayout(System.Runtime.InteropServices.LayoutKind.Sequential, Pack = 4)]
    internal readonly record struct Item(long SortKey, VersionId Id, int Position);
}
