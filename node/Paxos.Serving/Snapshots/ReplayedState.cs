using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Serving.Snapshots;

/// <summary>
/// Rebuilds the replicated state offline, as for point-in-time recovery: loads a snapshot and replays the batches after it with the
/// learner's own code.
/// </summary>
public sealed class ReplayedState
{
    private readonly StateMachine machine;
    private readonly ValueSpill? spill;

    /// <summary>Loads a snapshot.</summary>
    /// <param name="spill">Spills large values to disk; null to keep them in memory.</param>
    /// <exception cref="EncodingException">It is damaged or incomplete.</exception>
    public ReplayedState(SnapshotManifest manifest, IEnumerable<SnapshotChunk> chunks, ValueSpill? spill = null)
    {
        this.spill = spill;
        var timeToLive = new ProtocolOptions().SessionTimeToLiveMilliseconds;
        var decoder = new SnapshotDecoder(manifest, manifest.ClusterId, timeToLive) { Spill = spill };
        foreach (var chunk in chunks)
        {
            decoder.Add(chunk);
        }

        machine = decoder.Finish().Machine;
        AppliedTo = manifest.Slot;
        Hash = manifest.ChainHash;
    }

    /// <summary>The last slot that is completely applied.</summary>
    public Slot AppliedTo { get; private set; }

    /// <summary>The hash of all batches up to there.</summary>
    public ChainHash Hash { get; private set; }

    /// <summary>The store.</summary>
    public KeyValueStore Store => machine.Store;

    /// <summary>How many revisions the replay has made. A jump of the revision, as at a promotion, makes none.</summary>
    public long RevisionsReplayed { get; private set; }

    /// <summary>
    /// Reports each change of a key from now on, with the operation that made it. The operation is null if a lease expiry deleted the key.
    /// </summary>
    public void Observe(Action<KeyValue, Operation?> onChange)
    {
        var reported = Store.Revision;
        machine.OnExecuted = operation =>
        {
            var changes = Store.KeySpace.Changes;
            for (var index = reported < Store.Revision ? changes.IndexOf(reported + 1) : changes.Count; index < changes.Count; index++)
            {
                var version = changes.Read(index, out var key);
                onChange(StoreView.ToKeyValue(key, version), operation);
            }

            reported = Store.Revision;
        };
    }

    /// <summary>
    /// Applies the batch of the next slot. If it stops at <paramref name="untilRevision"/>, no further batch may be applied.
    /// </summary>
    /// <exception cref="EncodingException">The bytes are not a batch.</exception>
    public void Apply(Batch batch, long untilRevision = long.MaxValue)
    {
        var keys = Store.KeySpace;
        var madeBefore = keys.RevisionsMade;
        machine.Apply(AppliedTo.Next, batch, untilRevision);
        RevisionsReplayed += keys.RevisionsMade - madeBefore;

        // Writes large values to disk if they exceed the cache.
        spill?.Settle(Store);
        if (Store.Revision < untilRevision)
        {
            AppliedTo = AppliedTo.Next;
            Hash = Hash.With(AppliedTo, batch);
        }
    }

    /// <summary>Whether a learner with this state would write exactly the given snapshot.</summary>
    /// <param name="header">
    /// That snapshot's header. It supplies what the log lacks: the initial acceptors and the learner's settings.
    /// </param>
    public bool Matches(SnapshotManifest manifest, SnapshotHeader header)
    {
        // Growth is the cumulative byte count that schedules snapshots.
        var source = new SnapshotSource(header.Configuration, AppliedTo, Hash, header.Growth, Store.Snapshot(), machine.Sessions.Freeze())
        {
            Reconfiguration = machine.Reconfiguration,
        };
        var encoder = new SnapshotEncoder(source, manifest.ChunkBytes);
        while (encoder.Manifest is null)
        {
            encoder.NextChunk(int.MaxValue);
            encoder.Release(encoder.NextIndex - 1);
        }

        return encoder.Manifest.Id == manifest.Id;
    }
}
