using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Sessions;
using Paxos.Serving.Snapshots;
using Paxos.Store;
using Paxos.Store.Engine;
using Paxos.Store.Work;

namespace Paxos.Serving.Learning;

/// <summary>
/// The replicated state after the last applied slot, plus the most recent batches, which are kept for learners that catch up. The batches
/// are bounded by count and bytes; older ones are fetched from acceptors.
/// </summary>
internal sealed class AppliedState(ProtocolOptions options)
{
    private readonly Queue<(Batch Batch, ChainHash Hash)> recentBatches = new();
    private ChainHash hashBeforeOldest;
    private long recentBytes;
    private PausedBatch? paused;

    // Nothing else waits while the journal is replayed at startup.
    private long visitsPerStep = WorkBudget.Unlimited;

    public Slot AppliedTo { get; private set; }

    /// <summary>The running hash of all applied batches.</summary>
    public ChainHash Hash { get; private set; }

    public StateMachine Machine { get; private set; } = new(options.SessionTimeToLiveMilliseconds);

    public ReadPacer Reads => field ??= new(this);

    public ArchiveFeed ArchiveFeed { get; } = new();

    /// <summary>The slot in which this process restored the store from a backup; none if it has not.</summary>
    public Slot RestoredIn { get; private set; }

    /// <summary>Whether a batch was only partly applied. Nothing is served or applied then, until a snapshot replaces the state.</summary>
    public bool IsPartlyApplied { get; set; }

    /// <summary>The batch of the next slot, while its application is paused. The store can be read meanwhile.</summary>
    public Batch? BatchInProgress => paused?.Batch;

    /// <summary>The work that the last batch has taken on this learner.</summary>
    public long BatchVisits { get; private set; }

    public bool IsApplying => paused is not null;

    /// <summary>The last slot whose commands readers see. They need not wait until it has freed compacted versions.</summary>
    public Slot ReadableTo => IsApplying && Machine.IsFreeingMemory ? AppliedTo.Next : AppliedTo;

    /// <summary>The state of replication after <see cref="AppliedTo"/>.</summary>
    public ReplicaState Replica => paused?.ReplicaBefore ?? Machine.Store.Replica;

    // The oldest slot whose batch is still in memory; the next slot to apply if no batch is.
    private Slot OldestKeptSlot => new(AppliedTo.Number + 1 - (ulong)recentBatches.Count);

    /// <summary>Renews the budget for applying.</summary>
    public void BeginStep()
    {
        visitsPerStep = options.StepVisitsMax;
        Machine.Store.Budget.BeginStep(visitsPerStep);
    }

    /// <summary>Applies the batch of a slot (rule L3 in protocol.md: in order, without gaps, each once).</summary>
    /// <returns>False if the budget is spent. The same call in a later step continues.</returns>
    public bool Apply(Slot slot, Batch batch, IResultReceiver receiver)
    {
        Invariant.Check(slot == AppliedTo.Next, $"L3: slot {slot} would be applied after {AppliedTo}");

        var replica = Replica;
        var meter = Machine.Store.Budget.Meter;
        BatchVisits = (IsApplying ? BatchVisits : 0) - meter.Visits;
        var work = paused?.Work ?? Begin(slot, batch, receiver);
        if (IsApplying)
        {
            // An unreadable value ends the work with an exception.
            paused = null;
            Machine.Store.Budget.Resume();
        }

        BatchVisits += meter.Visits;
        paused = work.IsCompleted ? null : new PausedBatch(batch, work, replica);
        return work.IsCompleted && work.GetResult();
    }

    /// <summary>
    /// The restore command that takes effect if this batch is applied next; null if there is none. Only a blank store can be restored (rule
    /// O1). The command's <c>Origin</c> identifies the backup.
    /// </summary>
    public BeginFrom? FindRestoreCommand(Batch batch) => Machine.Store.IsBlank ? batch.Commands.OfType<BeginFrom>().FirstOrDefault() : null;

