using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Learning.Values;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning;

/// <summary>
/// Writes snapshots: of this learner's own state, a small part (slice) per tick, or one that <see cref="SnapshotTransfer"/> fetches. The
/// host (the I/O layer) writes one file at a time, and a snapshot counts only once it is sealed (complete and durable). With
/// key-value separation, large values stay in value files, which the snapshot references.
/// </summary>
/// <remarks>
/// A local snapshot has four steps. <c>CountSlot</c> or <c>Tick</c> starts it from an immutable copy of the state. Each <c>Tick</c> encodes
/// a part, and passes full chunks to the host. <c>SealIfReady</c> has the file synced and renamed, once the value files are durable.
/// <c>OnWritten</c> makes it the newest snapshot, and trims (deletes) this learner's log up to the previous one.
/// </remarks>
internal sealed class SnapshotWriter(ServingNode node, AppliedState state, DivergenceCheck divergence, ValueStorage values)
{
    private readonly SnapshotSchedule schedule = new(node.Options.SnapshotSlots, node.Options.SnapshotBytes);
    private readonly ReplayCost replay = new(node.Options.ReplayVisitsMax);
    private SnapshotAttempt attempt = new(node, 0, Slot.None);

    // The file that is being made durable. The download of another snapshot may start meanwhile.
    private (ulong Attempt, SnapshotManifest Manifest, bool IsFetched, SnapshotValues Values)? sealing;
    private SnapshotValues? durableValues;
    private Instant? retryAt;
    private bool isPostponed;
    private bool hasFailed;
    private Slot requestedSlot;
    private Slot deletedBefore;

    /// <summary>The newest durable snapshot; null if there is none.</summary>
    public SnapshotManifest? Durable { get; private set; }

    /// <summary>The newest durable snapshot, unless this learner lacks some of its values.</summary>
    public SnapshotManifest? Intact => durableValues?.IsIntact == false ? null : Durable;

    /// <summary>Whether a snapshot is requested but needs one more slot, because none was applied since the last snapshot.</summary>
    public bool NeedsSlot => requestedSlot > state.AppliedTo;

    /// <summary>Whether a snapshot is being fetched; this learner starts none of its own state meanwhile.</summary>
    public bool IsFetching => attempt.IsFetching;

    /// <summary>Whether the disk keeps up, so that it may be given more chunks.</summary>
    public bool IsReadyForChunks => attempt.IsReadyForChunks;

    public string Activity
    {
        get
        {
            if (IsFetching)
            {
                return "Fetching";
            }

            if (IsBusy)
            {
                return "Writing";
            }

            if (hasFailed)
            {
                return "Failed";
            }

            return "Idle";
        }
    }

    private bool IsBusy => attempt.Encoder is not null || attempt.Finished is not null || sealing is not null || IsFetching;

    // A change of the acceptors is complete only when snapshots hold the slot in which its epoch (the new set of acceptors) started (rule
    // E5 in protocol.md).
    private Slot EpochStartedIn => state.Machine.Reconfiguration.StartedIn;

    /// <summary>Counts the slot that was just applied, and starts a snapshot if one is due.</summary>
    public void CountSlot(Batch batch, bool isRecovering)
    {
        var store = state.Machine.Store;
        if (store.SeparatesValues && attempt.Encoder is { HasSeparatedValues: false })
        {
            // Values can be evicted from now on, so this snapshot would have to read them from disk in the event loop.
            AbandonLocal();
        }

        var weight = SnapshotSchedule.WeightOf(store);
        var isScheduled = schedule.AddSlot(batch.Bytes.Length, store.Bytes, weight);
        var isReplayLong = replay.AddSlot(batch.Bytes.Length, state.BatchVisits, weight);
        if (isScheduled || isReplayLong || state.AppliedTo == EpochStartedIn || state.AppliedTo == state.RestoredIn)
        {
            replay.Clear();
            isPostponed = isRecovering || IsBusy;
            if (!isPostponed)
            {
                StartLocalSnapshot();
            }
        }
    }

    /// <summary>
    /// Schedules a snapshot unless the newest one includes <paramref name="minimumSlot"/>, which must be applied or the next slot.
    /// </summary>
    public void Request(Slot minimumSlot) => requestedSlot = Slot.Max(requestedSlot, minimumSlot);

    public void Restart(RestoredState restored) => schedule.Restart(restored.Growth, state.Machine.Store.Bytes);

