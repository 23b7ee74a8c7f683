using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Disk.Segments;
using Paxos.Serving.Learning.Values;
using Paxos.Serving.Roles;
using Paxos.Store.Values;

namespace Paxos.Disk.Journals;

/// <summary>Reads a running learner's log from its journal and its value files, on any thread.</summary>
public sealed class LearnerLogReader
{
    // Bounds memory: for small batches, the object overhead exceeds the data.
    private const ulong SlotsPerReadMax = 20_000;

    private readonly IDisk disk;
    private readonly JournalIndex index;
    private readonly IValueFiles files;
    private readonly LoggedValues values;

    // The start could not replay the slots after replayedTo, up to foundTo. They are not lost: the learner fetches and logs them again.
    private readonly Slot replayedTo;
    private readonly Slot foundTo;

    /// <summary>Create it after the learner has recovered, and before it applies anything else.</summary>
    public LearnerLogReader(Learner learner, IDisk disk, JournalIndex index, IValueFiles files)
    {
        this.disk = disk;
        this.index = index;
        this.files = files;
        values = learner.LoggedValues;
        replayedTo = learner.AppliedTo;
        foundTo = index.List().Aggregate(Slot.None, (last, extent) => Slot.Max(last, extent.Summary.Slots?.Last ?? last));
    }

    /// <summary>Reads consecutive batches. Returns an empty list if they cannot be read yet, and null if they never can.</summary>
    /// <exception cref="DiskException">The disk fails other than by single blocks.</exception>
    public IReadOnlyList<Batch>? Read(Slot first, int bytesMax)
    {
        // Checked before the read, or a slot that is written in between would seem to be lost.
        var isLost = FindFrom(first > replayedTo ? Slot.Max(first, foundTo.Next) : first).Count > 0;

        // A learner's journal stores chosen batches in the format of an acceptor's votes.
        var request = new JournalReadRequest(new SlotRange(first, first.Plus(Math.Min((ulong)bytesMax, SlotsPerReadMax))), bytesMax);
        if (new VoteReader(index, request) { Join = Join }.Read(disk) is not JournalReadResponse read)
        {
            return [];
        }

        List<Batch> batches = [.. read.Votes.TakeWhile((vote, i) => vote.Slot == first.Plus((ulong)i)).Select(vote => vote.Batch)];
        return batches.Count == 0 && isLost ? null : batches;

        Batch? Join(SeparatedChosenRecord record)
        {
            var isPending = values.IsPending(record);
            isLost &= !(isPending && record.Slot == first);
            return isPending ? null : BatchSeparation.Join(record, files);
        }
    }

    /// <summary>The approximate size of the log after a slot, with its values.</summary>
    public long MeasureAfter(Slot slot) => FindFrom(slot.Next).Sum(extent => (long)extent.Bytes) + values.MeasureAfter(slot);

    private IReadOnlyList<JournalExtent> FindFrom(Slot first) => index.Find(new SlotRange(first, new Slot(ulong.MaxValue)));
}
