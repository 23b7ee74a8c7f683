using Paxos.Disk.Segments;

namespace Paxos.Disk.Journals;

/// <summary>
/// Scans the journal at startup, without changing it. It follows the chain of groups by sequence number and hash, and distinguishes a torn
/// write from corruption (after Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", 2018). A group is the batch of
/// records in one group commit; a seal is an empty group which proves that the previous one was written completely. The rules are in
/// docs/internals/disk-format.md.
/// </summary>
/// <remarks>
/// A group is written only after the previous one was synced, so an unreadable group has three outcomes. If nothing follows it, it is a
/// torn write that was never acknowledged, and is discarded. If something follows, it is indexed as faulty, to be repaired from other
/// nodes; its own header or the next one tells which slots it held. If no header tells, the journal is quarantined: the acceptor must not
/// vote with it again. A learner's journal is not synced, and is simply cut at the first damage.
/// </remarks>
/// <param name="index">Receives the location of each group. No group is kept in memory.</param>
internal sealed class JournalScanner(IDisk disk, JournalOptions options, JournalIndex index)
{
    private readonly List<SegmentContent> scannedSegments = [];
    private GroupSummary segmentSummary;
    private ChainEnd chain;

    // The last group, if its body is damaged. MarkSuspectGroupCorrupt() marks it as corrupt once a later write rules out a torn write.
    private SuspectGroup? suspectGroup;
    private long tailEnd;
    private long tornBytes;
    private ulong journalPosition;

    /// <summary>Follows the whole journal, once.</summary>
    /// <exception cref="DataFolderException">A later version of this program has written a segment.</exception>
    /// <exception cref="DiskException">The disk fails, other than by single blocks that cannot be read.</exception>
    public JournalScan Scan()
    {
        var names = disk.List().Where(SegmentFile.IsSegment).ToList();
        if (names.Count == 0)
        {
            return EmptyScan();
        }

        var segment = new SegmentFile(disk, names[0]);
        try
        {
            var damage = CheckFirstSegment(segment);
            for (var number = 1; damage is null && number < names.Count; number++)
            {
                // In a synced journal only the last segment can have a torn write, so earlier bodies are not verified until they are read.
                var next = new SegmentFile(disk, names[number]);
                damage = ScanSegment(segment, checksBodies: !options.SyncEachGroup) ?? CheckHeader(next) ?? CheckLinkTo(next);
                RecordSegment(segment);
                segment.Dispose();
                segment = next;
            }

            damage ??= ScanTail(segment);
            if (damage is null)
            {
                return BuildResult(names);
            }

            if (options.SyncEachGroup)
            {
                return new JournalScan { QuarantineReason = damage };
            }

            if (scannedSegments.Count == 0)
            {
                return EmptyScan() with { Dropped = names };
            }

            return BuildResult(names);
        }
        finally
        {
            segment.Dispose();
        }
    }

    private JournalScan EmptyScan()
    {
        if (options.SyncEachGroup && options.OldestSequence != 0)
        {
            var damage = $"{disk.Path} has no journal segment (write-ahead log file), "
                + $"but should have the log from group commit {options.OldestSequence} on.";
            return new JournalScan { QuarantineReason = damage };
        }

        var first = Math.Max(1, options.OldestSequence);
        return new JournalScan { Chain = new ChainEnd(first - 1, 0, GroupSummary.None, true) };
    }

    private string? CheckFirstSegment(SegmentFile segment)
    {
        if (CheckHeader(segment) is { } damage)
        {
            return damage;
        }

        var header = segment.Header!;
        chain = new ChainEnd(header.FirstSequence - 1, header.PreviousHash, header.PreviousSummary, true);
        var oldest = Math.Max(1, options.OldestSequence);
        return header.FirstSequence <= oldest
            ? null
            : $"The journal begins with {segment.Name}, but should begin with group commit {oldest}: older segments are missing.";
    }

    private string? CheckHeader(SegmentFile segment) => segment.Header switch
    {
        null => $"Both copies of the header of {segment.Name} are damaged.",
        { } header when header.FolderSalt != options.FolderSalt => $"{segment.Name} belongs to a different data folder.",
        { } header when SegmentFile.NameOf(header.FirstSequence) != segment.Name =>
            $"The name of {segment.Name} does not match its header, which says that it begins with group {header.FirstSequence}.",
        _ => null,
    };

    /// <summary>Reads the groups of one segment.</summary>
    /// <returns>Why the journal cannot be trusted; null when it can.</returns>
    private string? ScanSegment(SegmentFile segment, bool checksBodies)
    {
        chain = chain with { IsSealed = true };
        tailEnd = SegmentHeader.DataOffset;
        string? damage;
        while (FindNext(segment, out damage) is { } header)
        {
            if (header.PreviousHash != chain.Hash)
            {
                return options.SyncEachGroup
                    ? $"Group commit {header.Sequence} in {segment.Name} does not follow group {chain.Sequence}: the hash chain is broken."
                    : null;
            }

            MarkSuspectGroupCorrupt();
            segmentSummary = segmentSummary.Union(header.Summary);
            if (!checksBodies || segment.RecordsAt(tailEnd, header) is not null)
            {
                index.Add(segment.Name, tailEnd, header);
                journalPosition = header.IsSeal ? journalPosition : header.Sequence;
            }
            else if (options.SyncEachGroup)
            {
                suspectGroup = new SuspectGroup(chain, tailEnd, header);
            }
            else
            {
                return null;
            }

            chain = new ChainEnd(header.Sequence, header.Hash, header.Summary, header.IsSeal);
            tailEnd += header.PaddedLength;
        }

        return damage;
    }

