using Paxos.Consensus.Log;
using Paxos.Disk.Segments;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Disk.Journals;

/// <summary>
/// The write-ahead log: groups of records, appended to preallocated segment files. A group is one group commit: one write and one
/// fdatasync. A seal is an empty group that proves the previous one complete. After any crash a group whose append has returned is found
/// again, or known to be damaged. The format and the rules are in docs/internals/disk-format.md.
/// </summary>
/// <remarks>
/// An acceptor's journal holds its votes (accepted log entries) and promises (like Raft's term and vote). One spare segment is reserved for
/// "essential" groups, those with promises, so that a leader can be elected on full disks. A learner's journal is not synced, because its
/// entries can be fetched again.
/// For one thread. After a <see cref="DiskException"/> it must not be used again, because what is on disk is not known then.
/// </remarks>
public sealed class Journal : IDisposable
{
    private readonly IDisk disk;
    private readonly JournalOptions options;
    private readonly SegmentPreparer preparer;
    private readonly SegmentList segments;
    private readonly JournalTail tail;
    private bool isUnusable;

    private Journal(IDisk disk, JournalOptions options, JournalIndex index)
    {
        this.disk = disk;
        this.options = options;
        preparer = new SegmentPreparer(disk, options);
        Index = index;
        segments = new SegmentList(disk, index);
        tail = new JournalTail(disk, options, preparer, segments);
    }

    /// <summary>The file locations of the groups. Any thread may search it.</summary>
    public JournalIndex Index { get; }

    /// <summary>The number of the last group written or found, seals included; 0 for none.</summary>
    public ulong LastSequence => tail.Chain.Sequence;

    /// <summary>The number of the last group of records written or found, intact or damaged; seals do not count. 0 for none.</summary>
    public ulong JournalPosition { get; private set; }

    /// <summary>Bytes of all segments in use.</summary>
    public long Bytes => segments.Bytes;

    /// <summary>Whether every group is synced; false for a log that can be fetched again.</summary>
    public bool IsSynced => options.SyncEachGroup;

    /// <summary>The maximum size of a group's records, including <see cref="GroupBody.RecordOverhead"/> for each.</summary>
    public int BodyBytesMax => (int)Blocks.RoundDown(options.GroupBytesMax) - GroupHeader.Size;

    /// <summary>
    /// Why the journal cannot grow: the disk is full, or lacks an inode, a descriptor or memory. Null while it can. About half a segment is
    /// left then for records that were accepted before, and one whole segment for promises; new votes should be rejected.
    /// </summary>
    public DiskException? SpaceError => tail.WriteError ?? (preparer.ReadyCount < PreparedSegmentsNeeded ? preparer.NoSpace : null);

    /// <summary>
    /// Whether <see cref="PrepareStep"/> should run: another segment must be preallocated, and no lack of space prevents it.
    /// </summary>
    public bool IsPreparationDue =>
        tail.WriteError is null && preparer.ReadyCount < PreparedSegmentsNeeded && (preparer.NoSpace is null || preparer.IsPreparing);

    /// <summary>Whether the last group lacks a successor that would prove it complete.</summary>
    public bool NeedsSeal => options.SyncEachGroup && !tail.Chain.IsSealed;

    private int PreparedSegmentsNeeded => options.SpareSegments + (tail.NeedsSuccessor ? 1 : 0);

    /// <summary>Recovers the journal: scans it, makes its contents durable, and prepares it for appending.</summary>
    /// <param name="disk">
    /// The folder; the files <c>segment-*</c>, <c>prepared-*</c>, <c>preparing</c> and <c>rewriting</c> in it.
    /// </param>
    /// <exception cref="DataFolderException">A later version of this program has written a segment.</exception>
    /// <exception cref="DiskException">The disk fails, or a new journal finds no space.</exception>
    internal static JournalOpenResult Open(IDisk disk, JournalOptions options)
    {
        options.Validate();
        var index = new JournalIndex(options.ExtentBytes);
        var scan = new JournalScanner(disk, options, index).Scan();
        if (scan.QuarantineReason is { } reason)
        {
            return new JournalOpenResult.Quarantined(reason);
        }

        foreach (var name in scan.Dropped.Reverse())
        {
            disk.Delete(name);
        }

        var journal = new Journal(disk, options, index);
        journal.Start(scan);
        return new JournalOpenResult.Opened(journal, ExtentReader.Read(disk, index.List(), _ => true), scan.TornBytes);
    }

