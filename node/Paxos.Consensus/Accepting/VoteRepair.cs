using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Accepting;

/// <summary>
/// Repairs votes (accepted log entries) that are damaged on an acceptor's disk. It fetches the chosen (committed) batch of commands for
/// each such slot (log index) from a learner, a replica that applies the log.
/// </summary>
internal sealed class VoteRepair(BaseNode node, VoteLog votes)
{
    private Instant nextRequestAt;

    /// <summary>Requests the lowest damaged ("faulty") slots from a random learner.</summary>
    public void Tick()
    {
        if (votes.FaultyCount == 0 || !node.Now.HasReached(nextRequestAt))
        {
            return;
        }

        nextRequestAt = node.Now.Plus(node.Options.ResendMilliseconds);
        var learners = node.Membership.AliveWith(Role.Learner);
        if (learners.Count > 0 && votes.FirstFaulty(node.Options.FetchSlotsMax) is { } slots)
        {
            var learner = learners[(int)node.Random.Next(0, learners.Count - 1)];
            node.SendAtOnce(new NodeId(learner, Role.Learner), new FetchRequest(slots, ResponsesMax: 1));
        }
    }

    /// <summary>Stores the fetched batches. A learner's log has only chosen batches, so they override any vote.</summary>
    public void OnFetchResponse(FetchResponse response)
    {
        var slot = response.First;
        foreach (var batch in response.Batches)
        {
            if (votes.IsFaulty(slot))
            {
                votes.Set(new Vote(slot, Ballot.Zero, batch, IsChosen: true));
                node.Persist(new ChosenRecord(slot, batch));
                node.Report(new FaultySlotRepaired(slot));
            }

            slot = slot.Next;
        }
    }
}