    /// <summary>
    /// The next group at or after <see cref="tailEnd"/>, which moves there; null at the end or when the journal is damaged.
    /// </summary>
    private GroupHeader? FindNext(SegmentFile segment, out string? damage)
    {
        damage = null;
        if (segment.HeaderAt(tailEnd) is { } header && header.Sequence == chain.Sequence + 1)
        {
            return header;
        }

        if (!options.SyncEachGroup || segment.FindHeader(tailEnd, chain.Sequence + 1) is not { } found)
        {
            return null;
        }

        // A later header was written after the fdatasync of the group at this offset, so that group is corrupt, not torn.
        MarkSuspectGroupCorrupt();
        damage = AddFaulty(segment.Name, found.Header.Sequence, found.Header.PreviousHash, found.Header.PreviousSummary);
        tailEnd = found.Offset;
        return damage is null ? found.Header : null;
    }

    /// <summary>Ends a segment that has a successor: the successor's header says which group was the last one.</summary>
    private string? CheckLinkTo(SegmentFile next)
    {
        var header = next.Header!;
        if (options.SyncEachGroup && header.FirstSequence > chain.Sequence)
        {
            MarkSuspectGroupCorrupt();
            if (AddFaulty(next.Name, header.FirstSequence, header.PreviousHash, header.PreviousSummary) is { } damage)
            {
                return damage;
            }
        }

        return header.FirstSequence == chain.Sequence + 1 && header.PreviousHash == chain.Hash
            ? null
            : $"{next.Name} does not follow group {chain.Sequence}.";
    }

    /// <summary>Reads the last segment. Unreadable data at its end is a torn write, unless something was written after it.</summary>
    private string? ScanTail(SegmentFile segment)
    {
        if (ScanSegment(segment, checksBodies: true) is { } damage)
        {
            return damage;
        }

        var end = segment.EndOfData(tailEnd);
        if (end > tailEnd)
        {
            // The next write began, so the fdatasync of the group before it had returned: that group was acknowledged.
            MarkSuspectGroupCorrupt();
            tornBytes = end - tailEnd;
        }
        else if (suspectGroup is { } torn)
        {
            tornBytes = tailEnd - torn.Offset;
            tailEnd = torn.Offset;
            chain = torn.Before;
            suspectGroup = null;
        }

        RecordSegment(segment);
        return null;
    }

    private void RecordSegment(SegmentFile segment)
    {
        scannedSegments.Add(new SegmentContent(segment.Name, segment.Header!.FirstSequence, segment.Length, segmentSummary));
        segmentSummary = GroupSummary.None;
    }

    /// <summary>Confirms that the suspect group is corrupt, not torn: a later write proves that it was acknowledged.</summary>
    private void MarkSuspectGroupCorrupt()
    {
        if (suspectGroup is { } damaged)
        {
            AddFaulty(damaged.Header.Sequence, damaged.Header.Summary);
            suspectGroup = null;
        }
    }

    /// <summary>Records the group that is missing before the group <paramref name="nextSequence"/>.</summary>
    /// <returns>Why the journal cannot be trusted when more than one is missing; otherwise null.</returns>
    private string? AddFaulty(string segment, ulong nextSequence, UInt128 hash, GroupSummary summary)
    {
        var first = chain.Sequence + 1;
        var last = nextSequence - 1;
        if (first > last)
        {
            return null;
        }

        if (first < last)
        {
            return $"The journal's group commits from {first} to {last} (before number {nextSequence} in {segment}) are damaged, "
                + "and no intact header records what they held.";
        }

        segmentSummary = segmentSummary.Union(summary);
        AddFaulty(last, summary);
        chain = new ChainEnd(last, hash, summary, false);
        return null;
    }

    private void AddFaulty(ulong sequence, GroupSummary summary)
    {
        index.AddFaulty(sequence, summary);
        journalPosition = sequence;
    }

    private JournalScan BuildResult(List<string> names) => new()
    {
        Segments = scannedSegments,
        Dropped = names[scannedSegments.Count..],
        TailEnd = tailEnd,
        Chain = chain,
        JournalPosition = journalPosition,
        TornBytes = tornBytes,
    };

    /// <summary>
    /// A group with an intact header and a damaged body. It is a torn write if nothing follows it, and corrupt otherwise.
    /// </summary>
    private sealed record SuspectGroup(ChainEnd Before, long Offset, GroupHeader Header);
}

/// <summary>What a journal holds.</summary>
internal sealed record JournalScan
{
    /// <summary>Why the journal may not be used; null when it may.</summary>
    public string? QuarantineReason { get; init; }

    /// <summary>The segments that stay, oldest first.</summary>
    public IReadOnlyList<SegmentContent> Segments { get; init; } = [];

    /// <summary>Segments to discard because they follow damage, oldest first. Only an unsynced journal has any.</summary>
    public IReadOnlyList<string> Dropped { get; init; } = [];

    /// <summary>Where the next group belongs in the last segment.</summary>
    public long TailEnd { get; init; }

    public ChainEnd Chain { get; init; }

    /// <summary>The number of the last group of records, intact or damaged; 0 for none.</summary>
    public ulong JournalPosition { get; init; }

    /// <summary>Bytes of a torn write after the last group, which are discarded.</summary>
    public long TornBytes { get; init; }
}
