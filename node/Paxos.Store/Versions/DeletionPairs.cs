namespace Paxos.Store.Versions;

/// <summary>
/// Holds the ids of a key's only version and of its deletion, for many keys in one array. With an array for each key, a large deletion
/// would make so many objects that their garbage collections stop the process. A compaction frees deletions in the order in which they were
/// made, so no array outlives its neighbours.
/// </summary>
internal sealed class DeletionPairs
{
    private const int ArrayLength = 512;

    private VersionId[] ids = [];
    private int used;

    public ArraySegment<VersionId> Add(VersionId version, VersionId deletion)
    {
        if (used == ids.Length)
        {
            ids = new VersionId[ArrayLength];
            used = 0;
        }

        ids[used++] = version;
        ids[used++] = deletion;
        return new(ids, used - 2, count: 2);
    }
}