    /// <summary>
    /// Writes the records as one group. When it returns true, the group is on disk (unless
    /// <see cref="JournalOptions.SyncEachGroup"/> is off).
    /// </summary>
    /// <param name="records">At least one, at most <see cref="BodyBytesMax"/> together.</param>
    /// <param name="summary">The records' slot range and ballot. The next group's header repeats it, in case this one is damaged.</param>
    /// <param name="essential">Whether the group may use the spare segment when the disk is full.</param>
    /// <returns>False, and nothing was written, when there is no space that this group may use.</returns>
    /// <exception cref="ArgumentException">There is no record, or the group is too large.</exception>
    public bool TryAppend(IReadOnlyList<GatherList> records, GroupSummary summary, bool essential)
    {
        var bodyLength = GroupBody.Length(records);
        if (records.Count == 0 || bodyLength > BodyBytesMax)
        {
            throw new ArgumentException(
                $"A journal write must have from 1 to {BodyBytesMax} bytes. It has {bodyLength} in {records.Count} records.",
                nameof(records));
        }

        EnterWriting();
        var isWritten = EnsureSpace(Blocks.RoundUp(GroupHeader.Size + (int)bodyLength), essential) && tail.TryAppend(records, summary);
        if (isWritten)
        {
            JournalPosition = LastSequence;
            preparer.CountGroup(tail.LastGroupBytes);
        }

        isUnusable = false;
        return isWritten;
    }

    /// <summary>
    /// The segments that may be deleted when nothing about the slots up to <paramref name="trimmedTo"/> is needed any more: whole ones from
    /// the oldest on, never the last.
    /// </summary>
    internal TrimPlan PlanTrim(Slot trimmedTo) => segments.PlanTrim(trimmedTo);

    /// <summary>
    /// Deletes the segments of a plan, oldest first. The superblock (the data folder's metadata) must already record the plan, so that
    /// recovery is correct whichever segments a crash leaves behind.
    /// </summary>
    internal void DeleteSegments(TrimPlan plan)
    {
        EnterWriting();
        segments.Delete(plan);
        isUnusable = false;
    }

    /// <summary>
    /// Appends a seal (an empty group that proves the previous one complete) if one is needed. It is skipped on a full disk, because a seal
    /// matters only if a crash coincides with corruption of the last group.
    /// </summary>
    public void AppendSeal()
    {
        EnterWriting();

        // Checked twice because EnsureSpace may have started a new segment, which is as good as a seal.
        if (NeedsSeal && EnsureSpace(Blocks.Size, essential: false) && NeedsSeal)
        {
            tail.AppendSeal();
        }

        isUnusable = false;
    }

    /// <summary>
    /// Does one bounded step of preparing the next segment, or tries again after the disk was full; the result shows in
    /// <see cref="SpaceError"/>. To be called when idle while <see cref="IsPreparationDue"/>, and now and then while there is no
    /// space.
    /// </summary>
    /// <exception cref="DiskException">The disk fails otherwise: the process must exit.</exception>
    public void PrepareStep()
    {
        EnterWriting();
        if (tail.WriteError is not null)
        {
            tail.Retry();
        }
        else if (preparer.ReadyCount < PreparedSegmentsNeeded)
        {
            // A group that arrives meanwhile waits for one step, so a step is about as large as the groups are.
            preparer.Step(Math.Max(options.PrepareStepBytes, 2L * tail.LastGroupBytes));
        }

        isUnusable = false;
    }

