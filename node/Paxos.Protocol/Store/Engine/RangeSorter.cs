using System.Buffers.Binary;
using Paxos.Protocol.Store.Tree;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// Sorts the keys of a range; those that are equal in the field stay in the order of their bytes. It is a heap, so that sorting can pause
/// after any key, and that a range with a limit keeps no more keys than it returns.
/// </summary>
internal sealed class RangeSorter(RangeOperation range, VersionPages pages, int capacity) : IComparer<RangeSorter.Item>
{
    /// <summary>The bytes needed per key: its heap entry, and then its id in the result.</summary>
    public const int KeyBytes = 32;

    private PriorityQueue<byte, Item>? heap;
    private int added;

    public int Count => heap?.Count ?? 0;

    /// <summary>Whether a range needs no sorting.</summary>
    public static bool IsInKeyOrder(RangeOperation range) => range is { SortBy: KeyField.Key, IsDescending: false };

    /// <summary>How many of <paramref name="keys"/> are kept: one more than the limit shows that there are more.</summary>
    public static int CountKept(RangeOperation range, long keys) => (int)(range.Limit > 0 && range.Limit < keys ? range.Limit + 1 : keys);

    /// <summary>Adds a key, which must be above all earlier ones.</summary>
    public void Add(KeyHistory history, long at, in KeyVersion version)
    {
        var number = range.SortBy switch
        {
            KeyField.Key => added,
            KeyField.Version => version.Version,
            KeyField.CreateRevision => version.CreateRevision,
            KeyField.ModRevision => version.ModRevision,
            KeyField.Value => StartOf(version.Value.Read().Span),
            _ => 0,
        };
        var item = new Item(number, history.FindAt(at), added++);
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

    /// <summary>Removes the last key of the order.</summary>
    public VersionId TakeLast() => heap!.TryDequeue(out _, out var item) ? item.Id : default;

    /// <summary>The reverse of the range's order, because a heap gives its least item first.</summary>
    public int Compare(Item x, Item y)
    {
        var order = range.SortBy == KeyField.Value && x.Number == y.Number
            ? pages.Read(x.Id).Value.Read().Span.SequenceCompareTo(pages.Read(y.Id).Value.Read().Span)
            : x.Number.CompareTo(y.Number);
        if (order == 0)
        {
            return y.Position.CompareTo(x.Position);
        }

        return range.IsDescending ? order : -order;
    }

    // A number in the order of the first eight bytes, so that most comparisons read no value again.
    private static long StartOf(ReadOnlySpan<byte> value)
    {
        Span<byte> start = stackalloc byte[sizeof(long)];
        value[..Math.Min(value.Length, start.Length)].CopyTo(start);
        return BinaryPrimitives.ReadInt64BigEndian(start) ^ long.MinValue;
    }

    [System.Runtime.InteropServices.StructLayout(System.Runtime.InteropServices.LayoutKind.Sequential, Pack = 4)]
    internal readonly record struct Item(long Number, VersionId Id, int Position);
}
