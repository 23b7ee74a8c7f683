namespace Paxos.Disk.Journals;

/// <summary>
/// The timings and queue limits of the journal writer. A group is the batch of records in one group commit; a seal is an empty group which
/// proves that the previous one was written completely.
/// </summary>
public sealed record JournalWriterOptions
{
    /// <summary>
    /// The backlog of records, in bytes, at which the role gets no more work. They are in memory twice, as batches and encoded. Default:
    /// 24 MiB, more than the largest group, so that a disk that is behind the quorum's still writes full groups.
    /// </summary>
    public long WaitingBytesMax { get; init; } = 24 * 1024 * 1024;

    /// <summary>
    /// The maximum number of messages without records of their own that wait for one queued write. While a disk hangs or is full, every
    /// retried request adds one. Further messages are dropped. Default: 4,096.
    /// </summary>
    public int WaitingMessagesMax { get; init; } = 4_096;

    /// <summary>The idle time after which a seal is written. Default: 10 ms.</summary>
    public TimeSpan SealAfter { get; init; } = TimeSpan.FromMilliseconds(10);

    /// <summary>
    /// How long after a group the journal counts as idle, and prepares its next segment in synced steps. Default: 100 ms, more than the
    /// round trip between the writes of one caller in another region.
    /// </summary>
    public TimeSpan PrepareAfter { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// How long an unsynced journal batches records between two writes. A crash loses them, and they are fetched again. Default: 50 ms.
    /// </summary>
    public TimeSpan GatherFor { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>The batch size, in bytes, that triggers the write early. Default: 1 MiB.</summary>
    public long GatherBytesMax { get; init; } = 1024 * 1024;

    /// <summary>How often a full disk is tried again. Default: 1 s.</summary>
    public TimeSpan SpaceRetryInterval { get; init; } = TimeSpan.FromSeconds(1);
}

/// <summary>What the thread that writes a journal does next.</summary>
public enum JournalWork
{
    /// <summary>Writes the oldest entries that wait, and releases their messages.</summary>
    WriteGroup = 0,

    /// <summary>Writes a seal after the last group.</summary>
    Seal = 1,

    /// <summary>Prepares a part of the next segment, or tries again after the disk was full.</summary>
    Prepare = 2,

    /// <summary>Ends: the journal was stopped, and everything that can be written is written.</summary>
    End = 3,
}
