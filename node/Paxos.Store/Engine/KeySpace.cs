using Paxos.Primitives;
using Paxos.Store.Tree;
using Paxos.Store.Values;
using Paxos.Store.Versions;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// The keys with all their versions, for the single writer. All changes between two calls of <see cref="EndRevision"/> share a revision, in
/// which each key changes at most once. A view is an immutable copy of the store. The sweep frees compacted versions incrementally, one
/// slice of the keys per batch.
/// </summary>
/// <param name="arena">Allocates the memory pages that hold the versions.</param>
public sealed class KeySpace(LeaseTable leases, VersionArena arena)
{
    /// <summary>
    /// The overhead per key in the store's size. The size determines when snapshots are taken, so this must be equal in all releases.
    /// </summary>
    public const int StoredKeyOverheadBytes = 160;

    /// <summary>The overhead per version in the store's size. It must be equal in all releases too.</summary>
    public const int VersionOverheadBytes = 80;

    // The index cannot be edited during a walk, so a few leaves' keys are collected at a time.
    private const int CollectedKeysMax = 4 * TreeNode.Capacity;

    private readonly KeyTreeEditor tree = new(arena);
    private readonly ChangeLog changes = new(arena.Pages);
    private long revision = KeyValueStore.FirstRevision;
    private long compactRevision;

    // The state before the operation in progress, if that is long.
    private ShownState? before;

    // The number of changes in the current revision.
    private int nextSubRevision;

    // The number of keys with a version, including deleted ones.
    private int keyCount;

    private long viewCount;

    /// <summary>How many revisions changes have made in this process. A jump of the revision makes none.</summary>
    public long RevisionsMade { get; private set; }

    /// <summary>The current keys, for the writer's own reads; invalid after the next change.</summary>
    internal KeyTree Keys => Shown?.History.Keys ?? tree.Current;

    /// <summary>The same with the changes of a paused operation.</summary>
    internal KeyTree WrittenKeys => tree.Current;

    /// <summary>The writer's budget. While the writer is paused, this class shows the state before its operation.</summary>
    public WorkBudget Budget { get; } = new(arena.Pages.Meter);

    /// <summary>What readers need of the current state; invalid after the next change.</summary>
    internal ChangeHistory History => Shown?.History ?? new(tree.Current, changes, compactRevision, revision);

    /// <summary>The changes from the compacted revision on.</summary>
    public ChangeLog Changes => Shown?.History.Changes ?? changes;

    /// <summary>The revision of the last change.</summary>
    public long Revision => Shown?.History.Revision ?? revision;

    /// <summary>The oldest readable revision; 0 before the first compaction.</summary>
    public long CompactRevision => Shown?.History.CompactRevision ?? compactRevision;

    /// <summary>The approximate memory of all versions, in bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>The part of <see cref="Bytes"/> that no compaction frees: the current keys with their newest versions.</summary>
    public long LiveBytes { get; private set; }

    /// <summary>The quotas of prefixes, each with its part of <see cref="LiveBytes"/>.</summary>
    internal QuotaTable Quotas { get; } = new();

    public IEnumerable<QuotaUse> QuotaUses => Shown?.QuotaUses ?? Quotas.Uses;

    /// <summary>The progress of the sweep after the last compaction; null when it is complete.</summary>
    public SweepPosition? Sweep { get; private set; }

    /// <summary>Whether an operation is paused between its first change and its last.</summary>
    public bool IsPartlyChanged => Shown is not null;

    private ShownState? Shown => before is not null && Budget.IsPaused ? before : null;

    /// <summary>The accounted size of a live key with one version.</summary>
    public static long LiveBytesOf(int keyBytes, int valueBytes) =>
        (long)keyBytes + StoredKeyOverheadBytes + valueBytes + VersionOverheadBytes;

    /// <summary>A key's part of <see cref="LiveBytes"/>.</summary>
    internal static long LiveBytesOf(KeyHistory history) => LiveBytesOf(history.Key, history.Newest);

    /// <summary>A key's part of <see cref="Bytes"/>, without the versions that are compacted and not freed yet.</summary>
    internal static long BytesOf(KeyHistory history, long compactRevision)
    {
        var bytes = 0L;
        for (var index = history.CountCompacted(compactRevision); index < history.VersionCount; index++)
        {
            bytes += BytesOf(history[index]);
        }

        return bytes == 0 ? 0 : bytes + BytesOf(history.Key);
    }

    /// <summary>The current keys, as an immutable copy.</summary>
    internal (KeyTree Keys, ChangeLog Changes, FreezeMark Mark) Freeze()
    {
        var frozen = Shown is null ? tree.Freeze() : new KeyTree(Keys.Root, arena.Freeze());
        var copiedNodes = Shown?.CopiedNodes ?? tree.CopiedNodes;
        return (frozen, Changes.Freeze(frozen.Pages), new FreezeMark(++viewCount, arena.DroppedPages, copiedNodes, keyCount));
    }

