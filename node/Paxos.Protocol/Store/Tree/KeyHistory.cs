namespace Paxos.Protocol.Store.Tree;

/// <summary>
/// The versions of one key, oldest first. It is immutable: a change gives a new history, which readers of the old one do not see.
/// </summary>
/// <remarks>
/// Successive histories of a key share one array of older versions. Appending writes behind the part that the shorter ones use, so a key
/// that is written a million times is not copied a million times. Therefore only one version may be appended to a history, which holds
/// because the store has a single sequence of revisions.
/// </remarks>
public sealed class KeyHistory
{
    private readonly byte[] key;
    private readonly KeyVersion[] older;
    private readonly int olderCount;

    private KeyHistory(byte[] key, KeyVersion[] older, int olderCount, KeyVersion newest)
    {
        this.key = key;
        this.older = older;
        this.olderCount = olderCount;
        Newest = newest;
    }

    /// <summary>The key.</summary>
    public ReadOnlyMemory<byte> Key => key;

    /// <summary>The newest version.</summary>
    public KeyVersion Newest { get; }

    /// <summary>The number of versions, at least 1.</summary>
    public int VersionCount => olderCount + 1;

    /// <summary>Whether the key exists at present.</summary>
    public bool IsLive => !Newest.IsTombstone;

    /// <summary>The key's array, for the index.</summary>
    internal byte[] KeyBytes => key;

    /// <summary>The version at <paramref name="index"/>, from 0, the oldest.</summary>
    public KeyVersion this[int index] => index == olderCount ? Newest : older[index];

    /// <summary>
    /// A history of one version. The key is copied, because a slice would keep the whole batch in memory.
    /// </summary>
    public static KeyHistory Create(ReadOnlyMemory<byte> key, KeyVersion first) => new(key.ToArray(), [], 0, first);

    /// <summary>A history with one more version.</summary>
    /// <param name="next">Its mod revision must be above the newest one.</param>
    public KeyHistory Append(KeyVersion next)
    {
        Invariant.Check(
            next.ModRevision > Newest.ModRevision,
            $"M1: a key's version at revision {next.ModRevision} would follow the one at {Newest.ModRevision}");
        Invariant.Check(
            olderCount == older.Length || older[olderCount].ModRevision == 0,
            $"a key's history that ends at revision {Newest.ModRevision} would go on in two ways");
        var grown = older;
        if (olderCount == older.Length)
        {
            grown = new KeyVersion[Math.Max(1, 2 * older.Length)];
            older.AsSpan().CopyTo(grown);
        }

        grown[olderCount] = Newest;
        return new KeyHistory(key, grown, olderCount + 1, next);
    }

    /// <summary>Finds the version at <paramref name="revision"/>; false if the key did not exist then.</summary>
    public bool TryReadAt(long revision, out KeyVersion version)
    {
        var index = IndexAt(revision);
        version = index < 0 ? default : this[index];
        return !version.IsTombstone;
    }

    /// <summary>
    /// Finds the version written at <paramref name="revision"/> and the one before it, if that is kept; false if the key did not change
    /// then.
    /// </summary>
    public bool TryFindChange(long revision, out KeyVersion now, out KeyVersion before)
    {
        var index = IndexAt(revision);
        now = index < 0 ? default : this[index];
        before = index < 1 ? default : this[index - 1];
        return index >= 0 && now.ModRevision == revision;
    }

    /// <summary>
    /// The versions that remain after a compaction at <paramref name="revision"/>: all above it, and the newest one at or below it unless
    /// that is a deletion below the revision. A deletion exactly at the revision remains, because a watch from there must return it (etcd
    /// #18089, #19179).
    /// </summary>
    /// <returns>This history if all versions remain, null if none does, otherwise a new one.</returns>
    public KeyHistory? Compact(long revision)
    {
        var newestBelow = IndexAt(revision);
        if (newestBelow < 0)
        {
            return this;
        }

        var version = this[newestBelow];
        var isSpent = version.IsTombstone && version.ModRevision < revision;
        var first = isSpent ? newestBelow + 1 : newestBelow;
        if (first == 0)
        {
            return this;
        }

        return first > olderCount
            ? null
            : new KeyHistory(key, older[first..olderCount], olderCount - first, Newest);
    }

    /// <summary>The index of the newest version at or below <paramref name="revision"/>, -1 if there is none.</summary>
    private int IndexAt(long revision)
    {
        if (Newest.ModRevision <= revision)
        {
            return olderCount;
        }

        var low = 0;
        var high = olderCount;
        while (low < high)
        {
            var middle = (low + high) >>> 1;
            if (older[middle].ModRevision <= revision)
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

/// <summary>One version of a key; <see cref="KeyValue"/> without the key.</summary>
/// <param name="CreateRevision">The revision of the put that created the key; 0 for a deletion.</param>
/// <param name="ModRevision">The revision of the change that wrote this version.</param>
/// <param name="Version">The number of changes since the key was created, from 1; 0 for a deletion.</param>
/// <param name="Value">The value; empty for a deletion.</param>
public readonly record struct KeyVersion(
    long CreateRevision,
    long ModRevision,
    long Version,
    ReadOnlyMemory<byte> Value)
{
    /// <summary>The lease that the key is attached to; 0 for none.</summary>
    public long Lease { get; init; }

    /// <summary>The position among the changes of its revision, from 0.</summary>
    public int Order { get; init; }

    /// <summary>Whether this is a deletion.</summary>
    public bool IsTombstone => Version == 0;

    /// <summary>A deletion at <paramref name="revision"/>.</summary>
    public static KeyVersion Tombstone(long revision, int order = 0) =>
        new(0, revision, 0, ReadOnlyMemory<byte>.Empty) { Order = order };
}
