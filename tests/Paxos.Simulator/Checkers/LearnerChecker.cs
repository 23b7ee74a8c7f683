using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Simulator.Checkers;

/// <summary>
/// Learners apply the chosen batches, in slot order, without gaps (rule L3): what they log is what was chosen, and their hash of any prefix
/// is the hash of the chosen prefix, which makes all of them equal to each other.
/// </summary>
internal sealed class LearnerChecker(ChosenBatches log) : Checker
{
    /// <inheritdoc/>
    public override string Name => "learner";

    /// <inheritdoc/>
    public override void RecordAsked(NodeId role, DurableRecord record)
    {
        if (record is ChosenRecord chosen && (log.Find(chosen.Slot) is not { } known || !known.Equals(chosen.Batch)))
        {
            throw Violation(
                $"{role} logs {chosen.Batch} as chosen in slot {chosen.Slot}; it is {log.Find(chosen.Slot)?.ToString() ?? "open"}");
        }

        if (record is SeparatedChosenRecord separated && log.Find(separated.Slot)?.Digest != separated.Digest)
        {
            throw Violation($"{role} logs #{separated.Digest:x16} as chosen in slot {separated.Slot}; it is {log.Find(separated.Slot)}");
        }
    }

    /// <inheritdoc/>
    public override void Sent(Envelope envelope)
    {
        var (slot, hash) = envelope.Message switch
        {
            ProgressReport progress => (progress.AppliedTo, progress.Hash),
            SnapshotStatusResponse reported => (reported.Slot, reported.Hash),
            StateReport reported => (reported.AppliedTo, reported.Hash),
            _ => (Slot.None, ChainHash.Empty),
        };
        if (slot <= log.Prefix && hash != log.HashTo(slot))
        {
            throw Violation($"{envelope.From} has the hash {hash} at slot {slot}; it should be {log.HashTo(slot)}");
        }
    }
}
