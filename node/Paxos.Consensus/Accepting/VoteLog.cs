using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Consensus.Accepting;

/// <summary>What an acceptor knows about some consecutive slots.</summary>
/// <param name="Covers">The slots that it is about.</param>
/// <param name="Votes">The votes in them, ordered by slot.</param>
/// <param name="Faulty">The slots whose vote is damaged: nothing is known about them.</param>
internal sealed record VoteChunk(SlotRange Covers, IReadOnlyList<Vote> Votes, IReadOnlyList<SlotRange> Faulty);

/// <summary>
/// An acceptor's log. A vote is the entry that it has accepted for a slot (log index), and chosen means committed. It holds these votes:
/// the newest of each slot above <see cref="TrimmedTo"/>, and the slots whose vote is damaged ("faulty") on disk. The "tail" is the part in
/// memory: all votes not known to be chosen, and a bounded number of chosen ones (rule V1 in protocol.md). For older votes only the slot
/// numbers are kept. A journal read loads them into a temporary cache of pages.
/// </summary>
internal sealed class VoteLog(ConsensusOptions options)
{
    // The memory overhead of a vote, in addition to the bytes of its batch.
    private const int VoteOverheadBytes = 256;

    private readonly SlotMap<Vote> tail = new();
    private readonly VotePages pages = new(options.VotePagesMax);
    private readonly SlotSet voted = new();
    private readonly SlotSet faulty = new();

    // Votes up to this slot are not in the tail.
    private Slot evictedTo;

    // The slots of the latest journal read, and the highest of them that was rewritten since that read started.
    private SlotRange readRange;
    private Slot outdatedTo;

    /// <summary>Slots up to it are chosen, and their votes forgotten.</summary>
    public Slot TrimmedTo { get; private set; }

    /// <summary>Slots up to it are chosen; never below <see cref="TrimmedTo"/>.</summary>
    public Slot ChosenTo { get; private set; }

    /// <summary>The memory used by the tail, including the votes that are not known to be chosen.</summary>
    public long TailBytes { get; private set; }

    public int Count => int.CreateSaturating(voted.Count);
    public int FaultyCount => int.CreateSaturating(faulty.Count);
    public Slot Highest => voted.Highest;

    /// <summary>Raises the commit index; a lower value is ignored.</summary>
    public void RaiseChosenTo(Slot chosenTo) => ChosenTo = Slot.Max(ChosenTo, chosenTo);

    /// <summary>The lowest damaged slots, as one range of at most <paramref name="countMax"/> slots; null when none is damaged.</summary>
    public SlotRange? FirstFaulty(int countMax) =>
        faulty.First is var (first, last) ? new SlotRange(first, Slot.Min(last, first.Plus((ulong)countMax - 1))) : null;

    public bool IsFaulty(Slot slot) => faulty.Contains(slot);

    /// <summary>Whether the vote at <paramref name="slot"/> is known without reading the journal.</summary>
    public bool IsLoaded(Slot slot) => slot > evictedTo || FindUnloaded(new SlotRange(slot, slot)) is null;

    /// <summary>The first slot of <paramref name="range"/> whose vote is only in the journal; null if there is none.</summary>
    public Slot? FindUnloaded(SlotRange range)
    {
        foreach (var (first, last) in voted.Between(range.First, Slot.Min(range.Last, evictedTo)))
        {
            for (var slot = first; slot <= last;)
            {
                if ((faulty.FindRange(slot) ?? pages.FindCovered(slot)) is not { } loadedRange)
                {
                    return slot;
                }

                slot = loadedRange.Last.Next;
            }
        }

        return null;
    }

    /// <summary>The vote at <paramref name="slot"/>, which must be loaded, or null; of a damaged slot nothing is known.</summary>
    public Vote? Find(Slot slot)
    {
        if (!voted.Contains(slot) || faulty.Contains(slot))
        {
            return null;
        }

        var vote = slot > evictedTo ? tail.Find(slot) : pages.Find(slot);
        Invariant.Check(vote is not null, $"V2: the vote in slot {slot} is only in the journal, and would count as no vote");
        return vote;
    }

    /// <summary>Sets the newest vote of its slot, which also repairs the slot. A trimmed slot stays trimmed.</summary>
    public void Set(Vote vote)
    {
        var slot = vote.Slot;
        if (slot <= TrimmedTo)
        {
            return;
        }

        voted.Add(new SlotRange(slot, slot));
        faulty.Remove(slot);
        if (slot > evictedTo)
        {
            TailBytes += SizeOf(vote) - (tail.Find(slot) is { } replaced ? SizeOf(replaced) : 0);
            tail.Set(slot, vote);
        }
        else
        {
            pages.Outdate(slot);
            outdatedTo = readRange.Contains(slot) ? Slot.Max(outdatedTo, slot) : outdatedTo;
        }
    }