    /// <summary>Replaces the blank store with the restored one. The batch with the restore command is applied next.</summary>
    public void RestoreFromSource(KeyValueStore restored, BeginFrom command, Batch batch)
    {
        Invariant.Check(Machine.Store.IsBlank, $"O1: {command.Origin} would replace a store at revision {Machine.Store.Revision}");

        // Prepare the restored store for this cluster, with the current cluster time and a new token signing key.
        var clusterTime = Math.Max(Machine.ClusterTime, batch.ClusterTime);
        OriginStep.Begin(restored, clusterTime, command.TokenKey, Machine.Store.Version);
        OriginStep.MoveTo(restored, command.Origin.NextRevision);
        Machine = new(options.SessionTimeToLiveMilliseconds, restored, Machine.Sessions) { Reconfiguration = Machine.Reconfiguration };
        restored.Budget.BeginStep(visitsPerStep);
        RestoredIn = AppliedTo.Next;
        ArchiveFeed.RestoredFrom = command.Origin;
    }

    public ProgressReport CreateReport(DiskId disk) =>
        new(disk, AppliedTo, Hash, Machine.ClusterTime) { Reconfiguration = Machine.Reconfiguration };

    /// <summary>Continues from the state of a snapshot.</summary>
    public void Restore(RestoredState restored)
    {
        var slot = restored.Manifest.Slot;
        Invariant.Check(slot > AppliedTo, $"L3: a snapshot at slot {slot} would roll back slots up to {AppliedTo}");
        Machine = restored.Machine;
        Machine.Store.Budget.BeginStep(visitsPerStep);
        paused = null;
        IsPartlyApplied = false;
        AppliedTo = slot;
        ArchiveFeed.SkipTo(slot, Machine.Store);
        Hash = restored.Manifest.ChainHash;
        recentBatches.Clear();
        recentBytes = 0;
        hashBeforeOldest = Hash;
    }

    /// <summary>
    /// The batches from the start of <paramref name="range"/>, as many as fit into a message; empty if the first is not in memory.
    /// </summary>
    public IReadOnlyList<Batch> Read(SlotRange range)
    {
        if (range.First < OldestKeptSlot || range.First > AppliedTo)
        {
            return [];
        }

        var found = new List<Batch>();
        var size = 0;
        foreach (var (batch, _) in recentBatches.Skip((int)(range.First.Number - OldestKeptSlot.Number)))
        {
            size += batch.Bytes.Length;
            if ((ulong)found.Count == range.Count || (found.Count > 0 && size > options.ChunkBytesMax))
            {
                break;
            }

            found.Add(batch);
        }

        return found;
    }

    /// <summary>The hash of all batches up to <paramref name="slot"/>; null if it is no longer, or not yet, known.</summary>
    public ChainHash? HashAt(Slot slot)
    {
        if (slot == Slot.None)
        {
            return ChainHash.Empty;
        }

        if (slot == OldestKeptSlot.Previous)
        {
            return hashBeforeOldest;
        }

        if (slot >= OldestKeptSlot && slot <= AppliedTo)
        {
            return recentBatches.ElementAt((int)(slot.Number - OldestKeptSlot.Number)).Hash;
        }

        return null;
    }

    private async Resumable<bool> Begin(Slot slot, Batch batch, IResultReceiver receiver)
    {
        // Decode the commands again from the batch: the store retains their buffers, and on the leader those would be whole network
        // messages.
        batch.ForgetCommands();
        await Machine.ApplyInSteps(slot, batch, receiver);
        ArchiveFeed.Add(slot, batch);
        ArchiveFeed.Track(slot, Machine.Store);
        batch.ForgetCommands();
        AppliedTo = slot;
        Hash = Hash.With(slot, batch);
        recentBatches.Enqueue((batch, Hash));
        recentBytes += batch.Bytes.Length;
        while (recentBatches.Count > options.LogSlotsMax || (recentBytes > options.LogBytesMax && recentBatches.Count > 1))
        {
            var dropped = recentBatches.Dequeue();
            recentBytes -= dropped.Batch.Bytes.Length;
            hashBeforeOldest = dropped.Hash;
        }

        return true;
    }

    private sealed record PausedBatch(Batch Batch, Resumable<bool> Work, ReplicaState ReplicaBefore);
}
