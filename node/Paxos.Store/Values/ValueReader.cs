using Paxos.Store.Work;

namespace Paxos.Store.Values;

/// <summary>
/// Reads an uncached value from disk, or during a dry run only records that it is needed, so that it can be prefetched. A
/// <see cref="ColdValue"/> is such a value, and its <c>Place</c> is its location in a file.
/// </summary>
public sealed class ValueReader
{
    /// <summary>A read from a fast disk takes about as long as this many visits in memory.</summary>
    public const int VisitsPerRead = 256;

    // The last two values of at least this size are cached: one may span several chunks of a response, and a watch event has two values.
    private const int CachedBytesMin = 32 << 10;

    private CachedValue? last;
    private CachedValue? beforeLast;
    private byte[] zeroes = [];

    /// <summary>A reader without files, for values whose bytes are never read.</summary>
    public static ValueReader None { get; } = new();

    public IValueFiles? Files { get; set; }

    /// <summary>Counts the work of everybody who reads through this reader.</summary>
    public WorkMeter Meter { get; } = new();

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

        if ((last?.BytesOf(value.Place) ?? beforeLast?.BytesOf(value.Place)) is { } cached)
        {
            return cached;
        }

        Reads++;
        Meter.Visits += VisitsPerRead;
        var bytes = (Files is null || value.IsMissing ? null : value.Place.ReadFrom(Files)) ?? throw new ValueUnreadableException(value);
        if (bytes.Length >= CachedBytesMin)
        {
            beforeLast = last;
            last = new CachedValue(value.Place, bytes);
        }

        return bytes;
    }

    // One object, so that threads which share a reader never see the location of one value with the bytes of another.
    private sealed record CachedValue(ValuePlace Place, byte[] Bytes)
    {
        public byte[]? BytesOf(ValuePlace location) => location == Place ? Bytes : null;
    }
}
