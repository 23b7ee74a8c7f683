namespace Paxos.Node.Disk.Journals;

internal sealed record JournalStatistics
{
    /// <summary>Groups of records written since the start, seals not counted.</summary>
    public long Groups { get; init; }

    /// <summary>The time of the last group's write and fdatasync.</summary>
    public TimeSpan LastSync { get; init; }

    /// <summary>The longest such time since the start.</summary>
    public TimeSpan MaxSync { get; init; }

    /// <summary>
    /// How long the disk has not answered the call that is under way; zero while none is. The two above know only syncs that have ended.
    /// </summary>
    public TimeSpan SyncUnderWay { get; init; }

    /// <summary>Why the disk has no room for the journal to grow; empty while it has.</summary>
    public string SpaceError { get; init; } = string.Empty;

    /// <summary>The number of the newest durable group of records.</summary>
    public ulong JournalPosition { get; init; }

    /// <summary>Bytes of the journal's segments in use.</summary>
    public long JournalBytes { get; init; }

    /// <summary>The counts and times of <paramref name="earlier"/>, with the present state of the journal.</summary>
    public static JournalStatistics FromJournal(Journal journal, JournalStatistics earlier) => earlier with
    {
        JournalPosition = journal.JournalPosition,
        JournalBytes = journal.Bytes,
        SpaceError = journal.SpaceError?.Message ?? string.Empty,
    };
}
