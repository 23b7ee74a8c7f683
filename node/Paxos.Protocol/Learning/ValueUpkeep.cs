using Paxos.Protocol.Learning.Values;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning;

/// <summary>What the large values need of the log and of snapshots: the command that sets them apart, and snapshots out of turn.</summary>
internal sealed class ValueUpkeep(BaseNode node, AppliedState state, ValueKeeper values, SnapshotWriter snapshots)
{
    // A learner that fetches values in a quiet cluster notes where they are after so many times the least distance of snapshots.
    private const int UnsavedDistances = 16;

    private Instant nextProposal;
    private Instant nextSnapshot;
    private Slot saved;
    private long savedBytes;
    private long indexBytesPeak;
    private int snapshotsOwed;

    /// <summary>Whether every node that is known can read the command.</summary>
    public bool MayPropose { get; set; }

    /// <summary>Whether the store has so many large values that they should be kept apart, and they are not.</summary>
    public bool IsWanted => state.Machine.Store is { KeepsValuesApart: false } store && store.Values.Bytes > node.Options.Values.ApartBytes;

    public void Tick(NodeId? leader)
    {
        var (store, limits) = (state.Machine.Store, node.Options.Values);
        if (IsWanted && MayPropose && leader is { } known && node.Now.HasReached(nextProposal))
        {
            nextProposal = node.Now.Plus(5L * node.Options.ResendMilliseconds);
            node.SendAtOnce(known, new Submit([new KeepValuesApart()]));
        }

        var durable = snapshots.Durable?.Slot ?? Slot.None;
        if (durable != saved)
        {
            (saved, savedBytes, nextSnapshot) = (durable, values.Log.AppendedBytes, node.Now.Plus(limits.ReleaseMilliseconds));
            snapshotsOwed = Math.Max(0, snapshotsOwed - 1);
        }

        var isMended = snapshots.Whole is null && durable > Slot.None && store.Values.MissingCount == 0;
        if (store.KeepsValuesApart && (isMended || (node.Now.HasReached(nextSnapshot) && IsWorthSnapshot())))
        {
            snapshots.Request(durable.Next);
        }

        indexBytesPeak = store.KeepsValuesApart ? Math.Max(indexBytesPeak, store.IndexBytes) : 0;
        if (store.KeepsValuesApart && values.NeedsSpace)
        {
            FreeSpace(durable);
        }
    }

    // Writes are what makes snapshots due, and they are refused now.
    private void FreeSpace(Slot durable)
    {
        var store = state.Machine.Store;
        if (!store.IsSweeping && GarbageCollectionRule.IsWorthwhile(indexBytesPeak - store.IndexBytes, indexBytesPeak))
        {
            // Deleted keys and small values take space in each of the kept snapshots.
            (indexBytesPeak, snapshotsOwed) = (store.IndexBytes, node.Options.SnapshotsKept);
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

    // A quiet store makes no snapshots by itself, and the kept ones would hold compacted values for ever.
    private bool IsWorthSnapshot()
    {
        var heldMax = values.IsDiskShort ? 0 : Math.Max(node.Options.Values.FileBytes, state.Machine.Store.Values.Bytes / 8);
        var unsavedMax = UnsavedDistances * Math.Max(node.Options.SnapshotBytes, snapshots.Durable?.Length / 2 ?? 0);
        return values.Retention.SnapshotBytes > heldMax || values.Log.AppendedBytes - savedBytes > unsavedMax
            || snapshots.Durable is not { LeavesValuesApart: true };
    }
}
