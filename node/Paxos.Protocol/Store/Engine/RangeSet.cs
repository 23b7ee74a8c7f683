namespace Paxos.Protocol.Store.Engine;

/// <summary>The union of some ranges of keys.</summary>
internal sealed class RangeSet
{
    // Sorted, and neither overlapping nor adjacent, so that whatever the union contains lies within one of them.
    private readonly List<KeyRange> merged = [];

    public RangeSet(IEnumerable<KeyRange> ranges)
    {
        foreach (var given in ranges.OrderBy(range => range.From, KeyComparer.Instance))
        {
            var range = given.IsSingle ? given with { RangeEnd = (byte[])[.. given.From.Span, 0] } : given;
            if (merged.Count == 0 || !Reaches(merged[^1], range.From))
            {
                merged.Add(range);
            }
            else if (range.IsUnbounded || !Reaches(merged[^1], range.RangeEnd))
            {
                merged[^1] = merged[^1] with { RangeEnd = range.RangeEnd };
            }
        }
    }

    /// <summary>Every key.</summary>
    public static RangeSet All { get; } = new([KeyRange.OfPrefix(default)]);

    /// <summary>The number of ranges after merging.</summary>
    public int Count => merged.Count;

    /// <summary>Whether it contains all of a range. One that ends before it starts counts as its first key.</summary>
    public bool Contains(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> rangeEnd = default) =>
        Find(key.Span) is { } own && (new KeyRange(key, rangeEnd).IsUnbounded ? own.IsUnbounded : Reaches(own, rangeEnd));

    /// <summary>Whether it contains all keys. Those of a lease mostly lie within one range, and are then not visited.</summary>
    public bool Contains(SortedSet<byte[]> keys) =>
        keys.Count == 0 || Find(keys.Min)?.EndsAbove(keys.Max) == true || keys.All(key => Find(key) is not null);

    /// <summary>The parts of a range that it contains, in their order. Not for a single key.</summary>
    public IEnumerable<KeyRange> Within(KeyRange range)
    {
        for (var index = Math.Max(0, CountUpTo(range.From.Span) - 1); index < merged.Count; index++)
        {
            var own = merged[index];
            if (!range.EndsAbove(own.From.Span))
            {
                yield break;
            }

            var part = new KeyRange(
                own.From.Span.SequenceCompareTo(range.From.Span) > 0 ? own.From : range.From,
                own.IsUnbounded || (!range.IsUnbounded && Reaches(own, range.RangeEnd)) ? range.RangeEnd : own.RangeEnd);
            if (part.EndsAbove(part.From.Span))
            {
                yield return part;
            }
        }
    }

    private static bool Reaches(KeyRange range, ReadOnlyMemory<byte> bound) =>
        range.IsUnbounded || range.RangeEnd.Span.SequenceCompareTo(bound.Span) >= 0;

    private KeyRange? Find(ReadOnlySpan<byte> key) =>
        CountUpTo(key) is > 0 and var count && merged[count - 1].EndsAbove(key) ? merged[count - 1] : null;

    // The ranges that start at or before a key.
    private int CountUpTo(ReadOnlySpan<byte> key)
    {
        var low = 0;
        var high = merged.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = merged[middle].From.Span.SequenceCompareTo(key) <= 0 ? (middle + 1, high) : (low, middle);
        }

        return low;
    }
}
