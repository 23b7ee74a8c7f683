using Paxos.Protocol.Learning.Values;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning;

/// <summary>
/// Decides when to propose key-value separation ("values apart": large values move to value files), and when those files need an extra
/// snapshot: to free disk space, or to record the addresses of repaired values.
/// </summary>
internal sealed class ValueSeparationPolicy(BaseNode node, AppliedState state, ValueStorage values, SnapshotWriter snapshots)
{
    // An idle learner that fetches values takes a snapshot, to record their addresses, after this many snapshot intervals of bytes.
    private const int UnsavedIntervals = 16;

    private Instant nextProposal;
    private Instant nextSnapshot;
    private Slot saved;
    private long savedBytes;
    private long indexBytesPeak;
    private int snapshotsOwed;

    /// <summary>Whether all known nodes support the <see cref="KeepValuesApart"/> command.</summary>
    public bool MayPropose { get; set; }

    /// <summary>Whether key-value separation is off although the store's large values exceed the threshold.</summary>
    public bool IsWanted => state.Machine.Store is { KeepsValuesApart: false } store && store.Values.Bytes > node.Options.Values.ApartBytes;

    public void Tick(NodeId? leader)
    {
        var store = state.Machine.Store;
        var limits = node.Options.Values;
        if (IsWanted && MayPropose && leader is { } known && node.Now.HasReached(nextProposal))
        {
            nextProposal = node.Now.Plus(5L * node.Options.ResendMilliseconds);
            node.SendAtOnce(known, new Submit([new KeepValuesApart()]));
        }

        var durable = snapshots.Durable?.Slot ?? Slot.None;
        if (durable != saved)
        {
            saved = durable;
            savedBytes = values.Log.AppendedBytes;
            nextSnapshot = node.Now.Plus(limits.ReleaseMilliseconds);
            snapshotsOwed = Math.Max(0, snapshotsOwed - 1);
        }

        var isRepaired = snapshots.Intact is null && durable > Slot.None && store.Values.MissingCount == 0;
        if (store.KeepsValuesApart && (isRepaired || (node.Now.HasReached(nextSnapshot) && IsWorthSnapshot())))
        {
            snapshots.Request(durable.Next);
        }

        indexBytesPeak = store.KeepsValuesApart ? Math.Max(indexBytesPeak, store.IndexBytes) : 0;
        if (store.KeepsValuesApart && values.NeedsSpace)
        {
            FreeSpace(durable);
        }
    }

    // Snapshots are normally triggered by writes, but writes are refused while the disk is full.
    private void FreeSpace(Slot durable)
    {
        var store = state.Machine.Store;
        if (!store.IsSweeping && GarbageCollectionRule.IsWorthwhile(indexBytesPeak - store.IndexBytes, indexBytesPeak))
        {
            // Deleted keys and small values take space in each of the kept snapshots.
            indexBytesPeak = store.IndexBytes;
            snapshotsOwed = node.Options.SnapshotsKept;
        }

        var freesSpace = snapshotsOwed > 0 || values.Retention.SnapshotBytes > 0;
        if (freesSpace)
        {
            snapshots.Request(durable.Next);
        }

        if (values.Space.IsExhausted && (freesSpace || values.Collector.IsBlocked || values.Writer.HasFailed))
        {
            snapshots.DeleteOlder();
        }
    }

    // An idle store takes no regular snapshots, so the retained ones would pin compacted values forever.
    private bool IsWorthSnapshot()
    {
        var heldMax = values.IsDiskShort ? 0 : Math.Max(node.Options.Values.FileBytes, state.Machine.Store.Values.Bytes / 8);
        var unsavedMax = UnsavedIntervals * Math.Max(node.Options.SnapshotBytes, snapshots.Durable?.Length / 2 ?? 0);
        return values.Retention.SnapshotBytes > heldMax || values.Log.AppendedBytes - savedBytes > unsavedMax
            || snapshots.Durable is not { LeavesValuesApart: true };
    }
}
