using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Learning.Values;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning;

/// <summary>
/// Decides when to propose key-value separation (large values move to value files), and when those files need an extra
/// snapshot: to free disk space, or to record the addresses of repaired values.
/// </summary>
/// <remarks>
/// A snapshot stores only the file address of each large value, so a value file cannot be deleted while a retained snapshot refers to it.
/// Regular snapshots are triggered by writes. Without the extra ones, a learner that is idle or has a full disk would never free those
/// files.
/// </remarks>
internal sealed class ValueSeparationPolicy(ServingNode node, AppliedState state, ValueStorage values, SnapshotWriter snapshots)
{
    // Only a snapshot saves the addresses of fetched values. So an idle learner takes one after it has appended this many times the bytes
    // that normally trigger a snapshot.
    private const int UnsavedBytesFactor = 16;

    private Instant nextProposalAt;
    private Instant nextSnapshotAt;
    private Slot lastSnapshotSlot;
    private long appendedAtSnapshot;

    // The peak size of the store without its separated values, which is the part that snapshots contain.
    private long indexBytesPeak;

    // How many more snapshots to take until none of the retained ones dates from before the store shrank.
    private int snapshotsToReplace;

    public bool MayPropose { get; set; } = true;

    /// <summary>Whether key-value separation is off although the store's large values exceed the threshold.</summary>
    public bool IsWanted =>
        state.Machine.Store is { SeparatesValues: false } store && store.Values.Bytes > node.Options.Values.SeparationThresholdBytes;

    public void Tick(NodeId? leader)
    {
        var store = state.Machine.Store;
        var limits = node.Options.Values;
        if (IsWanted && MayPropose && leader is { } leaderId && node.Now.HasReached(nextProposalAt))
        {
            nextProposalAt = node.Now.Plus(5L * node.Options.ResendMilliseconds);
            node.SendAtOnce(leaderId, new Submit([new KeepValuesApart()]));
        }

        var durableSlot = snapshots.Durable?.Slot ?? Slot.None;
        if (durableSlot != lastSnapshotSlot)
        {
            lastSnapshotSlot = durableSlot;
            appendedAtSnapshot = values.Log.AppendedBytes;
            nextSnapshotAt = node.Now.Plus(limits.ReleaseMilliseconds);
            snapshotsToReplace = Math.Max(0, snapshotsToReplace - 1);
        }

        // The newest snapshot was missing values, and all of them have been repaired since.
        var isRepaired = snapshots.Intact is null && durableSlot > Slot.None && store.Values.MissingCount == 0;
        if (store.SeparatesValues && (isRepaired || (node.Now.HasReached(nextSnapshotAt) && IsWorthSnapshot())))
        {
            snapshots.Request(durableSlot.Next);
        }

        indexBytesPeak = store.SeparatesValues ? Math.Max(indexBytesPeak, store.IndexBytes) : 0;
        if (store.SeparatesValues && values.NeedsSpace)
        {
            FreeSpace(durableSlot);
        }
    }

    // Snapshots are normally triggered by writes, but writes are refused while the disk is full.
    private void FreeSpace(Slot durableSlot)
    {
        var store = state.Machine.Store;
        if (!store.IsSweeping && GarbageCollectionRule.IsWorthwhile(indexBytesPeak - store.IndexBytes, indexBytesPeak))
        {
            // The store has shrunk, but each retained snapshot still contains the deleted keys and small values. Replace them all.
            indexBytesPeak = store.IndexBytes;
            snapshotsToReplace = node.Options.SnapshotsKept;
        }

        // Retention.SnapshotBytes is the size of the value files that only old snapshots still reference.
        var freesSpace = snapshotsToReplace > 0 || values.Retention.SnapshotBytes > 0;
        if (freesSpace)
        {
            snapshots.Request(durableSlot.Next);
        }

        if (values.Space.IsExhausted && (freesSpace || values.Collector.IsBlocked || values.Writer.HasFailed))
        {
            snapshots.DeleteOlder();
        }
    }

    // An idle store takes no regular snapshots, so the retained ones would pin compacted values forever.
    private bool IsWorthSnapshot()
    {
        var pinnedBytesMax = values.IsDiskShort ? 0 : Math.Max(node.Options.Values.FileBytes, state.Machine.Store.Values.Bytes / 8);
        var unsavedBytesMax = UnsavedBytesFactor * Math.Max(node.Options.SnapshotBytes, snapshots.Durable?.Length / 2 ?? 0);
        return values.Retention.SnapshotBytes > pinnedBytesMax || values.Log.AppendedBytes - appendedAtSnapshot > unsavedBytesMax
            || snapshots.Durable is not { HasSeparatedValues: true };
    }
}
