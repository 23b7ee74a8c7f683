namespace Paxos.Disk.Journals;

/// <summary>A journal's counters and sync latencies, for the status and metrics. A group is one group commit.</summary>
public sealed record JournalStatistics
{
    /// <summary>Groups written since startup, excluding empty end markers (seals).</summary>
    public long Groups { get; init; }

    /// <summary>The time of the last group's write and fdatasync.</summary>
    public TimeSpan LastSync { get; init; }

    /// <summary>The longest write and fdatasync since startup.</summary>
    public TimeSpan MaxSync { get; init; }

    /// <summary>The duration so far of the disk call in flight; zero if none is. The two above cover only completed syncs.</summary>
    public TimeSpan SyncInFlight { get; init; }

    /// <summary>The error that keeps the journal from growing; empty while there is space.</summary>
    public string SpaceError { get; init; } = string.Empty;

    /// <summary>The number of the newest durable group of records.</summary>
    public ulong JournalPosition { get; init; }

    /// <summary>Bytes of the journal's segments in use.</summary>
    public long JournalBytes { get; init; }

    /// <summary>The counts and times of <paramref name="earlier"/>, with the current state of the journal.</summary>
    public static JournalStatistics FromJournal(Journal journal, JournalStatistics earlier) => earlier with
    {
        JournalPosition = journal.JournalPosition,
        JournalBytes = journal.Bytes,
        SpaceError = journal.SpaceError?.Message ?? string.Empty,
    };
}
