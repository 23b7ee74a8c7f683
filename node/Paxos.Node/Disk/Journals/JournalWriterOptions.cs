namespace Paxos.Node.Disk.Journals;

/// <summary>When the journal is written, and how much may wait for it.</summary>
internal sealed record JournalWriterOptions
{
    /// <summary>
    /// The backlog of records, in bytes, at which the role gets no more work. They are in memory twice, as batches and encoded. Default:
    /// 24 MiB, more than the largest group, so that a disk that is behind the quorum's still writes full groups.
    /// </summary>
    public long WaitingBytesMax { get; init; } = 24 * 1024 * 1024;

    /// <summary>
    /// Messages without records of their own that wait for one entry. While a disk hangs or is full, every repeated request adds one. More
    /// are lost, as in the network. Default: 4,096.
    /// </summary>
    public int WaitingMessagesMax { get; init; } = 4_096;

    /// <summary>How long after a group a seal follows when nothing else does. Default: 10 ms.</summary>
    public TimeSpan SealAfter { get; init; } = TimeSpan.FromMilliseconds(10);

    /// <summary>
    /// How long after a group the journal counts as idle, and prepares its next segment in synced steps. Default: 100 ms, more than the
    /// round trip between the writes of one caller in another region.
    /// </summary>
    public TimeSpan PrepareAfter { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// For how long after a group the next one gathers in a journal that is not synced. A kill loses what was gathered, and it is fetched
    /// again. Default: 50 ms.
    /// </summary>
    public TimeSpan GatherFor { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>Bytes that end the gathering before its time. Default: 1 MiB.</summary>
    public long GatherBytesMax { get; init; } = 1024 * 1024;

    /// <summary>How often a full disk is tried again. Default: 1 s.</summary>
    public TimeSpan SpaceRetryInterval { get; init; } = TimeSpan.FromSeconds(1);
}

/// <summary>What the thread that writes a journal does next.</summary>
internal enum JournalWork
{
    /// <summary>Writes the oldest entries that wait, and releases their messages.</summary>
    WriteGroup = 0,

    /// <summary>Writes a seal behind the last group.</summary>
    Seal = 1,

    /// <summary>Prepares a part of the next segment, or tries again after the disk was full.</summary>
    Prepare = 2,

    /// <summary>Ends: the journal was stopped, and everything that can be written is written.</summary>
    End = 3,
}
