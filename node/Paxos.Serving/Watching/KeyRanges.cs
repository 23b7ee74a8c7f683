using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>Ordering, overlap and union of the key ranges of watches.</summary>
internal static class KeyRanges
{
    public static KeyRange All { get; } = new(KeyRange.Unbounded, KeyRange.Unbounded);

    public static Comparer<KeyRange> Order { get; } = Comparer<KeyRange>.Create(static (one, other) =>
        one.From.Span.SequenceCompareTo(other.From.Span) is not 0 and var order
            ? order
            : one.RangeEnd.Span.SequenceCompareTo(other.RangeEnd.Span));

    public static bool Overlaps(this KeyRange range, KeyRange other) => range.Contains(other.From.Span) || other.Contains(range.From.Span);

    public static bool Covers(this KeyRange range, KeyRange other) =>
        range.Contains(other.From.Span) && (other.IsSingle || !range.EndsBefore(other));

    public static bool EndsBefore(this KeyRange range, KeyRange other) =>
        !range.IsUnbounded && (other.IsUnbounded || UpperEndOf(range).Span.SequenceCompareTo(UpperEndOf(other).Span) < 0);

    /// <summary>The smallest range that contains both.</summary>
    public static KeyRange With(this KeyRange range, KeyRange other) => range.Covers(other) ? range : new(
        range.From.Span.SequenceCompareTo(other.From.Span) <= 0 ? range.From : other.From,
        UpperEndOf(range.EndsBefore(other) ? other : range));

    // The end of a single key is the next possible key.
    private static ReadOnlyMemory<byte> UpperEndOf(KeyRange range) => range.IsSingle ? (byte[])[.. range.From.Span, 0] : range.RangeEnd;
}
