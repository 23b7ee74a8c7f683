using Paxos.Protocol.Store.Tree;

namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// Counts the keys of a range at a past revision, by adjusting the index's current count with the changes since. So a paginated list does
/// not scan the whole range for each page.
/// </summary>
internal readonly struct KeyCounter(KeyTree keys, ChangeLog changes)
{
    /// <summary>The count at a readable revision.</summary>
    public long Count(KeyRange range, long at) => IsCurrent(at) ? keys.CountLive(range) : ListTerms(range, at).Sum();

    /// <summary>About how many keys or changes a count visits.</summary>
    public long CountVisits(KeyRange range, long at) => IsCurrent(at) ? 0 : Math.Min(CountChangesAfter(at), keys.CountLive(range));

    /// <summary>An upper bound on the count.</summary>
    public long CountMax(KeyRange range, long at) => keys.CountLive(range) + (IsCurrent(at) ? 0 : CountChangesAfter(at));

    /// <summary>Numbers whose sum is the count: one for each key or change visited, so that counting can pause.</summary>
    public IEnumerable<long> ListTerms(KeyRange range, long at)
    {
        var present = keys.CountLive(range);
        var first = changes.IndexOf(at + 1);
        if (present < changes.Count - first)
        {
            foreach (var history in keys.Within(range))
            {
                yield return history.TryReadAt(at, out _) ? 1 : 0;
            }

            yield break;
        }

        yield return present;
        for (var index = first; index < changes.Count; index++)
        {
            var version = changes.Read(index, out var key);
            var correction = version.IsTombstone ? 1 : -1;
            yield return version.Version > 1 || !range.Contains(key.Span) ? 0 : correction;
        }
    }

    private bool IsCurrent(long at) => changes.Count == 0 || changes.RevisionAt(changes.Count - 1) <= at;

    private int CountChangesAfter(long at) => changes.Count - changes.IndexOf(at + 1);
}