    /// <summary>The approximate memory that only a view retains: dropped pages, and tree nodes that were copied since.</summary>
    /// <param name="countedPages">The pages already counted for other views, which are not counted again.</param>
    public long MeasureKeptAlive(StoreView view, HashSet<VersionPage> countedPages) =>
        (TreeNode.Bytes * Math.Min(tree.CopiedNodes - view.Mark.CopiedNodes, (view.Mark.Keys / (TreeNode.Capacity / 2)) + 1))
        + (view.Mark.DroppedPages == arena.DroppedPages ? 0 : arena.MeasureDropped(view.Keys.Pages, countedPages));

    /// <summary>Restores the revisions and the sweep's position from a snapshot.</summary>
    public void Restore(StoreMetadata metadata)
    {
        revision = metadata.Revision;
        compactRevision = metadata.CompactRevision;
        Sweep = metadata.Sweep;
    }

    /// <summary>Stores a version, and returns its key's history, which is not in the index yet.</summary>
    internal KeyHistory Append(KeyHistory? history, ReadOnlyMemory<byte> key, in KeyVersion version) =>
        Append(history, history?.Newest ?? default, key, version);

    /// <summary>Restores one key with all its versions from a snapshot.</summary>
    internal void Restore(KeyHistory history)
    {
        tree.Set(history);
        if (history.Newest.Lease != 0)
        {
            leases.Move(history.Key, 0, history.Newest.Lease);
        }
    }

    /// <summary>Adds a key from a copy of another store at the current revision.</summary>
    /// <param name="older">Its history, which must be compacted; null if it has none.</param>
    internal void Load(KeyValue entry, KeyHistory? older = null)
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
    internal void Put(ReadOnlyMemory<byte> key, KeyHistory? history, StoredValue value, long lease)
    {
        var subRevision = BeginChange();
        var old = history?.Newest ?? default;
        var version = new KeyVersion(old.IsTombstone ? Revision : old.CreateRevision, Revision, old.Version + 1, value)
        {
            Lease = lease,
            Order = subRevision,
        };
        Write(Append(history, old, key, version));
        if (old.Lease != lease)
        {
            leases.Move(key, old.Lease, lease);
        }
    }

    /// <summary>Deletes an existing key.</summary>
    internal void Delete(KeyHistory history)
    {
        var subRevision = BeginChange();
        var old = history.Pages.Read(history.Ids.Newest, out var key);
        Write(Append(history, old, key, KeyVersion.Tombstone(Revision, subRevision)));
        if (old.Lease != 0)
        {
            leases.Move(key, old.Lease, 0);
        }
    }

    /// <summary>Deletes the keys of a range in their order, and returns their number.</summary>
    /// <param name="onDeleting">Receives each key before its deletion.</param>
    internal async Resumable<long> Delete(KeyRange range, Action<KeyHistory>? onDeleting)
    {
        var count = 0L;
        var found = new List<KeyHistory>();
        for (KeyRange? rest = range; rest is not null; found.Clear())
        {
            rest = await Collect(rest.Value, CollectedKeysMax, static history => history.IsLive, found);
            count += found.Count;
            foreach (var history in found)
            {
                await Budget.PauseIfSpent();
                onDeleting?.Invoke(history);
                Delete(history);
            }
        }

        return count;
    }

    /// <summary>
    /// Announces how many keys an operation visits, before its first change. If that takes several steps, readers get the present state
    /// until <see cref="EndOperation"/> (rule M7 in protocol.md). Any other operation cannot pause once it has changed something.
    /// </summary>
    public void BeginOperation(long keysVisited)
    {
        if (keysVisited > Budget.VisitsPerStep / WorkBudget.VisitsPerWrite)
        {
            var history = new ChangeHistory(tree.FreezeIndex(), changes.Freeze(arena.Pages), compactRevision, revision);
            before = new ShownState(history, [.. Quotas.Uses], tree.CopiedNodes);
        }
    }

    /// <summary>Ends the revision, and shows readers all changes of the operation at once.</summary>
    public void EndOperation()
    {
        EndRevision();
        before = null;
        Budget.MayPause = true;
    }

    /// <summary>Ends the revision, so that the next change gets a new one.</summary>
    public void EndRevision() => nextSubRevision = 0;

    /// <summary>
    /// Compacts everything below <paramref name="oldest"/>. Readers no longer see it (rule M2 in protocol.md), and
    /// <see cref="SweepSlice"/> frees the memory.
    /// </summary>
    public void Compact(long oldest)
    {
        Budget.MayPause = before is not null;
        compactRevision = oldest;
        changes.DeleteBelow(oldest);
        // A sweep in progress has already passed some keys, so it is marked to run once more.
        Sweep = Sweep is null ? new SweepPosition(ReadOnlyMemory<byte>.Empty, IsRepeated: false) : Sweep with { IsRepeated = true };
    }

