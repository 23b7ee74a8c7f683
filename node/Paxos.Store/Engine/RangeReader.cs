using Paxos.Store.Tree;
using Paxos.Store.Versions;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// Reads a range with etcd's rules: the count ignores limit and filters, the limit applies after filters and order, and the default order
/// is ascending.
/// </summary>
internal readonly struct RangeReader(KeyTree keys, ChangeLog changes, long currentRevision, WorkBudget budget)
{
    private readonly KeyCounter counter = new(keys, changes);

    /// <summary>Reads at a revision that must be readable.</summary>
    /// <param name="page">An empty page, which limits the size of the result.</param>
    public async Resumable<RangeResult> Read(RangeOperation range, RangePage page)
    {
        var revision = range.Revision <= 0 ? currentRevision : range.Revision;
        var keyRange = new KeyRange(range.Key, range.RangeEnd);
        var count = range switch
        {
            { HasCountOnly: true } => await counter.Count(keyRange, revision, budget),
            _ when keyRange.IsSingle => keys.Find(range.Key.Span) is { } history ? Add(page, range, history, revision) : 0,
            _ when RangeSorter.IsInKeyOrder(range) => await FillInKeyOrder(page, range, keyRange, revision),
            _ => await FillSorted(page, range, keyRange, revision),
        };
        return new RangeResult(currentRevision, page.KeyValues, page.More, count);
    }

    /// <summary>About how many keys and changes <see cref="Read"/> visits, found in logarithmic time.</summary>
    public long CountVisits(RangeOperation range)
    {
        var keyRange = new KeyRange(range.Key, range.RangeEnd);
        if (keyRange.IsSingle)
        {
            return 1;
        }

        var revision = range.Revision <= 0 ? currentRevision : range.Revision;
        var endsAtLimit = RangeSorter.IsInKeyOrder(range) && range.Limit > 0 && !HasFilters(range);
        return counter.CountVisits(keyRange, revision)
            + (range.HasCountOnly ? 0 : Math.Min(counter.CountMax(keyRange, revision), endsAtLimit ? range.Limit : long.MaxValue));
    }

    public static bool HasFilters(RangeOperation range) =>
        range is not { MinModRevision: 0, MaxModRevision: 0, MinCreateRevision: 0, MaxCreateRevision: 0 };

    /// <summary>Whether a version passes the filters of a range.</summary>
    public static bool IsWanted(RangeOperation range, in KeyVersion version) =>
        (range.MinModRevision == 0 || version.ModRevision >= range.MinModRevision)
        && (range.MaxModRevision == 0 || version.ModRevision <= range.MaxModRevision)
        && (range.MinCreateRevision == 0 || version.CreateRevision >= range.MinCreateRevision)
        && (range.MaxCreateRevision == 0 || version.CreateRevision <= range.MaxCreateRevision);

    // Returns the key's part of the count.
    private static long Add(RangePage page, RangeOperation range, KeyHistory history, long revision)
    {
        var version = history.Pages.Read(history.Ids.Newest, out var key);
        var exists = version.ModRevision <= revision ? !version.IsTombstone : history.TryReadAt(revision, out version);
        if (exists && IsWanted(range, version))
        {
            page.Add(key, version);
        }

        return exists ? 1 : 0;
    }

    // Both Fill methods return the total number of keys in the range.
    private async Resumable<long> FillInKeyOrder(RangePage page, RangeOperation range, KeyRange keyRange, long revision)
    {
        var keyCount = 0L;
        foreach (var history in keys.Within(keyRange))
        {
            await budget.PauseIfSpent();
            if (page.More)
            {
                return await counter.Count(keyRange, revision, budget);
            }

            keyCount += Add(page, range, history, revision);
        }

        return keyCount;
    }

    private async Resumable<long> FillSorted(RangePage page, RangeOperation range, KeyRange keyRange, long revision)
    {
        var count = 0L;
        var sorter = new RangeSorter(range, keys.Pages, capacity: 0);
        foreach (var history in keys.Within(keyRange))
        {
            await budget.PauseIfSpent();
            if (history.TryReadAt(revision, out var version))
            {
                count++;
                if (IsWanted(range, version))
                {
                    sorter.Add(history, revision, version);
                }
            }
        }

        var sorted = new VersionId[sorter.Count];
        while (sorter.Count > 0)
        {
            await budget.PauseIfSpent(4);
            sorted[sorter.Count - 1] = sorter.TakeLast();
        }

        for (var index = 0; index < sorted.Length && !page.More; index++)
        {
            await budget.PauseIfSpent();
            var version = keys.Pages.Read(sorted[index], out var key);
            page.Add(key, version);
        }

        return count;
    }
}

/// <summary>Collects the result of a range, up to the requested limit and the maximum size.</summary>
internal sealed class RangePage(RangeOperation range, ResultBudget budget)
{
    private readonly List<KeyValue> keyValues = [];

    public IReadOnlyList<KeyValue> KeyValues => keyValues;

    /// <summary>Whether a key did not fit. No other may be added after that.</summary>
    public bool More { get; private set; }

    /// <summary>Adds a key if it fits.</summary>
    public void Add(ReadOnlyMemory<byte> key, KeyVersion version)
    {
        if (range.HasKeysOnly)
        {
            version = version with { Value = default };
        }

        var isFull = range.Limit > 0 && keyValues.Count >= range.Limit;
        if (isFull || !budget.TryTake(key.Length, version.Value.Length))
        {
            More = true;
            return;
        }

        keyValues.Add(StoreView.ToKeyValue(key, version));
    }
}
