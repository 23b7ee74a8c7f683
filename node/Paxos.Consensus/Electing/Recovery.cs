using Paxos.Consensus.Log;

namespace Paxos.Consensus.Electing;

/// <summary>What one acceptor's complete promise says.</summary>
/// <param name="TrimmedTo">Slots up to here are chosen and no longer held.</param>
/// <param name="ChosenTo">Slots up to here are chosen.</param>
/// <param name="Votes">Its votes above that.</param>
/// <param name="Faulty">Slots whose vote is damaged: it says nothing about them.</param>
internal sealed record CompletePromise(
    DiskId Disk, Slot TrimmedTo, Slot ChosenTo, SlotMap<Vote> Votes, IReadOnlyList<SlotRange> Faulty)
{
    public bool IsFaulty(Slot slot) => Faulty.Any(range => range.Contains(slot));
}

/// <summary>What a new leader must propose, or which slot phase 1 still waits for.</summary>
/// <param name="Base">Slots up to here are chosen; it never proposes in them.</param>
/// <param name="Batches">What it must propose in the slots after <paramref name="Base"/>, one after another.</param>
/// <param name="UncoveredSlot">The first slot that too few undamaged promises cover; null when phase 1 is complete.</param>
internal sealed record RecoveryPlan(Slot Base, IReadOnlyList<Batch> Batches, Slot? UncoveredSlot)
{
    /// <summary>The last slot that has one of the <see cref="Batches"/>.</summary>
    public Slot RecoveredTo => Base.Plus((ulong)Batches.Count);

    /// <summary>
    /// The batches in groups of at most <paramref name="bytesMax"/>, or of a single larger batch, each with its first slot.
    /// </summary>
    public IEnumerable<(Slot First, IReadOnlyList<Batch> Batches)> Split(int bytesMax)
    {
        var first = Base.Next;
        var group = new List<Batch>();
        var bytes = 0;
        foreach (var batch in Batches)
        {
            if (group.Count > 0 && bytes + batch.Bytes.Length > bytesMax)
            {
                yield return (first, group);
                first = first.Plus((ulong)group.Count);
                group = [];
                bytes = 0;
            }

            group.Add(batch);
            bytes += batch.Bytes.Length;
        }

        if (group.Count > 0)
        {
            yield return (first, group);
        }
    }
}

/// <summary>
/// Decides what a new leader must propose again before any new command. Unlike in Raft, it may lack committed ("chosen") entries, so it
/// recovers them from the promises: the election responses in which acceptors list the entries that they have accepted ("votes"). For each
/// slot (log index) above the commit index it takes the batch with the highest ballot (term). If no acceptor of the quorum voted there,
/// nothing can have been chosen, and a no-op fills the slot. See Lamport, "Paxos Made Simple", section 2.2, P2c, and rule P2 in
/// protocol.md.
/// </summary>
internal static class Recovery
{
    /// <summary>Decides from complete promises of one ballot.</summary>
    /// <param name="knownChosenTo">The last slot that a learner has applied.</param>
    /// <param name="promises">Promises of different acceptors.</param>
    /// <param name="electorate">The acceptors of which each slot needs a quorum of undamaged promises.</param>
    public static RecoveryPlan Decide(Slot knownChosenTo, IReadOnlyList<CompletePromise> promises, Electorate electorate)
    {
        var chosenTo = knownChosenTo;
        var highest = Slot.None;
        foreach (var promise in promises)
        {
            chosenTo = Slot.Max(chosenTo, Slot.Max(promise.TrimmedTo, promise.ChosenTo));
            highest = Slot.Max(highest, promise.Votes.Highest);
            highest = promise.Faulty.Aggregate(highest, (slot, range) => Slot.Max(slot, range.Last));
        }

        var batches = new List<Batch>();
        for (var slot = chosenTo.Next; slot <= highest; slot = slot.Next)
        {
            // A damaged vote is not the absence of a vote: such a promise does not count for that slot.
            var undamaged = promises.Where(promise => !promise.IsFaulty(slot)).ToArray();
            if (!electorate.IsQuorum([.. undamaged.Select(promise => promise.Disk)]))
            {
                return new RecoveryPlan(chosenTo, [], slot);
            }

            batches.Add(DecidingVote.Select(undamaged.Select(promise => promise.Votes.Find(slot)))?.Batch ?? Batch.Noop);
        }

        return new RecoveryPlan(chosenTo, batches, null);
    }
}
