using Paxos.Store.Engine;
using Paxos.Store.Tree;
using Paxos.Store.Versions;

namespace Paxos.Store.Views;

/// <summary>
/// Enumerates the keys of a range or the events of a revision (a <see cref="Scan"/>) in an immutable copy of the store. Each step is short,
/// so that the caller can pause; a step that finds nothing yields an empty entry.
/// </summary>
public abstract class ScanReader
{
    /// <summary>Whether keys were omitted because of the range's limit. Valid once <see cref="Walk"/> has ended.</summary>
    public bool More { get; protected set; }

    /// <summary>The number of keys in the range, regardless of limit and filters. Valid once <see cref="Walk"/> has ended.</summary>
    public long Count { get; protected set; }

    /// <summary>The maximum memory that it needs, in bytes.</summary>
    public virtual long Bytes => 0;

    public static ScanReader Create(StoreView view, Scan scan) =>
        scan.Source is RangeOperation range
            ? new RangeScanReader(view, range, scan.LaterChanges)
            : new ChangeScanReader(view, (ChangesOperation)scan.Source);

    /// <summary>The first walk, over all entries.</summary>
    public abstract IEnumerable<ScanEntry> Walk();

    /// <summary>Resumes at a cursor from <see cref="Walk"/>. It may yield entries beyond the range's limit.</summary>
    public abstract IEnumerable<ScanEntry> From(long cursor);
}

/// <summary>Scans the keys of a range. In key order it buffers nothing, and a cursor is the id of any version of the key.</summary>
internal sealed class RangeScanReader(StoreView view, RangeOperation range, int laterChanges) : ScanReader
{
    // Sorting by value reads each value, perhaps from a disk. So many bytes count as one more step, which keeps a job short.
    private const int SortedBytesPerStep = 1 << 10;

    private readonly KeyRange keys = new(range.Key, range.RangeEnd);
    private readonly KeyCounter counter = new(view.Keys, view.Changes);

    // Set for any other sort order. A cursor is then an index into this array.
    private VersionId[]? sortedIds;

    public override long Bytes => range.HasCountOnly || RangeSorter.IsInKeyOrder(range) ? 0 : (long)RangeSorter.KeyBytes * SortedKeysMax;

    private int SortedKeysMax => RangeSorter.CountKept(range, counter.CountMax(keys, range.Revision));

    public override IEnumerable<ScanEntry> Walk()
    {
        // Count the range's keys in small steps; the partial counts add up to the total.
        foreach (var partialCount in laterChanges == 0 ? counter.ListTerms(keys, range.Revision) : CountEachKey())
        {
            Count += partialCount;
            yield return default;
        }

        if (range.HasCountOnly)
        {
            yield break;
        }

        var foundCount = 0L;
        var entries = RangeSorter.IsInKeyOrder(range) ? WalkKeys(keys) : Sort().Concat(WalkSorted(0));
        foreach (var entry in entries)
        {
            if (!entry.IsEmpty && ++foundCount > range.Limit && range.Limit > 0)
            {
                More = true;
                yield break;
            }

            yield return entry;
        }
    }

    public override IEnumerable<ScanEntry> From(long cursor) =>
        sortedIds is null ? WalkKeys(keys with { From = view.Keys.Pages.ReadKey(new VersionId(cursor)) }) : WalkSorted(cursor);

    private IEnumerable<long> CountEachKey()
    {
        foreach (var history in view.Keys.Within(keys))
        {
            yield return history.TryReadAt(RevisionOf(history), out _) ? 1 : 0;
        }
    }

    // A key changes at most once in a revision, so it is seen either before or after that change.
    private long RevisionOf(KeyHistory history) =>
        laterChanges > 0 && history.IndexAt(range.Revision + 1) is >= 0 and var index && history[index].Order < laterChanges
            ? range.Revision + 1
            : range.Revision;

    private IEnumerable<ScanEntry> WalkKeys(KeyRange remainingKeys)
    {
        foreach (var history in view.Keys.Within(remainingKeys))
        {
            var id = history.FindAt(RevisionOf(history));
            yield return id == default || id.IsTombstone ? default : Read(id.Bits, id);
        }
    }

    private IEnumerable<ScanEntry> WalkSorted(long first)
    {
        for (var index = first; index < sortedIds!.Length; index++)
        {
            yield return Read(index, sortedIds[index]);
        }
    }

    private IEnumerable<ScanEntry> Sort()
    {
        var sorter = new RangeSorter(range, view.Keys.Pages, RangeSorter.CountKept(range, Count));
        foreach (var history in view.Keys.Within(keys))
        {
            var revision = RevisionOf(history);
            if (history.TryReadAt(revision, out var version) && RangeReader.IsWanted(range, version))
            {
                sorter.Add(history, revision, version);
                for (var steps = range.SortBy == KeyField.Value ? version.Value.Length / SortedBytesPerStep : 0; steps > 0; steps--)
                {
                    yield return default;
                }
            }

            yield return default;
        }

        sortedIds = new VersionId[sorter.Count];
        while (sorter.Count > 0)
        {
            sortedIds[sorter.Count - 1] = sorter.TakeLast();
            yield return default;
        }
    }

    private ScanEntry Read(long cursor, VersionId id)
    {
        var version = view.Keys.Pages.Read(id, out var key);
        return !RangeReader.IsWanted(range, version) ? default
            : new ScanEntry(cursor, key, range.HasKeysOnly ? version with { Value = default } : version);
    }
}

/// <summary>The events of one revision. A cursor is an index of the change log.</summary>
internal sealed class ChangeScanReader(StoreView view, ChangesOperation request) : ScanReader
{
    private readonly ChangeFilter filter = new(view.Keys, view.CompactRevision, request);

    public override IEnumerable<ScanEntry> Walk() => From(view.Changes.IndexOf(request.From));

    public override IEnumerable<ScanEntry> From(long cursor)
    {
        var end = view.Changes.IndexOf(request.From + 1);
        for (var index = (int)cursor; index < end; index++)
        {
            var change = view.Changes.Read(index, out var key);
            yield return filter.IsWanted(key, change) ? new ScanEntry(index, key, change, filter.FindPrevious(key, change)) : default;
        }
    }
}