    /// <summary>The state was recovered from this snapshot on the learner's own disk.</summary>
    public void Recover(SnapshotManifest manifest, SnapshotAddresses? addresses)
    {
        Durable = manifest;
        using var recovered = new SnapshotValues(state, values);
        recovered.Recover(addresses);
        durableValues = recovered;
        divergence.AddSnapshot(manifest.Id);
    }

    /// <summary>Starts a postponed snapshot or retries a failed one, and writes the next slice of the one in progress.</summary>
    public void Tick()
    {
        if (attempt.Finished is { IsFetched: false } && values.Writer.HasFailed)
        {
            // Avoid a deadlock: the snapshot waits for values that do not fit on the disk, and pins the files that could be deleted.
            AbandonLocal();
        }

        StartIfDue();
        if (attempt.Encoder is { } encoder && IsReadyForChunks)
        {
            WriteSlice(encoder);
        }

        WriteRestoredStateUnthrottled();
    }

    /// <summary>Starts a snapshot that was postponed or requested, unless a batch is in progress.</summary>
    public void StartIfDue()
    {
        var isRetry = retryAt is { } retryTime && node.Now.HasReached(retryTime);
        var isRequired = retryAt is null
            && Slot.Max(EpochStartedIn, Slot.Max(requestedSlot, state.RestoredIn)) > (Durable?.Slot ?? Slot.None);
        if ((isPostponed || isRetry || isRequired) && !IsBusy && !state.IsApplying && state.AppliedTo > (Durable?.Slot ?? Slot.None))
        {
            StartLocalSnapshot();
        }
    }

    /// <summary>Starts the file of a fetched snapshot. A local snapshot in progress would soon be outdated, and is abandoned.</summary>
    public SnapshotValues BeginFetched(SnapshotManifest manifest)
    {
        attempt = attempt.Next(manifest.Slot, manifest.ChunkBytes, encoder: null, new SnapshotValues(state, values));
        return attempt.Values!;
    }

    /// <summary>Writes a chunk, unless the file was abandoned for lack of space.</summary>
    public void Write(int index, ReadOnlyMemory<byte> chunk) => attempt.Write(index, chunk);

    /// <summary>Every chunk of the fetched snapshot was written.</summary>
    public void SealFetched(SnapshotManifest manifest) => Finish(manifest);

    /// <summary>Asks for the finished file to be made durable, once its values are.</summary>
    public void SealIfReady()
    {
        if (attempt.Finished is var (manifest, isFetched) && attempt.Values!.MakeDurable())
        {
            sealing = (attempt.Number, manifest, isFetched, attempt.Values);
            values.Retention.OnSealing(attempt.Number, attempt.Values.Addresses);
            attempt.Seal();
        }
    }

    /// <summary>The fetched snapshot is not needed, or unusable.</summary>
    public void DropFetched() => attempt.Drop();

    public void OnChunkWritten(SnapshotChunkWritten written)
    {
        attempt.OnChunkWritten(written);
        WriteRestoredStateUnthrottled();
    }

    public void OnWritten(SnapshotWritten written)
    {
        values.Retention.OnWritten(written.Attempt);
        if (sealing is not { } sealedFile || sealedFile.Attempt != written.Attempt)
        {
            return;
        }

        sealing = null;
        hasFailed = false;
        if (Durable is { } older)
        {
            // Keep the previous snapshot and the log after it as a fallback, in case the new snapshot turns out to be damaged.
            TrimLog(older.Slot);
        }

        Durable = sealedFile.Manifest;
        durableValues = sealedFile.Values;
        if (sealedFile.IsFetched)
        {
            divergence.AddSnapshot(sealedFile.Manifest.Id);
        }

        node.Report(new SnapshotReady(sealedFile.Manifest.Id, sealedFile.Manifest.Chunks.Count, sealedFile.IsFetched));
    }

    /// <summary>Deletes the previous (fallback) snapshot with its log and value files. This works even on a completely full disk.</summary>
    public void DeleteOlder()
    {
        if (sealing is null && Intact is { HasSeparatedValues: true, Slot: var newest } && newest > deletedBefore)
        {
            deletedBefore = newest;
            node.SendToHost(new DeleteOlderSnapshots(newest));
        }
    }

    public void OnOlderDeleted(OlderSnapshotsDeleted deleted)
    {
        if (!deleted.IsDone)
        {
            deletedBefore = Slot.None;
        }
        else if (deletedBefore == Durable?.Slot)
        {
            values.Retention.OnOlderDeleted();
            TrimLog(deletedBefore);
        }
    }

