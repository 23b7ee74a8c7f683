using Paxos.Node.Disk.Segments;

namespace Paxos.Node.Disk.Journals;

/// <summary>How opening a journal ended.</summary>
internal abstract record JournalOpenResult
{
    private JournalOpenResult()
    {
    }

    /// <summary>The journal can be written.</summary>
    /// <param name="Groups">What it holds, in order: intact groups, seals included, and those that can no longer be read.</param>
    /// <param name="TornBytes">Bytes that were cut off behind the last complete group.</param>
    public sealed record Opened(Journal Journal, IReadOnlyList<RecoveredGroup> Groups, long TornBytes) : JournalOpenResult;

    /// <summary>
    /// What the journal promised is not known any more. Nothing was changed on disk.
    /// </summary>
    /// <param name="Reason">What is damaged, for a person.</param>
    public sealed record Quarantined(string Reason) : JournalOpenResult;
}

/// <summary>One group of the journal, as found at the start.</summary>
internal abstract record RecoveredGroup(ulong Sequence, GroupSummary Summary)
{
    /// <summary>An intact group.</summary>
    /// <param name="Records">Its records in order; the memory is this group's own and may be kept.</param>
    public sealed record Intact(ulong Sequence, GroupSummary Summary, IReadOnlyList<ReadOnlyMemory<byte>> Records)
        : RecoveredGroup(Sequence, Summary);

    /// <summary>
    /// A group that was acknowledged and can no longer be read. Its slots must be called faulty until they are
    /// repaired from others, never "no vote", and its ballot counts as promised.
    /// </summary>
    /// <param name="Summary">What it held, according to an intact header.</param>
    public sealed record Faulty(ulong Sequence, GroupSummary Summary) : RecoveredGroup(Sequence, Summary);
}
