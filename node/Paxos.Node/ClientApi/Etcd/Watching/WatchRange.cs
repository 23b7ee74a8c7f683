using Google.Protobuf;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>A range of keys in etcd's form: an empty end means one key, and a zero byte as the end means no upper end.</summary>
/// <param name="Key">The first key, never empty.</param>
/// <param name="End">The end, exclusive.</param>
internal readonly record struct WatchRange(ByteString Key, ByteString End)
{
    private static readonly ByteString Zero = ByteString.CopyFrom(0);

    public bool IsOneKey => End.IsEmpty;

    /// <summary>Whether it has no upper end.</summary>
    public bool IsOpen => End.Length == 1 && End[0] == 0;

    /// <summary>Whether the range contains no key.</summary>
    public bool IsEmpty => !IsOneKey && !IsOpen && Key.Span.SequenceCompareTo(End.Span) >= 0;

    /// <summary>The range of a request, where an empty key means the smallest one.</summary>
    public static WatchRange FromRequest(ByteString key, ByteString end) => new(key.IsEmpty ? Zero : key, end);

    public bool Contains(ByteString key) => IsOneKey
        ? Key == key
        : key.Span.SequenceCompareTo(Key.Span) >= 0 && (IsOpen || key.Span.SequenceCompareTo(End.Span) < 0);

    public bool Overlaps(WatchRange other) => Contains(other.Key) || other.Contains(Key);

    /// <summary>Whether this range contains all of another one.</summary>
    public bool Covers(WatchRange other) =>
        this == other || (!IsOneKey && Key.Span.SequenceCompareTo(other.Key.Span) <= 0 && !EndsBefore(other));

    /// <summary>The smallest range that contains both.</summary>
    public WatchRange With(WatchRange other)
    {
        if (Covers(other))
        {
            return this;
        }

        var key = Key.Span.SequenceCompareTo(other.Key.Span) <= 0 ? Key : other.Key;
        return new WatchRange(key, EndsBefore(other) ? other.UpperEnd : UpperEnd);
    }

    // The end of a single key is the next possible key.
    private ByteString UpperEnd => IsOneKey ? ByteString.CopyFrom([.. Key.Span, 0]) : End;

    private bool EndsBefore(WatchRange other) =>
        !IsOpen && (other.IsOpen || UpperEnd.Span.SequenceCompareTo(other.UpperEnd.Span) < 0);
}
