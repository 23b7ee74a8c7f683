using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Simulator.Checkers;

/// <summary>
/// An answer to a learner hides no vote (rule V2): each slot that it covers is trimmed, or damaged, or has a vote no older than the one
/// that was durable when the request arrived.
/// </summary>
internal sealed class VotesResponseChecker : Checker
{
    private readonly Dictionary<(DiskId Disk, Slot Slot), List<(long Number, Ballot Ballot)>> durable = [];
    private readonly Dictionary<(NodeId Acceptor, ulong Nonce), long> requests = [];
    private long records;

    /// <inheritdoc/>
    public override string Name => "votes";

    /// <inheritdoc/>
    public override void RecordDurable(NodeId role, DiskId disk, DurableRecord record)
    {
        var (slot, ballot) = record switch
        {
            VoteRecord vote => (vote.Slot, vote.Ballot),
            ChosenRecord chosen when role.Role == Role.Acceptor => (chosen.Slot, Ballot.Zero),
            _ => (Slot.None, Ballot.Zero),
        };
        if (slot != Slot.None)
        {
            durable.TryAdd((disk, slot), []);
            durable[(disk, slot)].Add((++records, ballot));
        }
    }

    /// <inheritdoc/>
    public override void Received(NodeId to, Envelope envelope)
    {
        if (envelope.Message is VotesRequest request)
        {
            requests.TryAdd((to, request.Nonce), records);
        }
    }

    /// <inheritdoc/>
    public override void Sent(Envelope envelope)
    {
        if (envelope.Message is not VotesResponse response || !requests.TryGetValue((envelope.From, response.Nonce), out var known))
        {
            return;
        }

        var told = response.Votes.ToDictionary(vote => vote.Slot);
        for (var slot = Slot.Max(response.Covers.First, response.TrimmedTo.Next); slot <= response.Covers.Last; slot = slot.Next)
        {
            var (number, ballot) = (durable.GetValueOrDefault((response.Acceptor, slot)) ?? []).FindLast(record => record.Number <= known);
            var isTold = told.TryGetValue(slot, out var vote) && (vote.IsChosen || vote.Ballot >= ballot);
            if (number > 0 && !isTold && !response.Faulty.Any(range => range.Contains(slot)))
            {
                throw Violation($"V2: {envelope.From} has voted in {slot} at {ballot}, and tells {vote?.Ballot.ToString() ?? "no vote"}");
            }
        }
    }
}
