using Paxos.Primitives;
using Paxos.Store.Versions;

namespace Paxos.Store.Tree;

/// <summary>
/// The versions of one key, oldest first. It is immutable: a change gives a new history, which readers of the old one do not see. Revisions
/// strictly ascend, because a key changes at most once per revision (rule M1 in protocol.md).
/// </summary>
internal readonly record struct KeyHistory(VersionPages Pages, VersionIds Ids)
{
    public ReadOnlyMemory<byte> Key => Pages.ReadKey(Ids.Newest);

    public KeyVersion Newest => Pages.Read(Ids.Newest);

    /// <summary>The number of versions, at least 1.</summary>
    public int VersionCount => Ids.Count;

    /// <summary>Whether the key exists currently.</summary>
    public bool IsLive => !Ids.Newest.IsTombstone;

    /// <summary>The version at <paramref name="index"/>, from 0, the oldest.</summary>
    public KeyVersion this[int index] => Pages.Read(Ids[index]);

    /// <summary>Stores a version, and returns a history that ends with it.</summary>
    /// <param name="history">The key's history so far; null if it has none.</param>
    /// <param name="next">Its mod revision must be above the newest one.</param>
    public static KeyHistory Append(VersionArena arena, KeyHistory? history, ReadOnlyMemory<byte> key, in KeyVersion next)
    {
        var newest = history?.Newest.ModRevision ?? 0;
        Invariant.Check(next.ModRevision > newest, $"M1: a key's version at revision {next.ModRevision} would follow the one at {newest}");
        var id = arena.Add(key, next, history?.Ids.Newest);
        return new KeyHistory(arena.Pages, history?.Ids switch
        {
            null => new VersionIds(id),
            { Count: 1 } only when id.IsTombstone => VersionIds.OfPair(arena.Deletions.Add(only.Newest, id)),
            { } ids => ids.Append(id),
        });
    }

    /// <summary>Finds the version at <paramref name="revision"/>; false if the key did not exist then.</summary>
    public bool TryReadAt(long revision, out KeyVersion version)
    {
        version = Newest;
        if (version.ModRevision > revision)
        {
            version = IndexAt(revision) is >= 0 and var index ? this[index] : default;
        }

        return !version.IsTombstone;
    }

    /// <summary>The id of the version at <paramref name="revision"/>, which may be a deletion; 0 if there is none.</summary>
    public VersionId FindAt(long revision) => IndexAt(revision) is >= 0 and var index ? Ids[index] : default;

    /// <summary>
    /// The number of versions, from the oldest on, that a compaction at <paramref name="revision"/> removes. All above it remain, and the
    /// newest one at or below it unless that is a deletion below the revision. A deletion exactly at the revision remains, because a watch
    /// from there must return it (etcd #18089, #19179).
    /// </summary>
    public int CountCompacted(long revision)
    {
        // Most keys of a large store have a single version, and compaction need not read their memory pages.
        var newestBelow = VersionCount == 1 && IsLive ? -1 : IndexAt(revision);
        if (newestBelow < 0)
        {
            return 0;
        }

        var version = this[newestBelow];
        var isSpent = version.IsTombstone && version.ModRevision < revision;
        return isSpent ? newestBelow + 1 : newestBelow;
    }

    /// <summary>The index of the newest version at or below <paramref name="revision"/>, -1 if there is none.</summary>
    public int IndexAt(long revision)
    {
        if (Newest.ModRevision <= revision)
        {
            return VersionCount - 1;
        }

        var low = 0;
        var high = VersionCount - 1;
        while (low < high)
        {
            // Watches look for the version before the newest, and each older one that is probed is a cache miss.
            var middle = high == VersionCount - 1 ? high - 1 : (low + high) >>> 1;
            if (this[middle].ModRevision <= revision)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }

        return low - 1;
    }
}

/// <summary>The ids of a key's versions, oldest first: what a leaf holds for a key. A single one needs no array.</summary>
/// <remarks>
/// Successive lists of a key share one array. Appending writes behind the part that the shorter ones use, so a key that is written a
/// million times is not copied a million times. Therefore only one id may be appended to a list, which holds because the store has a single
/// sequence of revisions.
/// </remarks>
internal readonly record struct VersionIds
{
    private readonly VersionId[]? sharedIds;

    // The bits of the only id, the number of ids in the array, or the complement of a pair's offset in it.
    private readonly long singleIdOrCount;

    public VersionIds(VersionId only)
    {
        singleIdOrCount = only.Bits;
    }

    private VersionIds(VersionId[] sharedIds, int count)
    {
        this.sharedIds = sharedIds;
        singleIdOrCount = count;
    }

    public int Count => sharedIds is null ? 1 : CountInArray;

    public VersionId Newest => this[Count - 1];

    private bool IsPair => sharedIds is not null && singleIdOrCount < 0;

    private int CountInArray => IsPair ? 2 : (int)singleIdOrCount;

    private int Offset => IsPair ? ~(int)singleIdOrCount : 0;

    public VersionId this[int index] => sharedIds is null ? new VersionId(singleIdOrCount) : sharedIds[Offset + index];

    /// <summary>Two ids in an array that other keys use too.</summary>
    public static VersionIds OfPair(ArraySegment<VersionId> pair) => new(pair.Array!, ~pair.Offset);

    public VersionIds Append(VersionId next)
    {
        var grown = IsPair ? [this[0], this[1], default, default] : sharedIds ?? [Newest, default];
        if (grown.Length == Count)
        {
            Array.Resize(ref grown, 2 * Count);
        }

        Invariant.Check(grown[Count] == default, $"a key's history of {Count} versions would fork");
        grown[Count] = next;
        return new VersionIds(grown, Count + 1);
    }

    /// <summary>The list without its oldest ids. At least one must remain.</summary>
    public VersionIds Skip(int count) =>
        count == Count - 1 ? new VersionIds(Newest) : new VersionIds(sharedIds![(Offset + count)..(Offset + Count)], Count - count);
}
