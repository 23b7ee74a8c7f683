namespace Paxos.Store;

/// <summary>
/// A range of keys, given as in etcd by a key and a range end. With an empty end it is the one key, with a single zero byte every key
/// from the key on, otherwise the keys in [key, end).
/// </summary>
public readonly record struct KeyRange(ReadOnlyMemory<byte> From, ReadOnlyMemory<byte> RangeEnd)
{
    /// <summary>The range end of a range without an upper bound.</summary>
    public static ReadOnlyMemory<byte> Unbounded { get; } = new byte[] { 0 };

    /// <summary>Whether the range is a single key.</summary>
    public bool IsSingle => RangeEnd.IsEmpty;

    /// <summary>Whether the range has no upper bound.</summary>
    public bool IsUnbounded => RangeEnd.Length == 1 && RangeEnd.Span[0] == 0;

    /// <summary>All keys that begin with <paramref name="prefix"/>.</summary>
    public static KeyRange OfPrefix(ReadOnlyMemory<byte> prefix) => prefix.Span.LastIndexOfAnyExcept(byte.MaxValue) is >= 0 and var last
        ? new(prefix, (byte[])[.. prefix.Span[..last], (byte)(prefix.Span[last] + 1)])
        : new(prefix, Unbounded);

    /// <summary>Whether <paramref name="key"/> is below the upper bound. Not valid for a single-key range.</summary>
    public bool EndsAbove(ReadOnlySpan<byte> key) => IsUnbounded || key.SequenceCompareTo(RangeEnd.Span) < 0;

    /// <summary>Whether the range contains <paramref name="key"/>.</summary>
    public bool Contains(ReadOnlySpan<byte> key) =>
        IsSingle ? key.SequenceEqual(From.Span) : key.SequenceCompareTo(From.Span) >= 0 && EndsAbove(key);
}

/// <summary>Orders keys by their bytes, which is the order of the store.</summary>
public sealed class KeyComparer : IComparer<byte[]>, IComparer<ReadOnlyMemory<byte>>
{
    /// <summary>The only instance.</summary>
    public static KeyComparer Instance { get; } = new();

    /// <inheritdoc/>
    public int Compare(byte[]? x, byte[]? y) => x.AsSpan().SequenceCompareTo(y);

    /// <inheritdoc/>
    public int Compare(ReadOnlyMemory<byte> x, ReadOnlyMemory<byte> y) => x.Span.SequenceCompareTo(y.Span);
}
