using Paxos.Protocol.Store.Tree;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// The keys with all their versions, for the single writer. All changes between two calls of <see cref="EndRevision"/> share a revision, in
/// which each key changes at most once. A view is an immutable copy of the store. The sweep frees compacted versions incrementally, one
/// slice of the keys per batch.
/// </summary>
/// <param name="arena">Allocates the memory pages that hold the versions.</param>
internal sealed class KeySpace(LeaseTable leases, VersionArena arena)
{
    /// <summary>
    /// The overhead per key in the store's size. The size determines when snapshots are taken, so this must be equal in all releases.
    /// </summary>
    public const int StoredKeyOverheadBytes = 160;

    /// <summary>The overhead per version in the store's size. It must be equal in all releases too.</summary>
    public const int VersionOverheadBytes = 80;

    private readonly KeyTreeEditor tree = new(arena);

    // The number of changes in the current revision.
    private int nextSubRevision;

    // The number of keys with a version, including deleted ones.
    private int keyCount;

    private long viewCount;

    /// <summary>The current keys, for the writer's own reads; invalid after the next change.</summary>
    public KeyTree Keys => tree.Current;

    /// <summary>The changes from the compacted revision on.</summary>
    public ChangeLog Changes { get; } = new(arena.Pages);

    /// <summary>The revision of the last change.</summary>
    public long Revision { get; private set; } = KeyValueStore.FirstRevision;

    /// <summary>The oldest readable revision; 0 before the first compaction.</summary>
    public long CompactRevision { get; private set; }

    /// <summary>The approximate memory of all versions, in bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>The part of <see cref="Bytes"/> that no compaction frees: the current keys with their newest versions.</summary>
    public long LiveBytes { get; private set; }

    /// <summary>The quotas of prefixes, each with its part of <see cref="LiveBytes"/>.</summary>
    public QuotaTable Quotas { get; } = new();

    /// <summary>The progress of the sweep after the last compaction; null when it is complete.</summary>
    public SweepPosition? Sweep { get; private set; }

    /// <summary>The accounted size of a live key with one version.</summary>
    public static long LiveBytesOf(int keyBytes, int valueBytes) =>
        (long)keyBytes + StoredKeyOverheadBytes + valueBytes + VersionOverheadBytes;

    /// <summary>A key's part of <see cref="LiveBytes"/>.</summary>
    public static long LiveBytesOf(KeyHistory history) => LiveBytesOf(history.Key, history.Newest);

    /// <summary>A key's part of <see cref="Bytes"/>, without the versions that are compacted and not freed yet.</summary>
    public static long BytesOf(KeyHistory history, long compactRevision)
    {
        var bytes = 0L;
        for (var index = history.CountCompacted(compactRevision); index < history.VersionCount; index++)
        {
            bytes += BytesOf(history[index]);
        }

        return bytes == 0 ? 0 : bytes + BytesOf(history.Key);
    }

    /// <summary>The current keys, as an immutable copy.</summary>
    public (KeyTree Keys, ChangeLog Changes, FreezeMark Mark) Freeze()
    {
        var frozen = tree.Freeze();
        return (frozen, Changes.Freeze(frozen.Pages), new FreezeMark(++viewCount, arena.DroppedPages, tree.CopiedNodes, keyCount));
    }

    /// <summary>The approximate memory that only a view retains: dropped pages, and tree nodes that were copied since.</summary>
    /// <param name="countedPages">The pages already counted for other views, which are not counted again.</param>
    public long MeasureKeptAlive(StoreView view, HashSet<VersionPage> countedPages) =>
        (TreeNode.Bytes * Math.Min(tree.CopiedNodes - view.Mark.CopiedNodes, (view.Mark.Keys / (TreeNode.Capacity / 2)) + 1))
        + (view.Mark.DroppedPages == arena.DroppedPages ? 0 : arena.MeasureDropped(view.Keys.Pages, countedPages));

    /// <summary>Restores the revisions and the sweep's position from a snapshot.</summary>
    public void Restore(StoreMetadata metadata)
    {
        Revision = metadata.Revision;
        CompactRevision = metadata.CompactRevision;
        Sweep = metadata.Sweep;
    }

    /// <summary>Stores a version, and returns its key's history, which is not in the index yet.</summary>
    public KeyHistory Append(KeyHistory? history, ReadOnlyMemory<byte> key, in KeyVersion version)
    {
        keyCount += history is null ? 1 : 0;
        Bytes += BytesOf(version) + (history is null ? BytesOf(key) : 0);
        var growth = LiveBytesOf(key, version) - (history is { } before ? LiveBytesOf(key, before.Newest) : 0);
        LiveBytes += growth;
        Quotas.Count(key.Span, growth);
        return KeyHistory.Append(arena, history, key, version);
    }

    /// <summary>Restores one key with all its versions from a snapshot.</summary>
    public void Restore(KeyHistory history)
    {
        tree.Set(history);
        if (history.Newest.Lease != 0)
        {
            leases.Move(history.Key, 0, history.Newest.Lease);
        }
    }

    /// <summary>Adds a key from a copy of another store at the current revision.</summary>
    /// <param name="older">Its history, which must be compacted; null if it has none.</param>
    public void Load(KeyValue entry, KeyHistory? older = null)
    {
        // The store is compacted at the copy's revision, but that revision can still be watched. So its versions enter the change log,
        // with Order as their sub-revision.
        var isWatchable = entry.ModRevision == Revision;
        var version = new KeyVersion(entry.CreateRevision, entry.ModRevision, entry.Version, entry.Value)
        {
            Lease = entry.Lease,
            Order = isWatchable ? Changes.Count : 0,
        };
        if (older is { Newest.Lease: not 0 and var leaseBefore })
        {
            leases.Move(entry.Key, leaseBefore, 0);
        }

        var history = Append(older, entry.Key, version);
        Restore(history);
        if (isWatchable)
        {
            Changes.Add(history.Ids.Newest);
        }
    }

