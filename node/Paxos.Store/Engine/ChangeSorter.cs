using Paxos.Primitives.Encoding;
using Paxos.Store.Versions;

namespace Paxos.Store.Engine;

/// <summary>
/// Rebuilds the change log from versions that arrive in the order of their keys. It is a merge sort, so that no step grows with the store
/// (rule M6 in protocol.md): short runs are sorted as they fill, and merged in slices.
/// </summary>
internal sealed class ChangeSorter(ChangeLog log)
{
    // It keeps a run off the large object heap.
    private const int RunLength = 2_048;

    private readonly PriorityQueue<ArraySegment<Change>, Change> runs = new();
    private readonly List<Change> unsorted = [];
    private Change last;

    public void Add(in KeyVersion version, VersionId id)
    {
        unsorted.Add(new(version.ModRevision, version.Order, id));
        if (unsorted.Count == RunLength)
        {
            EndRun();
        }
    }

    /// <summary>Appends the next changes to the log, after all were added. Returns whether none is left.</summary>
    /// <exception cref="EncodingException">A change is missing or repeated.</exception>
    public bool Merge(long countMax)
    {
        EndRun();
        for (var count = 0L; count < countMax && runs.TryPeek(out var run, out var change); count++)
        {
            var expected = last.Revision == change.Revision ? last.Order + 1 : 0;
            ImportRules.Require(
                change.Order == expected,
                $"Change {expected} of revision {change.Revision} is missing or duplicated: the next one is {change.Order}.");
            log.Add(change.Id);
            last = change;
            _ = run.Count == 1 ? runs.Dequeue() : runs.DequeueEnqueue(run[1..], run[1]);
        }

        return runs.Count == 0;
    }

    private void EndRun()
    {
        if (unsorted.Count > 0)
        {
            unsorted.Sort();
            runs.Enqueue(unsorted.ToArray(), unsorted[0]);
            unsorted.Clear();
        }
    }

    private readonly record struct Change(long Revision, int Order, VersionId Id) : IComparable<Change>
    {
        public int CompareTo(Change other) =>
            Revision == other.Revision ? Order.CompareTo(other.Order) : Revision.CompareTo(other.Revision);
    }
}
