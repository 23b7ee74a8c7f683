using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;

namespace Paxos.Consensus.Electing;

/// <summary>
/// Reassembles one acceptor's promise for a candidate in an election (Paxos phase 1). A promise is the response to Prepare. It lists the
/// log entries that the acceptor has accepted (its votes), so it may come in several chunks. It is complete when they cover every slot (log
/// index) from the first that Prepare named.
/// </summary>
/// <param name="from">The first slot that Prepare named.</param>
internal sealed class PromiseCollector(Slot from)
{
    private readonly SlotMap<Vote> votes = new();
    private readonly List<SlotRange> damagedSlots = [];
    private Slot chosenTo;
    private Slot trimmedTo;
    private Slot nextExpectedSlot = from;

    /// <summary>The whole promise; null until every chunk has arrived.</summary>
    public CompletePromise? Complete { get; private set; }

    /// <summary>
    /// Adds a chunk. A chunk after a gap is dropped: the proposer resends Prepare, and the acceptor then resends all chunks.
    /// </summary>
    public void Add(Promise chunk)
    {
        if (Complete is not null || chunk.Covers.First > nextExpectedSlot || chunk.Covers.Last < nextExpectedSlot)
        {
            return;
        }

        chosenTo = Slot.Max(chosenTo, chunk.ChosenTo);
        trimmedTo = Slot.Max(trimmedTo, chunk.TrimmedTo);
        foreach (var vote in chunk.Votes)
        {
            votes.Set(vote.Slot, vote);
        }

        damagedSlots.AddRange(chunk.Faulty);

        // A promise covers all future slots, so its last chunk ends at the highest possible slot.
        if (chunk.Covers.Last.Number == ulong.MaxValue)
        {
            Complete = new CompletePromise(chunk.Acceptor, trimmedTo, chosenTo, votes, damagedSlots);
            return;
        }

        nextExpectedSlot = chunk.Covers.Last.Next;
    }
}
