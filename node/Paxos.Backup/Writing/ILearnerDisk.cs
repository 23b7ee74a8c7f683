using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Learning;
using Paxos.Serving.Roles;
using Paxos.Serving.Snapshots;
using Paxos.Store;

namespace Paxos.Backup.Writing;

/// <summary>The archiver's access to its learner's log and snapshots. Called on the archiver's thread.</summary>
public interface ILearnerDisk
{
    /// <summary>
    /// Reads consecutive batches, up to about <paramref name="bytesMax"/>. Returns an empty list if they are not on disk yet, and null if
    /// they are permanently unavailable, as after trimming.
    /// </summary>
    public IReadOnlyList<Batch>? ReadLog(Slot first, int bytesMax);

    /// <summary>The approximate size of the journal after a slot.</summary>
    public long MeasureLogAfter(Slot slot);

    /// <summary>The snapshot of a slot, which stays readable while it is open; null if it is gone or damaged.</summary>
    public IOpenSnapshot? OpenSnapshot(Slot slot);

    /// <summary>Requests a snapshot soon, unless the newest one already includes the slot <paramref name="least"/>.</summary>
    public void RequestSnapshot(Slot least);

    /// <summary>Makes the learner fetch a damaged value from another learner.</summary>
    public void Repair(DamagedValueException damage);

    /// <summary>The record last passed to <see cref="SaveRecord"/>; empty if there is no intact one.</summary>
    public ReadOnlyMemory<byte> LoadRecord();

    /// <summary>Saves the replicated archiving state in its own file, because the learner's log gets trimmed.</summary>
    /// <returns>Whether it was saved.</returns>
    public bool SaveRecord(ReadOnlyMemory<byte> record);
}

/// <summary>A learner's snapshot, opened for upload as a base backup.</summary>
public interface IOpenSnapshot : IDisposable
{
    /// <summary>Until the snapshot is prepared, only the slot and the chain hash are valid.</summary>
    public SnapshotManifest Manifest { get; }

    /// <summary>Does one step of computing the manifest. With key-value separation that takes a pass over the values.</summary>
    /// <returns>Whether the manifest is known, so that chunks can be read.</returns>
    /// <exception cref="EncodingException">It is damaged.</exception>
    public bool Prepare() => true;

    /// <exception cref="EncodingException">It is damaged.</exception>
    public SnapshotChunk ReadChunk(int index);
}

/// <summary>The state of a learner after one of its ticks.</summary>
/// <param name="Snapshot">The slot of the newest durable snapshot.</param>
/// <param name="StoreBytes">0 if the store was never written. It may then still be restored, which the log cannot replay.</param>
public sealed record LearnerPosition(string Name, ulong ClusterId, Slot AppliedTo, ChainHash Hash, Slot Snapshot, long StoreBytes)
{
    /// <summary>The last slot that needs archiving. The archivers' own coordination entries do not count.</summary>
    public required Slot ChangedAt { get; init; }

    /// <summary>The writes that were applied since the last position, with their age.</summary>
    public IReadOnlyList<AppliedWrites> NewWrites { get; init; } = [];

    /// <summary>The log's monotonic clock, in milliseconds.</summary>
    public required long ClusterTime { get; init; }

    public required long Keys { get; init; }

    /// <summary>The learners that gossip believes to be alive.</summary>
    public required IReadOnlyList<string> Learners { get; init; }

    /// <summary>Whether this learner knows of no other learner, alive or not.</summary>
    public required bool IsAlone { get; init; }

    /// <summary>The state from which the cluster was restored, if this learner knows of a restore.</summary>
    public Origin? RestoredFrom { get; init; }

    /// <summary>This learner's index among the live learners by name. They try to take over archiving in this order.</summary>
    public int Rank => Learners.Count(name => string.CompareOrdinal(name, Name) < 0);

    /// <summary>The cluster's relation to its source.</summary>
    public ReplicaState Replica { get; init; } = ReplicaState.Initial;

    /// <summary>That relation at earlier slots, as far as this process has seen them.</summary>
    public ReplicaTrail ReplicaTrail { get; init; } = ReplicaTrail.Empty;

    /// <summary>Reads a learner's position, and takes its new writes.</summary>
    /// <returns>Null while the learner has no configuration, is being restored, or has diverged from the other learners.</returns>
    public static LearnerPosition? Of(Learner learner, IReadOnlyList<string> learners, bool hasSeenOtherLearners, CommitDate now)
    {
        if (learner is not { Configuration: { } cluster, IsRestorePending: false, DivergedReason: "", Store: var store, Id.Name: var name })
        {
            return null;
        }

        // Size 0 is reserved for a store that was never written.
        var bytes = store.IsBlank ? 0 : Math.Max(1, store.Bytes);
        return new LearnerPosition(name, cluster.ClusterId, learner.AppliedTo, learner.Hash, learner.IntactSnapshotAt, bytes)
        {
            ChangedAt = learner.ArchiveFeed.ChangedAt,
            NewWrites = learner.ArchiveFeed.TakeWrites(now),
            ClusterTime = store.ClusterTime,
            Keys = store.KeyCount,
            Learners = learners,

            // Right after a start, gossip may not know the other learners yet.
            IsAlone = !hasSeenOtherLearners && cluster.Acceptors.Count == 1,
            RestoredFrom = learner.ArchiveFeed.RestoredFrom,
            Replica = learner.AppliedReplica,
            ReplicaTrail = learner.ArchiveFeed.ReplicaTrail,
        };
    }
}
