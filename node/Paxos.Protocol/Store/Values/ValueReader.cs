namespace Paxos.Protocol.Store.Values;

/// <summary>Reads an uncached value from disk, or during a dry run only records that it is needed.</summary>
internal sealed class ValueReader
{
    // The last two values of at least this size are cached: one may span several chunks of a response, and a watch event has two values.
    private const int RememberedBytesMin = 32 << 10;

    private Remembered? last;
    private Remembered? beforeLast;
    private byte[] zeroes = [];

    /// <summary>A reader without files, for values whose bytes are never read.</summary>
    public static ValueReader None { get; } = new();

    public IValueFiles? Files { get; set; }

    /// <summary>Set during a dry run: values are added to this list instead of being read, and zeroes are returned.</summary>
    public List<ColdValue>? Wanted { get; set; }

    /// <summary>The number of disk reads. Exact only if a single thread uses the reader.</summary>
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
            beforeLast = last;
            last = new Remembered(value.Place, bytes);
        }

        return bytes;
    }

    // One object, so that threads which share a reader never see the location of one value with the bytes of another.
    private sealed record Remembered(ValuePlace Place, byte[] Bytes)
    {
        public byte[]? BytesOf(ValuePlace wanted) => wanted == Place ? Bytes : null;
    }
}
