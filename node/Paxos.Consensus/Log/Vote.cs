namespace Paxos.Consensus.Log;

/// <summary>An acceptor's vote, as it is sent in a promise or to a learner.</summary>
/// <param name="Ballot">The highest ballot at which the acceptor voted in the slot.</param>
/// <param name="IsChosen">Whether the batch is known to be chosen, which outweighs every other vote.</param>
public sealed record Vote(Slot Slot, Ballot Ballot, Batch Batch, bool IsChosen);

/// <summary>
/// Selects, among the votes of a phase-1 quorum in one slot, the one that must be proposed or learned (rules P2 and L5 in protocol.md).
/// </summary>
public static class DecidingVote
{
    /// <summary>The vote known to be chosen if there is one, else the vote of the highest ballot; null without any vote.</summary>
    public static Vote? Select(IEnumerable<Vote?> votes)
    {
        Vote? best = null;
        foreach (var vote in votes)
        {
            if (vote is { IsChosen: true })
            {
                return vote;
            }

            best = vote is not null && (best is null || vote.Ballot > best.Ballot) ? vote : best;
        }

        return best;
    }
}
