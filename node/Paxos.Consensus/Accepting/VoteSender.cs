using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Accepting;

/// <summary>
/// Sends an acceptor's votes to candidates and to learners that catch up, in messages of bounded size. Each message is held until the
/// journal is synced, so the receiver sees only durable votes.
/// </summary>
internal sealed class VoteSender(BaseNode node, VoteLog votes)
{
    /// <summary>
    /// Sends a promise. Votes at or below the watermark (commit index) are left out: those slots are chosen, and the proposer must not
    /// propose in them again. So a promise is as short as what is in flight, however long the log is.
    /// </summary>
    public void SendPromise(NodeId to, Prepare prepare, DiskId disk)
    {
        var first = prepare.From;
        var unchosen = new SlotRange(Slot.Max(first, votes.ChosenTo.Next), new Slot(ulong.MaxValue));
        foreach (var chunk in votes.Read(unchosen, node.Options.ChunkBytesMax))
        {
            var covers = new SlotRange(first, chunk.Covers.Last);
            var promise = new Promise(prepare.Ballot, disk, votes.TrimmedTo, votes.ChosenTo, covers, chunk.Votes, chunk.Faulty);
            node.Send(to, promise);
            first = covers.Last.Next;
        }
    }

    /// <summary>
    /// Sends the votes of the requested slots, stopping before the first vote that is only on disk. The caller must have loaded the first
    /// requested slot into memory.
    /// </summary>
    public void OnVotesRequest(NodeId from, VotesRequest request, DiskId disk, Ballot promised)
    {
        var slots = new SlotRange(request.Slots.First, votes.FindUnloaded(request.Slots)?.Previous ?? request.Slots.Last);
        if (slots.First <= votes.TrimmedTo)
        {
            // The learner will fetch a snapshot, which may well contain the later slots too.
            slots = new SlotRange(slots.First, Slot.Min(slots.Last, votes.TrimmedTo));
        }

        int responsesLeft = Math.Min(request.ResponsesMax, node.Options.FetchResponsesMax);
        foreach (var chunk in votes.Read(slots, node.Options.ChunkBytesMax).Take(responsesLeft))
        {
            responsesLeft--;
            var isLastResponse = responsesLeft == 0 || chunk.Covers.Last == slots.Last;
            var response = new VotesResponse(request.Nonce, disk, votes.TrimmedTo, chunk.Covers, chunk.Votes, chunk.Faulty, isLastResponse)
            {
                PromisedEpoch = promised.Epoch,
            };
            node.Send(from, response);
        }
    }
}