    /// <summary>Marks slots as damaged: an older vote of such a slot must not be read as its newest.</summary>
    public void MarkFaulty(SlotRange slots)
    {
        if (slots.Last > TrimmedTo)
        {
            faulty.Add(new SlotRange(Slot.Max(slots.First, TrimmedTo.Next), slots.Last));
        }
    }

    /// <summary>Forgets the slots up to <paramref name="last"/>, damaged ones too: they are chosen, and learners hold them.</summary>
    public void TrimTo(Slot last)
    {
        Invariant.Check(last >= TrimmedTo, $"T2: what is trimmed would fall from {TrimmedTo} to {last}");
        TrimmedTo = last;
        RaiseChosenTo(last);
        EvictTo(last);
        voted.RemoveTo(last);
        faulty.RemoveTo(last);
    }

    /// <summary>Evicts the oldest chosen votes from memory if the tail is too large. They remain in the journal.</summary>
    public void Evict()
    {
        if (TailBytes <= options.VoteTailBytesMax)
        {
            return;
        }

        // An eighth more than necessary, because each eviction moves the rest of the tail.
        var excess = TailBytes - (options.VoteTailBytesMax / 8 * 7);
        var last = evictedTo;
        foreach (var (slot, vote) in tail.From(Slot.First).TakeWhile(entry => excess > 0 && entry.Slot <= ChosenTo))
        {
            last = slot;
            excess -= SizeOf(vote);
        }

        EvictTo(last);
    }

    /// <summary>Frees the votes that were loaded some time ago.</summary>
    public void Tick(Instant now) => pages.RemoveBefore(now.Plus(-options.VotePageMilliseconds));

    /// <summary>Starts a journal read at an unloaded slot, and returns the range of slots to read.</summary>
    public SlotRange BeginRead(Slot first)
    {
        outdatedTo = first.Previous;
        return readRange = new SlotRange(first, Slot.Min(evictedTo, first.Plus((ulong)options.FetchSlotsMax - 1)));
    }

    /// <summary>
    /// Caches the result of a read, except slots that were trimmed or rewritten meanwhile. A vote that the journal did not return counts as
    /// damaged, whatever the reason: reporting "no vote" instead could hide a chosen entry (rule V2).
    /// </summary>
    public void EndRead(JournalReadResponse response, Instant now)
    {
        var covers = new SlotRange(Slot.Max(outdatedTo, TrimmedTo).Next, response.Covers.Last);
        if (covers.First > covers.Last)
        {
            return;
        }

        foreach (var damaged in response.Faulty.Where(damaged => damaged.Last >= covers.First))
        {
            faulty.Add(new SlotRange(Slot.Max(damaged.First, covers.First), damaged.Last));
        }

        var read = new SlotMap<Vote>();
        foreach (var vote in response.Votes)
        {
            read.Set(vote.Slot, vote);
        }

        foreach (var slot in VotedSlots(covers.First, covers.Last).Where(slot => read.Find(slot) is null))
        {
            faulty.Add(new SlotRange(slot, slot));
        }

        pages.Add(covers, read, now);
    }

    /// <summary>
    /// What is known about the slots of <paramref name="range"/>, which must be loaded, in chunks that together cover it. A chunk holds at
    /// most <paramref name="bytesMax"/>, or a single larger vote. The log must not change meanwhile.
    /// </summary>
    public IEnumerable<VoteChunk> Read(SlotRange range, int bytesMax)
    {
        var first = range.First;
        var read = new List<Vote>();
        var bytes = 0;
        foreach (var vote in VotedSlots(range.First, range.Last).Select(Find).OfType<Vote>())
        {
            var size = vote.Batch.Bytes.Length + 64;
            bytes += size;
            if (read.Count > 0 && bytes > bytesMax)
            {
                yield return CreateChunk(new SlotRange(first, vote.Slot.Previous), read);
                first = vote.Slot;
                read = [];
                bytes = size;
            }

            read.Add(vote);
        }

        yield return CreateChunk(new SlotRange(first, range.Last), read);
    }

    private static long SizeOf(Vote vote) => vote.Batch.Bytes.Length + VoteOverheadBytes;

    private VoteChunk CreateChunk(SlotRange covers, List<Vote> read) => new(covers, read, [.. faulty.Between(covers.First, covers.Last)]);

    private IEnumerable<Slot> VotedSlots(Slot first, Slot last)
    {
        foreach (var run in voted.Between(first, last))
        {
            for (var slot = run.First; slot <= run.Last; slot = slot.Next)
            {
                yield return slot;
            }
        }
    }

    private void EvictTo(Slot last)
    {
        Invariant.Check(last <= ChosenTo, $"V1: the vote in slot {last} would leave the memory, and only slots to {ChosenTo} are chosen");
        TailBytes -= tail.From(Slot.First).TakeWhile(entry => entry.Slot <= last).Sum(entry => SizeOf(entry.Value));
        tail.RemoveTo(last);
        evictedTo = Slot.Max(evictedTo, last);
    }
}