    /// <summary>Raises the revision, and compacts everything before it.</summary>
    public void Advance(long next)
    {
        revision = next;
        Compact(next);
    }

    /// <summary>
    /// Frees a part of the memory of compacted revisions. Called once for each batch, so that all learners hold the same versions.
    /// </summary>
    /// <returns>Whether the sweep goes on.</returns>
    public async Resumable<bool> SweepSlice()
    {
        if (Sweep is not { } sweep)
        {
            return false;
        }

        Invariant.Check(before is null, $"M7: versions would be freed while readers are shown revision {before?.History.Revision}");

        // The size of a slice is replicated state, so it is the same in all releases. The number of its steps is not.
        var keysLeft = Math.Max(StoreLimits.CompactionSliceKeys, (keyCount / StoreLimits.CompactionSlices) + 1);
        var found = new List<KeyHistory>();
        KeyRange? rest = new KeyRange(sweep.From, KeyRange.Unbounded);
        for (; rest is not null && keysLeft > 0; keysLeft -= CollectedKeysMax)
        {
            found.Clear();
            rest = await Collect(rest.Value, Math.Min(keysLeft, CollectedKeysMax), it => it.CountCompacted(compactRevision) > 0, found);
            foreach (var history in found)
            {
                var compacted = RemoveCompacted(history);
                for (var index = 0; index < compacted; index++)
                {
                    Bytes -= BytesOf(arena.Release(history.Ids[index]));
                    await Budget.PauseIfSpent();
                }
            }
        }

        if (rest is { From: var from })
        {
            Sweep = sweep with { From = from.ToArray() };
            return true;
        }

        // The pass is complete. Start defragmenting the pages that it left sparse.
        arena.BeginDefragmenting();
        Sweep = sweep.IsRepeated ? new SweepPosition(ReadOnlyMemory<byte>.Empty, IsRepeated: false) : null;
        return sweep.IsRepeated;
    }

    private static long BytesOf(ReadOnlyMemory<byte> key) => key.Length + StoredKeyOverheadBytes;

    private static long BytesOf(KeyVersion version) => version.Value.Length + VersionOverheadBytes;

    private static long LiveBytesOf(ReadOnlyMemory<byte> key, in KeyVersion version) =>
        version.IsTombstone ? 0 : LiveBytesOf(key.Length, version.Value.Length);

    private int BeginChange()
    {
        if (nextSubRevision == 0)
        {
            revision++;
            RevisionsMade++;
        }

        return nextSubRevision++;
    }

    private KeyHistory Append(KeyHistory? history, in KeyVersion old, ReadOnlyMemory<byte> key, in KeyVersion version)
    {
        Budget.MayPause = before is not null;
        if (version.Version <= 1 && version.IsTombstone == old.IsTombstone)
        {
            changes.LastIrregularRevision = Math.Max(changes.LastIrregularRevision, version.ModRevision);
        }

        keyCount += history is null ? 1 : 0;
        Bytes += BytesOf(version) + (history is null ? BytesOf(key) : 0);
        var growth = LiveBytesOf(key, version) - LiveBytesOf(key, old);
        LiveBytes += growth;
        Quotas.Count(key.Span, growth);
        return KeyHistory.Append(arena, history, key, version);
    }

    private void Write(KeyHistory history)
    {
        tree.Set(history);
        Changes.Add(history.Ids.Newest);
    }

    // Returns the part of the range that was not visited, or null.
    private async Resumable<KeyRange?> Collect(KeyRange range, int visitsMax, Func<KeyHistory, bool> isWanted, List<KeyHistory> found)
    {
        foreach (var history in tree.Current.Within(range))
        {
            if (visitsMax-- == 0)
            {
                return range with { From = history.Key };
            }

            await Budget.PauseIfSpent();
            if (isWanted(history))
            {
                found.Add(history);
            }
        }

        return null;
    }

    // Removes a key's compacted versions from the index, and returns their number.
    private int RemoveCompacted(KeyHistory history)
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

        return compacted;
    }

    private sealed record ShownState(ChangeHistory History, QuotaUse[] QuotaUses, long CopiedNodes);
}

/// <summary>The counters of a <see cref="KeySpace"/> when a view was taken, used to estimate the memory that the view retains.</summary>
/// <param name="Number">Grows with each view.</param>
/// <param name="Keys">The keys with a version, including deleted ones.</param>
internal readonly record struct FreezeMark(long Number, long DroppedPages, long CopiedNodes, int Keys);
