namespace Paxos.Store.Work;

/// <summary>Upper bounds on what a walk over a range meets.</summary>
/// <param name="Keys">The keys of the index, which keeps deleted ones until they are compacted.</param>
/// <param name="Present">Those that exist at the revision that is read.</param>
/// <param name="Absent">Those that do not.</param>
/// <param name="Bytes">The keys and values of the present ones.</param>
public readonly record struct RangeSize(long Keys, long Present, long Absent, long Bytes);

/// <summary>What weighing a write needs to know about a store. Each answer takes logarithmic time at most.</summary>
public interface IStoreSizes
{
    public StoreTotals Totals { get; }

    /// <param name="revision">0 or less for the current one.</param>
    public RangeSize Measure(KeyRange range, long revision);

    public long CountKeysOf(long lease);
}

/// <summary>The size of a whole store. It answers for any range and any lease with the worst case.</summary>
/// <param name="Keys">The keys of the index, including deleted ones.</param>
/// <param name="KeyBytesMax">No key is longer.</param>
/// <param name="EntryBytesMax">No key is longer together with a value of any revision.</param>
/// <param name="HasColdValues">Whether some values must be read from the disk.</param>
public readonly record struct StoreTotals(long Keys, long KeyBytesMax, long EntryBytesMax, bool HasColdValues) : IStoreSizes
{
    /// <summary>No store is larger.</summary>
    public static StoreTotals Largest => new(int.MaxValue, StoreLimits.EntryBytesMax, StoreLimits.EntryBytesMax, HasColdValues: true);

    StoreTotals IStoreSizes.Totals => this;

    public RangeSize Measure(KeyRange range, long revision) =>
        range.IsSingle ? new(1, 1, 1, EntryBytesMax) : new(Keys, Keys, Keys, Keys * EntryBytesMax);

    public long CountKeysOf(long lease) => Keys;
}
