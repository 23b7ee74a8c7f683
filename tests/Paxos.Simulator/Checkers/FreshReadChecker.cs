using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Simulator.Checkers;

/// <summary>
/// Checks rule R3: a read index covers every slot that any learner had applied when it was requested. A history shows a breach only if the
/// read also overtakes the watermark, and is of the key that was written.
/// </summary>
internal sealed class FreshReadChecker(Counters counters) : Checker
{
    private readonly Dictionary<(NodeId Learner, ulong Nonce), Slot> appliedAtRequest = [];
    private Slot applied;
    private Slot announced;

    /// <inheritdoc/>
    public override string Name => "fresh-read";

    /// <inheritdoc/>
    public override void RecordAsked(NodeId role, DurableRecord record)
    {
        if (role.Role == Role.Learner && RecordCodec.Summarise([record]).Slots is { Last: var slot })
        {
            OnApplying(slot);
        }
    }

    /// <summary>A learner has begun to apply a slot.</summary>
    public void OnApplying(Slot slot)
    {
        if (slot > applied)
        {
            applied = slot;
            counters.EarlySlots += applied > announced ? 1 : 0;
        }
    }

    /// <inheritdoc/>
    public override void Sent(Envelope envelope)
    {
        switch (envelope.Message)
        {
            case Learn learn:
                announced = Slot.Max(announced, learn.ChosenTo);
                break;
            case ReadIndexRequest request:
                appliedAtRequest[(envelope.From, request.Nonce)] = applied;
                break;
            case ReadIndexResponse response when appliedAtRequest.GetValueOrDefault((envelope.To, response.Nonce)) > response.Slot:
                throw Violation($"{envelope.From} gives {envelope.To} the read index {response.Slot}; a later slot was applied before");
            case ReadIndexResponse response when response.Slot > announced:
                counters.EarlyReads++;
                break;
        }
    }
}
