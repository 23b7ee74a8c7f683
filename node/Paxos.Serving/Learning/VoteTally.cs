using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;

namespace Paxos.Serving.Learning;

/// <summary>
/// Lets a learner find out that a slot is chosen before the leader announces it. It counts the votes that the leader forwards and those of
/// the acceptor in this process, and advances the watermark (commit index) over the slots with a quorum (rule L6 in protocol.md). Lost
/// votes are not resent: the learner then waits for the leader's own watermark.
/// </summary>
internal sealed class VoteTally(ServingNode node, LearnWindow window)
{
    private readonly SlotMap<Tally> tallies = new();
    private Ballot ballot;
    private Slot highestForwardedSlot;

    /// <summary>Whether the current leader has forwarded votes lately. Otherwise local votes are of no use.</summary>
    public bool IsCounting =>
        highestForwardedSlot > Slot.None && ballot == window.Ballot && window.Watermark < highestForwardedSlot.Plus(SlotsMax);

    // The most slots that a leader can have in flight, doubled to allow for a delayed watermark.
    private ulong SlotsMax => 2 * (ulong)node.Options.FenceSlots;

    public void OnForwardedVotes(ForwardedVotes votes)
    {
        var slot = votes.First;
        foreach (var hash in votes.Hashes)
        {
            if (CountVote(votes.Ballot, votes.Acceptor, slot) is { } tally)
            {
                tally.Hash = hash;
                highestForwardedSlot = Slot.Max(highestForwardedSlot, slot);
            }

            slot = slot.Next;
        }
    }

    public void OnAccepted(Accepted accepted)
    {
        var last = Slot.Min(accepted.Slots.Last, window.Watermark.Plus(SlotsMax));
        for (var slot = Slot.Max(accepted.Slots.First, window.Watermark.Next); slot <= last; slot = slot.Next)
        {
            CountVote(accepted.Ballot, accepted.Acceptor, slot);
        }
    }

    public void AdvanceWatermark(Slot appliedTo)
    {
        if (tallies.Count == 0 || ballot != window.Ballot)
        {
            return;
        }

        // Requiring a hash means requiring a vote that the leader forwarded. The leader's read index includes such slots, so a linearizable
        // read cannot miss a slot that is decided here (rule R3).
        while (tallies.Find(window.Watermark.Next) is { IsQuorum: true, Hash: { } hash })
        {
            window.AddWatermark(window.Watermark.Next, hash, appliedTo);
        }

        tallies.RemoveTo(window.Watermark);
    }

    // Returns null if the vote does not count.
    private Tally? CountVote(Ballot voteBallot, DiskId acceptor, Slot slot)
    {
        if (ballot != window.Ballot)
        {
            ballot = window.Ballot;
            highestForwardedSlot = Slot.None;
            tallies.Clear();
        }

        if (voteBallot != ballot || slot <= window.Watermark || slot > window.Watermark.Plus(SlotsMax)
            || node.Configurations!.Find(voteBallot.Epoch) is not { } configuration || !configuration.Contains(acceptor))
        {
            return null;
        }

        var tally = tallies.Find(slot) ?? new Tally();
        tally.Voters = tally.Voters.With(configuration.IndexOf(acceptor));
        tally.IsQuorum = tally.Voters.Count >= configuration.Phase2Quorum;
        tallies.Set(slot, tally);
        return tally;
    }

    private sealed class Tally
    {
        public AcceptorSet Voters { get; set; }

        public bool IsQuorum { get; set; }

        public ChainHash? Hash { get; set; }
    }
}
