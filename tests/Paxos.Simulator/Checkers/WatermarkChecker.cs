using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Simulator.Checkers;

/// <summary>
/// Checks rule L1: every watermark that a node states, and every slot that is reported as chosen or applied, is
/// covered by durable votes of a phase-2 quorum by then. Only a read index may name a slot whose vote is merely forwarded.
/// </summary>
internal sealed class WatermarkChecker(ChosenBatches log) : Checker
{
    private readonly Dictionary<NodeId, Slot> forwardedTo = [];

    /// <inheritdoc/>
    public override string Name => "watermark";

    /// <inheritdoc/>
    public override void Sent(Envelope envelope)
    {
        if (envelope.Message is ForwardedVotes votes)
        {
            forwardedTo[envelope.From] = votes.First.Plus((ulong)votes.Hashes.Count).Previous;
        }

        var stated = envelope.Message switch
        {
            Accept accept => accept.ChosenTo,
            Confirm confirm => confirm.ChosenTo,
            Heartbeat heartbeat => heartbeat.ChosenTo,
            Learn learn => learn.ChosenTo,
            Promise promise => Slot.Max(promise.ChosenTo, promise.TrimmedTo),
            VotesResponse read => read.TrimmedTo,
            Trimmed trimmed => trimmed.TrimmedTo,
            SnapshotStatusResponse reported => reported.Slot,
            StateReport reported => reported.AppliedTo,
            ProgressReport progress => progress.AppliedTo,
            SubscribeResponse attached => attached.AppliedTo,
            ReadIndexResponse reported when reported.Slot > forwardedTo.GetValueOrDefault(envelope.From) => reported.Slot,
            _ => Slot.None,
        };
        if (stated > log.Prefix)
        {
            throw Violation($"{envelope.From} says that slots up to {stated} are chosen; they are up to {log.Prefix}");
        }

        if (envelope.Message is FetchResponse fetched)
        {
            CheckFetched(envelope.From, fetched);
        }
    }

    private void CheckFetched(NodeId from, FetchResponse fetched)
    {
        var slot = fetched.First;
        foreach (var batch in fetched.Batches)
        {
            if (log.Find(slot) is not { } chosen || !chosen.Equals(batch))
            {
                throw Violation($"{from} hands out {batch} as chosen in slot {slot}; it is {log.Find(slot)?.ToString() ?? "open"}");
            }

            slot = slot.Next;
        }
    }
}
