using Paxos.Store;

namespace Paxos.Replication;

/// <summary>Divides a range of the source into reads of a few megabytes.</summary>
/// <param name="whole">The range, with the limit of the first read.</param>
/// <param name="sizes">Null for a cluster of this store, which bounds the memory of its responses itself.</param>
public sealed class SourcePager(FeederOptions options, ReadSourceRange whole, SourceSizes? sizes)
{
    /// <summary>How many keys of unknown size are requested at once: 12 MiB with etcd's largest values.</summary>
    public const int CautiousKeys = 8;

    private const int ShrinkFactor = 16;

    private long limit = whole.Limit;

    // After a response that was too large, a fast growth would ask for the same again at every other read.
    private bool growsSlowly = sizes is null;

    /// <summary>The first key of the next read.</summary>
    public ReadOnlyMemory<byte> From { get; private set; } = whole.Range.From;

    public bool IsDone { get; private set; }

    /// <summary>The part of its range that a completed read has covered.</summary>
    public static KeyRange CoveredBy(ReadSourceRange read) =>
        read.Result is { More: true, Keys: [.., var last] } ? read.Range with { RangeEnd = Entries.After(last.Key) } : read.Range;

    // A near end also saves time: etcd walks its index up to the end, whatever the limit.
    public ReadSourceRange Next()
    {
        var (end, isSizeKnown) = sizes?.FindPage(From) ?? (KeyRange.Unbounded, true);
        var page = new KeyRange(From, end);
        return whole with
        {
            Range = !page.IsUnbounded && whole.Range.EndsAbove(end.Span) ? page : whole.Range with { From = From },
            Limit = Math.Min(Math.Min(limit, options.PageKeys), isSizeKnown ? long.MaxValue : CautiousKeys),
        };
    }

    /// <summary>Takes a completed read.</summary>
    /// <returns>False if it must be repeated with fewer keys.</returns>
    public bool TryAdvance(ReadSourceRange read)
    {
        if (read.Result.IsTooLarge && read.Limit > 1)
        {
            limit = Math.Max(1, read.Limit / ShrinkFactor);
            growsSlowly = true;
            return false;
        }

        var fitting = read.Limit * options.PageBytes / Math.Max(1, read.Result.Keys.Sum(Entries.BytesOf));
        limit = growsSlowly ? Math.Clamp(fitting, 1, 2 * read.Limit) : ShrinkFactor * read.Limit;
        From = CoveredBy(read).RangeEnd;
        IsDone = From.Span.SequenceEqual(whole.Range.RangeEnd.Span);
        return true;
    }
}
