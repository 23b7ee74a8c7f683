using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Disk.Segments;
using Paxos.Primitives;

namespace Paxos.Disk.Journals;

/// <summary>
/// Reads an acceptor's votes for a range of slots from its journal. A slot may have several records: the last one wins, and a damaged group
/// (group commit) invalidates the earlier ones (rule V2 in protocol.md). Only one group and the response are in memory at a time.
/// </summary>
public sealed class VoteReader
{
    private readonly JournalReadRequest request;
    private readonly IReadOnlyList<JournalExtent> extents;
    private readonly SlotMap<Vote> votes = new();
    private readonly SlotSet faultySlots = new();
    private SlotRange coveredSlots;
    private long responseBytes;

    /// <summary>Looks up where the slots are; what is written later is not read.</summary>
    public VoteReader(JournalIndex index, JournalReadRequest request)
    {
        this.request = request;
        coveredSlots = request.Slots;
        extents = index.Find(coveredSlots);
    }

    /// <summary>Restores a batch whose large values are in a learner's value files; null if it cannot.</summary>
    internal Func<SeparatedChosenRecord, Batch?>? Join { get; init; }

    /// <returns>A <see cref="JournalReadResponse"/>, or <see cref="JournalReadFailed"/>.</returns>
    /// <exception cref="DiskException">The disk fails other than by single blocks: the process must exit.</exception>
    public Message Read(IDisk disk)
    {
        try
        {
            foreach (var group in ExtentReader.Read(disk, extents, summary => summary.Overlaps(coveredSlots)))
            {
                Add(group);
            }
        }
        catch (DiskException failure) when (failure.IsTransient)
        {
            return new JournalReadFailed(failure.Message);
        }

        return new JournalReadResponse(
            coveredSlots,
            [.. votes.From(coveredSlots.First).Select(entry => entry.Value)],
            [.. faultySlots.Between(coveredSlots.First, coveredSlots.Last)]);
    }

    private void Add(RecoveredGroup group)
    {
        if (group is RecoveredGroup.Intact intact)
        {
            foreach (var record in intact.Records)
            {
                var decoded = RecordCodec.Decode(record);
                if (decoded is SeparatedChosenRecord { Slot: var slot } separated && coveredSlots.Contains(slot)
                    && Join?.Invoke(separated) is { } batch)
                {
                    Set(new Vote(slot, Ballot.Zero, batch, IsChosen: true));
                }
                else if (ToVote(decoded) is { } vote && coveredSlots.Contains(vote.Slot))
                {
                    // Copy the batch, because a reference into the group's buffer would keep the whole group in memory.
                    Set(intact.Records.Count == 1 ? vote : vote with { Batch = Batch.Decode(vote.Batch.Bytes.ToArray()) });
                }
            }
        }
        else if (group.Summary.Slots is { } slots)
        {
            MarkFaulty(slots);
        }
    }

    private static Vote? ToVote(DurableRecord record) => record switch
    {
        VoteRecord vote => new Vote(vote.Slot, vote.Ballot, vote.Batch, IsChosen: false),
        ChosenRecord chosen => new Vote(chosen.Slot, Ballot.Zero, chosen.Batch, IsChosen: true),
        _ => null,
    };

    private void Set(Vote vote)
    {
        Remove(vote.Slot);
        votes.Set(vote.Slot, vote);
        faultySlots.Remove(vote.Slot);
        responseBytes += vote.Batch.Bytes.Length;

        // Over the size limit, drop the highest slots and narrow the range that the response covers.
        while (responseBytes > request.BytesMax && votes.Count > 1)
        {
            coveredSlots = new SlotRange(coveredSlots.First, votes.Highest.Previous);
            Remove(votes.Highest);
        }
    }

    private void MarkFaulty(SlotRange slots)
    {
        faultySlots.Add(slots);
        foreach (var (slot, _) in votes.From(slots.First).TakeWhile(entry => entry.Slot <= slots.Last).ToList())
        {
            Remove(slot);
        }
    }

    private void Remove(Slot slot)
    {
        responseBytes -= votes.Find(slot)?.Batch.Bytes.Length ?? 0;
        votes.Remove(slot);
    }
}
