using Paxos.Protocol.Log;
using Paxos.Protocol.Snapshots;

namespace Paxos.Backup.Writing;

/// <summary>A learner as its archiver sees it, from the archiver's own thread.</summary>
public interface ILearnerDisk
{
    /// <summary>Null while the learner has no state that it may serve.</summary>
    public LearnerPosition? Position { get; }

    /// <summary>When the slots were applied.</summary>
    public SlotDates Dates { get; }

    /// <summary>Consecutive batches, up to about so many bytes; none if they are not written yet, null if they never will be.</summary>
    public IReadOnlyList<Batch>? ReadLog(Slot first, int bytesMax);

    /// <summary>The approximate size of the journal after a slot.</summary>
    public long MeasureLogAfter(Slot slot);

    /// <summary>The snapshot of a slot, which stays readable while it is open; null if it is gone or damaged.</summary>
    public IOpenSnapshot? OpenSnapshot(Slot slot);

    /// <summary>Makes a snapshot soon, unless the newest one holds this slot.</summary>
    public void RequestSnapshot(Slot least);
}

public interface IOpenSnapshot : IDisposable
{
    /// <summary>Until it is prepared, only its slot and chain hash count.</summary>
    public SnapshotManifest Manifest { get; }

    /// <summary>Does a step of finding the manifest, which takes a pass over the values if they lie apart.</summary>
    /// <returns>Whether the manifest is known, so that chunks can be read.</returns>
    /// <exception cref="Protocol.Encoding.EncodingException">It is damaged.</exception>
    public bool Prepare() => true;

    /// <exception cref="Protocol.Encoding.EncodingException">It is damaged.</exception>
    public SnapshotChunk ReadChunk(int index);
}

/// <param name="Snapshot">The slot of the newest durable snapshot.</param>
/// <param name="StoreBytes">0 while the store is blank. It may yet begin from an origin, which no log can replay.</param>
/// <param name="IsFirst">Whether its name is the first of the learners that are heard.</param>
public sealed record LearnerPosition(ulong ClusterId, Slot AppliedTo, ChainHash Hash, Slot Snapshot, long StoreBytes, bool IsFirst);
