using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// etcd can delete and put a key in one revision, and its replica keeps only the last change. The next replica in a chain then sees an
/// existing key created, or a missing key deleted. Its feeder inserts the omitted change, so that learners of every version accept it.
/// </summary>
internal static class CollapsedChanges
{
    /// <summary>Whether a source has history from a third cluster.</summary>
    public static bool MayComeFrom(SourceProbe source, ulong ownId) => source.Replica.SourceId != 0 && source.Replica.SourceId != ownId;

    /// <summary>The keys of which <see cref="Expand"/> must know whether they exist.</summary>
    public static IReadOnlyList<ReadOnlyMemory<byte>> ListKeys(IEnumerable<KeyValue> changes) =>
        [.. changes.Where(change => change.Version <= 1).Select(change => change.Key)];

    /// <param name="own">The result of <see cref="ReadExistingKeys"/>.</param>
    public static IEnumerable<KeyValue> Expand(IEnumerable<KeyValue> changes, ReplicaResult own)
    {
        var existing = new SortedSet<ReadOnlyMemory<byte>>(own.Summaries!.Keys.Select(it => it.Entry.Key), KeyComparer.Instance);
        foreach (var change in changes)
        {
            var revision = change.ModRevision;
            if (revision > own.Revision && change.IsTombstone && !existing.Remove(change.Key))
            {
                yield return new KeyValue(change.Key, default, CreateRevision: revision, revision, Version: 1);
            }
            else if (revision > own.Revision && change.Version == 1 && !existing.Add(change.Key))
            {
                yield return Entries.Deletion(change.Key, revision);
            }

            yield return change;
        }
    }
}
