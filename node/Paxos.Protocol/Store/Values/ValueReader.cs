namespace Paxos.Protocol.Store.Values;

/// <summary>Gives the code that needs the bytes of a <see cref="ColdValue"/> those bytes, or notes that it needs them.</summary>
internal sealed class ValueReader
{
    // A larger value lies in several slices of an answer, each of which asks for it; an event has two values.
    private const int RememberedBytesMin = 32 << 10;

    private Remembered? last;
    private Remembered? beforeLast;
    private byte[] zeroes = [];

    /// <summary>For values that are only described, and never read.</summary>
    public static ValueReader None { get; } = new();

    public IValueFiles? Files { get; set; }

    /// <summary>While this is set, a value is added to it instead of being read, and zeroes stand for its bytes.</summary>
    public List<ColdValue>? Wanted { get; set; }

    /// <summary>How often it has waited for the disk. Exact only for a reader of one thread.</summary>
    public long Reads { get; private set; }

    /// <summary>Reads a value, and waits for the disk.</summary>
    /// <exception cref="ValueUnreadableException">It is damaged or missing.</exception>
    public ReadOnlyMemory<byte> Read(ColdValue value)
    {
        if (Wanted is not null)
        {
            Wanted.Add(value);
            zeroes = zeroes.Length < value.Place.Length ? new byte[Math.Max(value.Place.Length, 2 * zeroes.Length)] : zeroes;
            return zeroes.AsMemory(0, value.Place.Length);
        }

        if ((last?.BytesOf(value.Place) ?? beforeLast?.BytesOf(value.Place)) is { } known)
        {
            return known;
        }

        Reads++;
        var bytes = (Files is null || value.IsMissing ? null : value.Place.ReadFrom(Files)) ?? throw new ValueUnreadableException(value);
        if (bytes.Length >= RememberedBytesMin)
        {
            (last, beforeLast) = (new Remembered(value.Place, bytes), last);
        }

        return bytes;
    }

    // One object, so that threads which share a reader never see the place of one value with the bytes of another.
    private sealed record Remembered(ValuePlace Place, byte[] Bytes)
    {
        public byte[]? BytesOf(ValuePlace wanted) => wanted == Place ? Bytes : null;
    }
}
