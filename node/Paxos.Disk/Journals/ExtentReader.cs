using Paxos.Disk.Segments;

namespace Paxos.Disk.Journals;

/// <summary>
/// Reads groups that are known to have been written to the journal (write-ahead log). A group is the records of one group commit; an extent
/// is a run of consecutive groups in one segment file. An unreadable group is reported as damaged, never skipped.
/// </summary>
internal static class ExtentReader
{
    /// <summary>The groups of some extents, in order.</summary>
    /// <param name="isWanted">Filters extents and groups by their summary (slot range and ballot); called just before each read.</param>
    /// <exception cref="DiskException">Descriptors or memory ran out, or the disk failed beyond single unreadable blocks.</exception>
    public static IEnumerable<RecoveredGroup> Read(IDisk disk, IEnumerable<JournalExtent> extents, Func<GroupSummary, bool> isWanted)
    {
        foreach (var extent in extents.Where(extent => isWanted(extent.Summary)))
        {
            using var segment = extent.IsFaulty ? null : TryOpen(disk, extent.Segment);
            var groups = segment?.Header is null
                ? [new RecoveredGroup.Faulty(extent.FirstSequence, extent.Summary)]
                : Read(segment, extent, isWanted);
            foreach (var group in groups)
            {
                yield return group;
            }
        }
    }

    private static IEnumerable<RecoveredGroup> Read(SegmentFile segment, JournalExtent extent, Func<GroupSummary, bool> isWanted)
    {
        var sequence = extent.FirstSequence;
        for (long offset = extent.Offset; offset < extent.End; sequence++)
        {
            if (segment.HeaderAt(offset) is { } header && header.Sequence == sequence)
            {
                if (isWanted(header.Summary))
                {
                    yield return segment.RecordsAt(offset, header) is { } records
                        ? new RecoveredGroup.Intact(sequence, header.Summary, records)
                        : new RecoveredGroup.Faulty(sequence, header.Summary);
                }

                offset += header.PaddedLength;
            }
            else
            {
                // The next header repeats this group's summary. If it is lost too, the whole extent's summary is assumed.
                var next = FindHeader(segment, offset + Blocks.Size, extent.End, sequence + 1);
                yield return new RecoveredGroup.Faulty(sequence, next?.Header.PreviousSummary ?? extent.Summary);
                offset = next?.Offset ?? extent.End;
            }
        }
    }

    private static (long Offset, GroupHeader Header)? FindHeader(SegmentFile segment, long firstOffset, long lastOffset, ulong sequence)
    {
        for (var offset = firstOffset; offset <= lastOffset; offset += Blocks.Size)
        {
            if (segment.HeaderAt(offset) is { } header && header.Sequence == sequence)
            {
                return (offset, header);
            }
        }

        return null;
    }

    // Log truncation may have deleted the segment meanwhile. It is reported as faulty, and the acceptor tells that from real damage.
    private static SegmentFile? TryOpen(IDisk disk, string name)
    {
        try
        {
            return new SegmentFile(disk, name);
        }
        catch (DiskException failure) when (failure.Errno is Errno.ENOENT or Errno.EIO)
        {
            return null;
        }
    }
}
