namespace Paxos.Store.Engine;

/// <summary>The union of some key ranges, such as all those that a user's roles may read. It is immutable.</summary>
internal sealed class RangeSet
{
    // Sorted, and neither overlapping nor adjacent, so that whatever the union contains lies within one of them.
    private readonly List<KeyRange> merged = [];

    public RangeSet(IEnumerable<KeyRange> ranges)
    {
        foreach (var input in ranges.OrderBy(range => range.From, KeyComparer.Instance))
        {
            var range = input.IsSingle ? input with { RangeEnd = (byte[])[.. input.From.Span, 0] } : input;
            if (merged.Count == 0 || !EndsAtOrAfter(merged[^1], range.From))
            {
                merged.Add(range);
            }
            else if (range.IsUnbounded || !EndsAtOrAfter(merged[^1], range.RangeEnd))
            {
                merged[^1] = merged[^1] with { RangeEnd = range.RangeEnd };
            }
        }
    }

    /// <summary>Every key.</summary>
    public static RangeSet All { get; } = new([KeyRange.OfPrefix(default)]);

    /// <summary>The number of ranges after merging.</summary>
    public int Count => merged.Count;

    /// <summary>Whether the set contains the entire range. An inverted range is treated as just its first key.</summary>
    public bool Contains(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> rangeEnd = default) =>
        FindContaining(key.Span) is { } stored
            && (new KeyRange(key, rangeEnd).IsUnbounded ? stored.IsUnbounded : EndsAtOrAfter(stored, rangeEnd));

    /// <summary>Whether the set contains all the keys. It looks at one key for each of its ranges, however many a lease has.</summary>
    public bool Contains(PackedKeySet keys)
    {
        var key = keys.Min;
        while (!key.IsEmpty && FindContaining(key.Span) is { } range)
        {
            key = range.IsUnbounded ? default : keys.Ceiling(range.RangeEnd);
        }

        return key.IsEmpty;
    }

    /// <summary>The intersection of the set with a range, in key order. The range must have an end (not be a single key).</summary>
    public IEnumerable<KeyRange> Within(KeyRange range)
    {
        for (var index = Math.Max(0, CountStartingAtOrBefore(range.From.Span) - 1); index < merged.Count; index++)
        {
            var stored = merged[index];
            if (!range.EndsAbove(stored.From.Span))
            {
                yield break;
            }

            var overlap = new KeyRange(
                stored.From.Span.SequenceCompareTo(range.From.Span) > 0 ? stored.From : range.From,
                stored.IsUnbounded || (!range.IsUnbounded && EndsAtOrAfter(stored, range.RangeEnd)) ? range.RangeEnd : stored.RangeEnd);
            if (overlap.EndsAbove(overlap.From.Span))
            {
                yield return overlap;
            }
        }
    }

    private static bool EndsAtOrAfter(KeyRange range, ReadOnlyMemory<byte> bound) =>
        range.IsUnbounded || range.RangeEnd.Span.SequenceCompareTo(bound.Span) >= 0;

    private KeyRange? FindContaining(ReadOnlySpan<byte> key) =>
        CountStartingAtOrBefore(key) is > 0 and var count && merged[count - 1].EndsAbove(key) ? merged[count - 1] : null;

    // The number of ranges that start at or before a key.
    private int CountStartingAtOrBefore(ReadOnlySpan<byte> key)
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
