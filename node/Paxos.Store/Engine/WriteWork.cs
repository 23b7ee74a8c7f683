using Paxos.Store.Values;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// Estimates the visits (see <see cref="WorkMeter"/>) that applying a write takes, without running it. Bytes that are read or returned
/// count as visits too. A transaction weighs as much as its heavier branch, because the writes before it may change which one runs.
/// </summary>
/// <remarks>
/// A compaction weighs nothing: what it frees is spread over later batches, and does not grow with the number of callers.
/// </remarks>
public static class WriteWork
{
    /// <summary>The highest estimate, about 8 s.</summary>
    public const long VisitsMax = 1L << 26;

    // Reading, encoding and sending so many bytes takes about as long as a visit.
    private const long BytesPerVisit = 64;

    // Finding a key or the ends of a range in the tree, and putting a key into a result or a heap.
    private const long VisitsPerKey = 8;
    private const long VisitsPerRange = 32;
    private const long VisitsPerEntry = 4;

    // A kept value is read and then stored again. A sorted one is read again wherever two begin alike.
    private const long Rereads = 4;

    // Weighing runs in the event loop. Further steps of a transaction get the worst case, which needs no search.
    private const int MeasuredStepsMax = 512;

    /// <summary>Generic, so that <see cref="StoreTotals"/> is not boxed: every transaction passes here.</summary>
    public static long Estimate<TSizes>(Operation write, TSizes sizes)
        where TSizes : IStoreSizes
    {
        var steps = 0;
        return Estimate(write, sizes, ref steps);
    }

    /// <summary>The write without the values that it brings along, on which its work does not depend.</summary>
    public static Operation WithoutValues(Operation write) => write switch
    {
        PutOperation put => put with { Value = default },
        CompareAndSetOperation compare => compare with { Value = default },
        TransactionOperation transaction => new TransactionOperation(
            [.. transaction.Comparisons.Select(comparison => comparison with { Value = default })],
            [.. transaction.Then.Select(WithoutValues)],
            [.. transaction.Else.Select(WithoutValues)]),
        _ => write,
    };

    private static long Estimate<TSizes>(Operation operation, TSizes sizes, ref int steps)
        where TSizes : IStoreSizes => Math.Min(VisitsMax, operation switch
        {
            PutOperation { KeepsValue: true } put => Rereads * EstimateGet(put.Key, sizes, ref steps),
            PutOperation { ReturnsPrevious: true } put => EstimateGet(put.Key, sizes, ref steps),
            PutOperation or DeleteRangeOperation { RangeEnd.IsEmpty: true, ReturnsPrevious: false } => VisitsPerKey,
            CompareAndSetOperation compare => EstimateGet(compare.Key, sizes, ref steps),
            DeleteRangeOperation delete => EstimateDeletion(delete, sizes, ref steps),
            RangeOperation range => EstimateRange(range, sizes, ref steps),
            TransactionOperation transaction => EstimateTransaction(transaction, sizes, ref steps),
            RevokeLeaseOperation revoke => sizes.CountKeysOf(revoke.Lease) * (VisitsPerEntry + WorkBudget.VisitsPerWrite),
            TimeToLiveOperation { HasKeys: true } query => sizes.CountKeysOf(query.Lease) * VisitsPerEntry,
            _ => 0,
        });

    // Indexes, because enumerators would be allocated.
    private static long EstimateTransaction<TSizes>(TransactionOperation transaction, TSizes sizes, ref int steps)
        where TSizes : IStoreSizes
    {
        long comparisons = 0, then = 0, otherwise = 0;
        for (var index = 0; index < transaction.Comparisons.Count; index++)
        {
            comparisons += Math.Min(VisitsMax, EstimateComparison(transaction.Comparisons[index], sizes, ref steps));
        }

        for (var index = 0; index < transaction.Then.Count; index++)
        {
            then += Estimate(transaction.Then[index], sizes, ref steps);
        }

        for (var index = 0; index < transaction.Else.Count; index++)
        {
            otherwise += Estimate(transaction.Else[index], sizes, ref steps);
        }

        return VisitsPerEntry + comparisons + Math.Max(then, otherwise);
    }

    private static long EstimateComparison<TSizes>(Comparison comparison, TSizes sizes, ref int steps)
        where TSizes : IStoreSizes
    {
        var range = new KeyRange(comparison.Key, comparison.RangeEnd);
        if (range.IsSingle && comparison.Field != KeyField.Value)
        {
            return VisitsPerEntry;
        }

        var size = Measure(range, revision: 0, sizes, ref steps);
        return EstimateSearch(range) + size.Keys
            + (comparison.Field == KeyField.Value ? EstimateValues(size.Present, size.Bytes, sizes.Totals) : 0);
    }

    private static long EstimateGet<TSizes>(ReadOnlyMemory<byte> key, TSizes sizes, ref int steps)
        where TSizes : IStoreSizes =>
        VisitsPerKey + EstimateValues(1, Measure(new(key, default), revision: 0, sizes, ref steps).Bytes, sizes.Totals);

    private static long EstimateDeletion<TSizes>(DeleteRangeOperation delete, TSizes sizes, ref int steps)
        where TSizes : IStoreSizes
    {
        var range = new KeyRange(delete.Key, delete.RangeEnd);
        var size = Measure(range, revision: 0, sizes, ref steps);
        return EstimateSearch(range) + size.Keys + (size.Present * WorkBudget.VisitsPerWrite)
            + (delete.ReturnsPrevious ? EstimateValues(size.Present, size.Bytes, sizes.Totals) : 0);
    }

    private static long EstimateRange<TSizes>(RangeOperation read, TSizes sizes, ref int steps)
        where TSizes : IStoreSizes
    {
        var range = new KeyRange(read.Key, read.RangeEnd);
        var size = Measure(range, read.Revision, sizes, ref steps);

        // The tree has the current count. That of an older revision reads each key that has changed since.
        var visits = EstimateSearch(range) + (read.Revision > 0 ? 2 * size.Absent : 0);
        if (read.HasCountOnly)
        {
            return visits;
        }

        var totals = sizes.Totals;
        var returned = read.Limit > 0 ? Math.Min(read.Limit, size.Present) : size.Present;
        var bytes = Math.Min(size.Bytes, returned * (read.HasKeysOnly ? totals.KeyBytesMax : totals.EntryBytesMax));
        visits += (returned * VisitsPerEntry) + EstimateValues(read.HasKeysOnly ? 0 : returned, bytes, totals);
        if (RangeSorter.IsInKeyOrder(read))
        {
            return visits + (RangeReader.HasFilters(read) ? size.Keys : Math.Min(size.Keys, size.Absent + returned));
        }

        return visits + (2 * size.Keys) + (returned * VisitsPerKey)
            + (read.SortBy == KeyField.Value ? Rereads * EstimateValues(size.Present, size.Bytes, totals) : 0);
    }

    private static long EstimateSearch(KeyRange range) => range.IsSingle ? VisitsPerEntry : VisitsPerRange;

    private static long EstimateValues(long count, long bytes, StoreTotals totals) => (bytes / BytesPerVisit)
        + (totals.HasColdValues ? Math.Min(count, bytes / ValuePlace.SmallBytesMax) * ValueReader.VisitsPerRead : 0);

    private static RangeSize Measure<TSizes>(KeyRange range, long revision, TSizes sizes, ref int steps)
        where TSizes : IStoreSizes => ++steps <= MeasuredStepsMax ? sizes.Measure(range, revision) : sizes.Totals.Measure(range, revision);
}
