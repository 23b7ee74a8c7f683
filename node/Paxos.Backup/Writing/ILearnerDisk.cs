using Paxos.Protocol.Log;
using Paxos.Protocol.Snapshots;

namespace Paxos.Backup.Writing;

/// <summary>The archiver's access to its learner's log and snapshots. Called on the archiver's thread.</summary>
public interface ILearnerDisk
{
    /// <summary>
    /// Consecutive batches, up to about <paramref name="bytesMax"/>; none if they are not written yet, null if they never will be.
    /// </summary>
    public IReadOnlyList<Batch>? ReadLog(Slot first, int bytesMax);

    /// <summary>The approximate size of the journal after a slot.</summary>
    public long MeasureLogAfter(Slot slot);

    /// <summary>The snapshot of a slot, which stays readable while it is open; null if it is gone or damaged.</summary>
    public IOpenSnapshot? OpenSnapshot(Slot slot);

    /// <summary>Makes a snapshot soon, unless the newest one holds this slot.</summary>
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
    /// <exception cref="Protocol.Encoding.EncodingException">It is damaged.</exception>
    public bool Prepare() => true;

    /// <exception cref="Protocol.Encoding.EncodingException">It is damaged.</exception>
    public SnapshotChunk ReadChunk(int index);
}

/// <summary>The state of a learner after one of its ticks.</summary>
/// <param name="Snapshot">The slot of the newest durable snapshot.</param>
/// <param name="StoreBytes">0 while the store is blank. It may still be restored from a backup, which the log cannot replay.</param>
public sealed record LearnerPosition(string Name, ulong ClusterId, Slot AppliedTo, ChainHash Hash, Slot Snapshot, long StoreBytes)
{
    /// <inheritdoc cref="Protocol.Learning.ArchiveFeed.ChangedAt"/>
    public required Slot ChangedAt { get; init; }

    public required long ClusterTime { get; init; }

    public required long Keys { get; init; }

    /// <summary>The learners that gossip believes to be alive.</summary>
    public required IReadOnlyList<string> Learners { get; init; }

    /// <summary>Whether it knows of no other learner, alive or not.</summary>
    public required bool IsAlone { get; init; }

    /// <inheritdoc cref="Protocol.Learning.ArchiveFeed.RestoredFrom"/>
    public Origin? RestoredFrom { get; init; }

    /// <summary>How many of the learners come before it by name. They try to take over in this order.</summary>
    public int Rank => Learners.Count(name => string.CompareOrdinal(name, Name) < 0);
}