    /// <summary>Handles a full disk: keeps the last durable snapshot and schedules a retry.</summary>
    public void OnWriteFailed(SnapshotWriteFailed failed)
    {
        values.Retention.OnFailed(failed.Attempt);
        if (failed.Attempt != attempt.Number && failed.Attempt != sealing?.Attempt)
        {
            return;
        }

        var slot = sealing?.Manifest.Slot ?? attempt.Slot;
        attempt.Abandon();
        sealing = null;
        hasFailed = true;
        retryAt = node.Now.Plus(node.Options.SnapshotRetryMilliseconds);
        node.Report(new SnapshotFailed(slot, failed.Reason));
    }

    /// <summary>
    /// Reports the newest durable snapshot to the leader. Acceptors may trim only slots that such snapshots include (rule T1).
    /// </summary>
    public void OnStatusRequest(NodeId from, SnapshotStatusRequest request, DiskId disk, bool isBehind)
    {
        var held = Intact;
        isBehind |= held != Durable || values.Writer.Failure.Length > 0;
        var slot = held?.Slot ?? Slot.None;
        var hash = held?.ChainHash ?? ChainHash.Empty;
        node.SendAtOnce(
            from,
            new SnapshotStatusResponse(request.Ballot, request.Sequence, disk, slot, hash, isBehind || hasFailed || IsFetching));
    }

    /// <summary>
    /// An immutable copy of the state; null if it is partly applied, or while a new learner replays epoch 0 and no longer knows that
    /// epoch's acceptors.
    /// </summary>
    public SnapshotSource? Freeze()
    {
        var machine = state.Machine;
        var configuration = (machine.Reconfiguration.Configurations ?? node.Configurations)?.Find(machine.Reconfiguration.Epoch);
        return configuration is null || state.IsPartlyApplied ? null : new SnapshotSource(
            configuration, state.AppliedTo, state.Hash, schedule.Growth, machine.Store.Snapshot(), machine.Sessions.Freeze())
        {
            Reconfiguration = machine.Reconfiguration,
            HasSeparatedValues = machine.Store.SeparatesValues,
        };
    }

    private void TrimLog(Slot slot)
    {
        var trimmedTo = Slot.Min(slot, values.Retention.KeepsLogAfter ?? slot);
        values.Logged.TrimTo(trimmedTo);
        node.Persist(new TrimRecord(trimmedTo));
    }

    private void StartLocalSnapshot()
    {
        // While key-value separation is being enabled, some values have no file address yet for a snapshot to reference.
        isPostponed = state.Machine.Store is { SeparatesValues: true } store
            && (store.Values.UnplacedCount > 0 || values.Writer.HasFailed);
        retryAt = null;
        if (isPostponed || Freeze() is not { } source)
        {
            return;
        }

        var chunkBytes = node.Options.SnapshotChunkBytes;
        attempt = attempt.Next(state.AppliedTo, chunkBytes, new SnapshotEncoder(source, chunkBytes), new SnapshotValues(state, values));
        attempt.Values!.Freeze();
    }

    // Nothing is served until the restored state is on disk, so write as fast as the disk allows.
    private void WriteRestoredStateUnthrottled()
    {
        while (state.RestoredIn > (Durable?.Slot ?? Slot.None) && attempt.Encoder is { } encoder && IsReadyForChunks)
        {
            WriteSlice(encoder);
        }
    }

    private void WriteSlice(SnapshotEncoder activeEncoder)
    {
        var index = activeEncoder.NextIndex;
        try
        {
            if (activeEncoder.NextChunk(node.Options.SnapshotItemsPerTickMax) is { } chunk)
            {
                Write(index, chunk);
            }
        }
        catch (ValueUnreadableException failure)
        {
            // Rare: a store that shrank during its restore has values in files, although its snapshots still include all values.
            values.Reads.MarkDamaged(failure.Value.Name, failure.Value.Place);
            AbandonLocal();
        }

        if (activeEncoder.Manifest is { } manifest)
        {
            divergence.AddSnapshot(manifest.Id);
            Finish(manifest);
        }
    }

    private void AbandonLocal()
    {
        attempt.Abandon();
        attempt.Drop();
        isPostponed = true;
    }

    private void Finish(SnapshotManifest manifest)
    {
        attempt.Finish(manifest);
        SealIfReady();
    }
}
