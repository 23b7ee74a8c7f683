using Paxos.Consensus.Log;

namespace Paxos.Disk.Segments;

/// <summary>
/// Tracks the journal's segment files, oldest first, and which of them may be deleted. A group is the batch of records in one group commit.
/// </summary>
internal sealed class SegmentList(IDisk disk, JournalIndex index)
{
    private readonly List<SegmentContent> segments = [];

    /// <summary>Their total size.</summary>
    public long Bytes => segments.Sum(segment => segment.Bytes);

    /// <summary>Appends a segment.</summary>
    public void Add(SegmentContent segment) => segments.Add(segment);

    /// <summary>Records a group that was written to the newest segment.</summary>
    public void AddGroup(long offset, GroupHeader header)
    {
        segments[^1] = segments[^1] with { Summary = segments[^1].Summary.Union(header.Summary) };
        index.Add(segments[^1].Name, offset, header);
    }

    /// <summary>
    /// The segments that may be deleted when nothing about the slots up to <paramref name="trimmedTo"/> is needed any more: whole ones from
    /// the oldest on, never the last.
    /// </summary>
    public TrimPlan PlanTrim(Slot trimmedTo)
    {
        var droppable = segments.SkipLast(1)
            .TakeWhile(segment => segment.Summary.Slots is not { } slots || slots.Last <= trimmedTo)
            .ToList();
        var highest = droppable.Aggregate(Ballot.Zero, (ballot, segment) => Ballot.Max(ballot, segment.Summary.HighestBallot));
        return new TrimPlan(droppable.Count, segments[droppable.Count].FirstSequence, highest);
    }

    /// <summary>Deletes the segments of a plan. Any that cannot be deleted now are left for the next trim.</summary>
    public void Delete(TrimPlan plan)
    {
        for (var count = 0; count < plan.Count && TryDelete(segments[0].Name); count++)
        {
            segments.RemoveAt(0);
        }

        if (plan.Count > 0)
        {
            index.RemoveBefore(plan.OldestSequence);
            disk.SyncFolder();
        }
    }

    private bool TryDelete(string name)
    {
        try
        {
            disk.DeleteGradually(name);
            return true;
        }
        catch (DiskException failure) when (failure.IsRetryable)
        {
            return false;
        }
    }
}

/// <summary>What a segment holds; this decides when it may be deleted.</summary>
/// <param name="Name">Its file.</param>
/// <param name="FirstSequence">The number of its first group.</param>
/// <param name="Summary">Every slot and the highest ballot in its groups.</param>
internal sealed record SegmentContent(string Name, ulong FirstSequence, long Bytes, GroupSummary Summary);

/// <summary>Which segments may be deleted, and what must be durable before they are.</summary>
/// <param name="Count">How many, from the oldest on.</param>
/// <param name="OldestSequence">The number of the first group that stays.</param>
/// <param name="HighestBallot">The highest ballot in the deleted segments: it stays promised.</param>
internal readonly record struct TrimPlan(int Count, ulong OldestSequence, Ballot HighestBallot);
