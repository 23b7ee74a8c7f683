using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Serving.Learning;

/// <summary>
/// Recovers log entries from the acceptors, for a learner that knows that some slots are chosen (committed) but lacks their batches. In
/// each slot, the chosen batch is the one with the highest ballot among the votes of a phase-1 (election) quorum. An acceptor whose vote in
/// that slot is damaged or trimmed (deleted) does not count towards the quorum (rule L5 in protocol.md). This shows which batch was chosen,
/// not whether one was.
/// </summary>
/// <param name="nonce">Identifies the request; responses must repeat it.</param>
/// <param name="slots">Slots that a leader reported as chosen.</param>
/// <param name="known">
/// The two newest acceptor sets. Each is numbered by an epoch. The highest epoch that a responding acceptor has promised decides which of
/// the sets must supply a quorum; those sets are the "electorate".
/// </param>
/// <param name="applied">The state of acceptor changes that the learner has applied before these slots.</param>
internal sealed class VoteCollector(ulong nonce, SlotRange slots, Configurations known, ReconfigurationState applied)
{
    private readonly SortedDictionary<DiskId, VotesResponse> responses = [];

    public VotesRequest Request => new(nonce, slots, ResponsesMax: 1);

    /// <summary>Whether a retry would have the same parameters, so that it can reuse the responses collected here.</summary>
    public bool IsFor(Slot first, Configurations current, ReconfigurationState currentApplied) =>
        first == slots.First && ReferenceEquals(current, known) && ReferenceEquals(currentApplied, applied);

    /// <summary>Handles the votes of one acceptor; returns the chosen batches, from the first slot on, that a quorum now shows.</summary>
    public IReadOnlyList<Batch> Add(VotesResponse response)
    {
        if (response.Nonce != nonce || !known.Contains(response.Acceptor) || response.Covers.First != slots.First)
        {
            return [];
        }

        responses[response.Acceptor] = response;
        var promisedEpoch = responses.Values.Max(each => each.PromisedEpoch);
        if (known.FindElectorate(promisedEpoch, applied) is not { } electorate)
        {
            return [];
        }

        var batches = new List<Batch>();
        for (var slot = slots.First; slot <= slots.Last; slot = slot.Next)
        {
            var covering = responses.Values.Where(candidate => HasIntactSlot(candidate, slot)).ToArray();
            if (!electorate.IsQuorum([.. covering.Select(each => each.Acceptor)]))
            {
                break;
            }

            batches.Add(ChosenIn(slot, covering));
        }

        return batches;
    }

    private static bool HasIntactSlot(VotesResponse response, Slot slot) =>
        response.Covers.Contains(slot) && slot > response.TrimmedTo && !response.Faulty.Any(range => range.Contains(slot));

    private static Batch ChosenIn(Slot slot, IReadOnlyList<VotesResponse> covering)
    {
        var decidingVote = DecidingVote.Select(covering.Select(response => VoteAt(response.Votes, slot)));
        Invariant.Check(decidingVote is not null, $"L1: slot {slot} is chosen and a phase-1 quorum has no vote in it");
        return decidingVote!.Batch;
    }

    // Votes are ordered by slot.
    private static Vote? VoteAt(IReadOnlyList<Vote> votes, Slot slot)
    {
        var low = 0;
        var high = votes.Count - 1;
        while (low <= high)
        {
            var middle = (low + high) / 2;
            var comparison = votes[middle].Slot.CompareTo(slot);
            if (comparison == 0)
            {
                return votes[middle];
            }

            (low, high) = comparison < 0 ? (middle + 1, high) : (low, middle - 1);
        }

        return null;
    }
}
