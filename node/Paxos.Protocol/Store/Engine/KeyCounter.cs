using Paxos.Protocol.Store.Tree;

namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// Counts the keys of a range at a revision. The index knows the present count, and the changes since say what to add and take off. So
/// the pages of a list do not each walk to the end of its range.
/// </summary>
internal readonly struct KeyCounter(KeyTree keys, ChangeLog changes)
{
    /// <summary>The count at a readable revision.</summary>
    public long Count(KeyRange range, long at) => IsPresent(at) ? keys.CountLive(range) : ListTerms(range, at).Sum();

    /// <summary>About how many keys or changes a count visits.</summary>
    public long CountVisits(KeyRange range, long at) => IsPresent(at) ? 0 : Math.Min(CountChangesAfter(at), keys.CountLive(range));

    /// <summary>The most keys that the range can have had.</summary>
    public long CountMax(KeyRange range, long at) => keys.CountLive(range) + (IsPresent(at) ? 0 : CountChangesAfter(at));

    /// <summary>Numbers whose sum is the count: one for each key or change visited, so that counting can pause.</summary>
    public IEnumerable<long> ListTerms(KeyRange range, long at)
    {
        var (present, first) = (keys.CountLive(range), changes.IndexOf(at + 1));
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
            yield return version.Version > 1 || !range.Contains(key.Span) ? 0 : version.IsTombstone ? 1 : -1;
        }
    }

    private bool IsPresent(long at) => changes.Count == 0 || changes.RevisionAt(changes.Count - 1) <= at;

    private int CountChangesAfter(long at) => changes.Count - changes.IndexOf(at + 1);
}
