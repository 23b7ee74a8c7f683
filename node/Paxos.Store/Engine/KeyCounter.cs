using Paxos.Store.Tree;
using Paxos.Store.Versions;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// Counts the keys of a range at a past revision, by adjusting the index's current count with the changes since. So a paginated list does
/// not scan the whole range for each page.
/// </summary>
internal readonly struct KeyCounter(KeyTree keys, ChangeLog changes)
{
    /// <summary>The count at a readable revision.</summary>
    public async Resumable<long> Count(KeyRange range, long revision, WorkBudget budget)
    {
        if (HasNoChangesAfter(revision))
        {
            return keys.CountLive(range);
        }

        var count = 0L;
        foreach (var term in ListTerms(range, revision))
        {
            await budget.PauseIfSpent();
            count += term;
        }

        return count;
    }

    /// <summary>Estimates the cost of <see cref="Count"/>, as the number of keys or changes that it would visit.</summary>
    public long CountVisits(KeyRange range, long revision) =>
        HasNoChangesAfter(revision) ? 0 : Math.Min(CountChangesAfter(revision), keys.CountAll(range));

    /// <summary>An upper bound on the count.</summary>
    public long CountMax(KeyRange range, long revision) =>
        keys.CountLive(range) + (HasNoChangesAfter(revision) ? 0 : CountChangesAfter(revision));

    /// <summary>
    /// Counts incrementally, so that the caller can pause: yields one term for each key or change visited. Their sum is the count.
    /// </summary>
    public IEnumerable<long> ListTerms(KeyRange range, long revision)
    {
        var firstLaterChange = changes.IndexOf(revision + 1);
        // Scan the range directly if it has fewer keys than there are later changes.
        if (keys.CountAll(range) < changes.Count - firstLaterChange)
        {
            foreach (var history in keys.Within(range))
            {
                yield return history.TryReadAt(revision, out _) ? 1 : 0;
            }

            yield break;
        }

        // Otherwise start from the current count and undo each later change: +1 for a deletion, -1 for a creation (version 1).
        yield return keys.CountLive(range);
        for (var index = firstLaterChange; index < changes.Count; index++)
        {
            var version = changes.Read(index, out var key);
            var correction = version.IsTombstone ? 1 : -1;
            yield return version.Version > 1 || !range.Contains(key.Span) || IsNeutral(key, version) ? 0 : correction;
        }
    }

    // etcd can both put and delete a key in one revision. Its replica keeps the last change, which then neither adds nor removes a key.
    private bool IsNeutral(ReadOnlyMemory<byte> key, KeyVersion version) =>
        version.ModRevision <= changes.LastIrregularRevision
        && keys.Find(key.Span)!.Value.TryReadAt(version.ModRevision - 1, out _) != version.IsTombstone;

    private bool HasNoChangesAfter(long revision) => changes.Count == 0 || changes.RevisionAt(changes.Count - 1) <= revision;

    private int CountChangesAfter(long revision) => changes.Count - changes.IndexOf(revision + 1);
}
