using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Sessions;
using Paxos.Protocol.Snapshots;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Protocol.Learning;

/// <summary>
/// The replicated state after the last applied slot, plus the most recent batches, which are kept for learners that catch up. The batches
/// are bounded by count and bytes; older ones are fetched from acceptors.
/// </summary>
internal sealed class AppliedState(ProtocolOptions options)
{
    private readonly Queue<(Batch Batch, ChainHash Hash)> batches = new();
    private ChainHash hashBefore;
    private long bytes;

    public Slot AppliedTo { get; private set; }

    public ChainHash Hash { get; private set; }

    public StateMachine Machine { get; private set; } = new(options.SessionTimeToLiveMilliseconds);

    public ArchiveFeed ArchiveFeed { get; } = new();

    /// <summary>The slot in which this process restored the store from a backup; none if it has not.</summary>
    public Slot RestoredIn { get; private set; }

    /// <summary>Whether a batch was only partly applied. Nothing is served or applied then, until a snapshot replaces the state.</summary>
    public bool IsPartlyApplied { get; set; }

    // The lowest slot whose batch is held; the slot after the last one applied when none is.
    private Slot First => new(AppliedTo.Number + 1 - (ulong)batches.Count);

    /// <summary>Applies the batch of a slot (rule L3 in protocol.md: in order, without gaps, each once).</summary>
    public IReadOnlyList<ApplyResult> Apply(Slot slot, Batch batch)
    {
        Invariant.Check(slot == AppliedTo.Next, $"L3: slot {slot} would be applied after {AppliedTo}");

        // Decode the commands again from the batch: the store retains their buffers, and on the leader those would be whole network
        // messages.
        batch.ForgetCommands();
        var results = Machine.Apply(slot, batch);
        ArchiveFeed.Add(slot, batch);
        batch.ForgetCommands();
        AppliedTo = slot;
        Hash = Hash.With(slot, batch);
        batches.Enqueue((batch, Hash));
        bytes += batch.Bytes.Length;
        while (batches.Count > options.LogSlotsMax || (bytes > options.LogBytesMax && batches.Count > 1))
        {
            var dropped = batches.Dequeue();
            bytes -= dropped.Batch.Bytes.Length;
            hashBefore = dropped.Hash;
        }

        return results;
    }

    /// <summary>The restore command that takes effect if this batch is applied next; null if there is none (rule O1).</summary>
    public BeginFrom? FindRestoreCommand(Batch batch) => Machine.Store.IsBlank ? batch.Commands.OfType<BeginFrom>().FirstOrDefault() : null;

    /// <summary>Replaces the blank store with the restored one. The batch with the restore command is applied next.</summary>
    public void RestoreFromSource(KeyValueStore restored, BeginFrom command, Batch batch)
    {
        Invariant.Check(Machine.Store.IsBlank, $"O1: {command.Origin} would replace a store at revision {Machine.Store.Revision}");
        OriginStep.Begin(restored, Math.Max(Machine.ClusterTime, batch.ClusterTime), command.TokenKey);
        Machine = new(options.SessionTimeToLiveMilliseconds, restored, Machine.Sessions) { Reconfiguration = Machine.Reconfiguration };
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
        IsPartlyApplied = false;
        AppliedTo = slot;
        ArchiveFeed.ChangedAt = slot;
        Hash = restored.Manifest.ChainHash;
        batches.Clear();
        bytes = 0;
        hashBefore = Hash;
    }

    /// <summary>
    /// The batches from the first slot of <paramref name="range"/> on, as many as fit into a message; none if that slot's is not held.
    /// </summary>
    public IReadOnlyList<Batch> Read(SlotRange range)
    {
        if (range.First < First || range.First > AppliedTo)
        {
            return [];
        }

        var found = new List<Batch>();
        var size = 0;
        foreach (var (batch, _) in batches.Skip((int)(range.First.Number - First.Number)))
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

        if (slot == First.Previous)
        {
            return hashBefore;
        }

        if (slot >= First && slot <= AppliedTo)
        {
            return batches.ElementAt((int)(slot.Number - First.Number)).Hash;
        }

        return null;
    }
}