    /// <summary>Repeats a change of another store, with its version and create revision.</summary>
    public void Repeat(KeyValue change)
    {
        var history = Keys.Find(change.Key.Span);
        var leaseBefore = history?.Newest.Lease ?? 0;
        var subRevision = BeginChange();
        var version = new KeyVersion(change.CreateRevision, Revision, change.Version, change.Value)
        {
            Lease = change.Lease,
            Order = subRevision,
        };
        Write(Append(history, change.Key, version));
        if (leaseBefore != change.Lease)
        {
            leases.Move(change.Key, leaseBefore, change.Lease);
        }
    }

    /// <summary>Writes a key.</summary>
    /// <param name="history">Its history in <see cref="Keys"/>; null if it has none.</param>
    /// <param name="value">The value; see <see cref="VersionArena.Add"/>.</param>
    /// <param name="lease">The lease that the key is attached to; 0 for none.</param>
    public void Put(ReadOnlyMemory<byte> key, KeyHistory? history, ReadOnlyMemory<byte> value, long lease)
    {
        var subRevision = BeginChange();
        var before = history?.Newest ?? default;
        var version = new KeyVersion(before.IsTombstone ? Revision : before.CreateRevision, Revision, before.Version + 1, value)
        {
            Lease = lease,
            Order = subRevision,
        };
        Write(Append(history, key, version));
        if (before.Lease != lease)
        {
            leases.Move(key, before.Lease, lease);
        }
    }

    /// <summary>Deletes an existing key.</summary>
    public void Delete(KeyHistory history)
    {
        var subRevision = BeginChange();
        Write(Append(history, history.Key, KeyVersion.Tombstone(Revision, subRevision)));
        if (history.Newest.Lease != 0)
        {
            leases.Move(history.Key, history.Newest.Lease, 0);
        }
    }

    /// <summary>Ends the revision, so that the next change gets a new one.</summary>
    public void EndRevision() => nextSubRevision = 0;

    /// <summary>
    /// Compacts everything below <paramref name="revision"/>. Readers no longer see it (rule M2 in protocol.md), and
    /// <see cref="SweepSlice"/> frees the memory.
    /// </summary>
    public void Compact(long revision)
    {
        CompactRevision = revision;
        Changes.DeleteBelow(revision);
        // A sweep in progress has already passed some keys, so it is marked to run once more.
        Sweep = Sweep is null ? new SweepPosition(ReadOnlyMemory<byte>.Empty, IsRepeated: false) : Sweep with { IsRepeated = true };
    }

    /// <summary>Raises the revision, and compacts everything before it.</summary>
    public void Advance(long revision)
    {
        Revision = revision;
        Compact(revision);
    }

    /// <summary>
    /// Frees a part of the memory of compacted revisions. Called once for each batch, so that all learners hold the same versions.
    /// </summary>
    public void SweepSlice()
    {
        if (Sweep is not { } sweep)
        {
            return;
        }

        // Keys are collected first, because the index cannot be edited during the walk. The key after the slice starts the next one.
        var keysPerSlice = Math.Max(StoreLimits.CompactionSliceKeys, (keyCount / StoreLimits.CompactionSlices) + 1);
        var visited = 0;
        KeyHistory? next = null;
        var keysToFree = new List<KeyHistory>();
        foreach (var history in Keys.From(sweep.From))
        {
            if (visited++ == keysPerSlice)
            {
                next = history;
                break;
            }

            if (history.CountCompacted(CompactRevision) > 0)
            {
                keysToFree.Add(history);
            }
        }

        keysToFree.ForEach(FreeCompactedVersions);
        if (next is { Key: var from })
        {
            Sweep = sweep with { From = from.ToArray() };
            return;
        }

        // The pass is complete. Start defragmenting the pages that it left sparse.
        arena.BeginDefragmenting();
        Sweep = sweep.IsRepeated ? new SweepPosition(ReadOnlyMemory<byte>.Empty, IsRepeated: false) : null;
    }

    private static long BytesOf(ReadOnlyMemory<byte> key) => key.Length + StoredKeyOverheadBytes;

    private static long BytesOf(KeyVersion version) => version.Value.Length + VersionOverheadBytes;

    private static long LiveBytesOf(ReadOnlyMemory<byte> key, in KeyVersion version) =>
        version.IsTombstone ? 0 : LiveBytesOf(key.Length, version.Value.Length);

    private int BeginChange()
    {
        if (nextSubRevision == 0)
        {
            Revision++;
        }

        return nextSubRevision++;
    }

    private void Write(KeyHistory history)
    {
        tree.Set(history);
        Changes.Add(history.Ids.Newest);
    }

    private void FreeCompactedVersions(KeyHistory history)
    {
        var compacted = history.CountCompacted(CompactRevision);
        if (compacted < history.VersionCount)
        {
            tree.Set(history with { Ids = history.Ids.Skip(compacted) });
        }
        else
        {
            keyCount--;
            Bytes -= BytesOf(history.Key);
            tree.Remove(history.Key.Span);
        }

        for (var index = 0; index < compacted; index++)
        {
            Bytes -= BytesOf(arena.Release(history.Ids[index]));
        }
    }
}

/// <summary>The counters of a <see cref="KeySpace"/> when a view was taken, used to estimate the memory that the view retains.</summary>
/// <param name="Number">Grows with each view.</param>
/// <param name="Keys">The keys with a version, including deleted ones.</param>
internal readonly record struct FreezeMark(long Number, long DroppedPages, long CopiedNodes, int Keys);
