using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;

namespace Paxos.Protocol.Electing;

/// <summary>
/// Puts the chunks of one acceptor's promise together. The promise is complete when they cover every slot that Prepare named.
/// </summary>
/// <param name="from">The first slot that Prepare named.</param>
internal sealed class PromiseCollector(Slot from)
{
    private readonly SlotMap<Vote> votes = new();
    private readonly List<SlotRange> faulty = [];
    private Slot chosenTo;
    private Slot trimmedTo;
    private Slot next = from;

    /// <summary>The whole promise; null until every chunk has arrived.</summary>
    public CompletePromise? Complete { get; private set; }

    /// <summary>Handles a chunk. One that leaves a gap is dropped: Prepare is repeated, and then the promise comes whole.</summary>
    public void Add(Promise chunk)
    {
        if (Complete is not null || chunk.Covers.First > next || chunk.Covers.Last < next)
        {
            return;
        }

        chosenTo = Slot.Max(chosenTo, chunk.ChosenTo);
        trimmedTo = Slot.Max(trimmedTo, chunk.TrimmedTo);
        foreach (var vote in chunk.Votes)
        {
            votes.Set(vote.Slot, vote);
        }

        faulty.AddRange(chunk.Faulty);
        if (chunk.Covers.Last.Number == ulong.MaxValue)
        {
            Complete = new CompletePromise(chunk.Acceptor, trimmedTo, chosenTo, votes, faulty);
            return;
        }

        next = chunk.Covers.Last.Next;
    }
}