    /// <summary>
    /// Prepares part of the next segment after an append, while <see cref="IsPreparationDue"/>. It does not sync, which would delay the
    /// next group. Preparation starts halfway through a segment, so three times each group's size finishes it in time.
    /// </summary>
    /// <exception cref="DiskException">The disk fails: the process must exit.</exception>
    public void PrepareAfterGroup()
    {
        EnterWriting();
        preparer.Step(3L * Math.Max(Blocks.Size, tail.LastGroupBytes), syncs: false);
        isUnusable = false;
    }

    /// <summary>Closes the files; writes nothing.</summary>
    public void Dispose()
    {
        tail.Dispose();
        preparer.Dispose();
    }

    private void Start(JournalScan scan)
    {
        EnterWriting();

        // Trimmed groups count too, because the remaining segments may hold no records yet.
        JournalPosition = Math.Max(scan.JournalPosition, Math.Max(1, options.OldestSequence) - 1);
        foreach (var content in scan.Segments)
        {
            segments.Add(content);
        }

        var chain = scan.Chain;
        var end = scan.TailEnd;
        var isRewritten = options.SyncEachGroup && scan.Segments.Count > 0;
        if (isRewritten)
        {
            (end, chain) = new TailRewriter(disk, preparer).Rewrite(scan);
        }

        tail.Open(chain, scan.Segments is [.., var last] ? last.Name : null, end);
        if (scan.Segments.Count == 0 && !(preparer.TryPrepare(1) && tail.TryStartSegment()))
        {
            throw tail.WriteError ?? preparer.NoSpace!;
        }

        preparer.TryPrepare(options.SpareSegments);
        isUnusable = false;
    }

    /// <summary>
    /// Whether the group may be written, in a new segment if need be. An ordinary group must leave a whole prepared segment behind, so that
    /// promises stay possible on a disk that is full.
    /// </summary>
    private bool EnsureSpace(int groupBytes, bool essential)
    {
        if (tail.WriteError is not null)
        {
            return false;
        }

        var fits = tail.Fits(groupBytes);
        return preparer.TryPrepare((essential ? 0 : options.SpareSegments) + (fits ? 0 : 1)) && (fits || tail.TryStartSegment());
    }

    /// <summary>Marks the journal unusable. The caller clears the flag on success, so an exception leaves it set.</summary>
    private void EnterWriting()
    {
        Invariant.Check(!isUnusable, $"D1: the journal in {disk.Path} failed before, and is written again");
        isUnusable = true;
    }
}

/// <summary>The result of opening a journal.</summary>
internal abstract record JournalOpenResult
{
    private JournalOpenResult()
    {
    }

    /// <summary>The journal can be written.</summary>
    /// <param name="Groups">
    /// What it holds, in order: intact groups, seals included, and those that can no longer be read. They are read from the disk as they
    /// are enumerated, which must be before the next trim.
    /// </param>
    /// <param name="TornBytes">The size of the torn write that was discarded after the last complete group.</param>
    public sealed record Opened(Journal Journal, IEnumerable<RecoveredGroup> Groups, long TornBytes) : JournalOpenResult;

    /// <summary>
    /// The journal is too damaged to tell which promises and votes it held, so it must not be used. Nothing was changed on disk.
    /// </summary>
    /// <param name="Reason">What is damaged, for a person.</param>
    public sealed record Quarantined(string Reason) : JournalOpenResult;
}

/// <summary>One group of the journal, as it was read.</summary>
internal abstract record RecoveredGroup(ulong Sequence, GroupSummary Summary)
{
    /// <summary>An intact group.</summary>
    /// <param name="Records">Its records in order; the memory is this group's own and may be kept.</param>
    public sealed record Intact(ulong Sequence, GroupSummary Summary, IReadOnlyList<ReadOnlyMemory<byte>> Records)
        : RecoveredGroup(Sequence, Summary);

    /// <summary>
    /// A group that was acknowledged and can no longer be read. Its slots must be reported as faulty, never as "no vote", until they are
    /// repaired from other nodes, and its ballot counts as promised.
    /// </summary>
    /// <param name="Summary">What it held, according to an intact header.</param>
    public sealed record Faulty(ulong Sequence, GroupSummary Summary) : RecoveredGroup(Sequence, Summary);
}
