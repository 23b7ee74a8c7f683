namespace Paxos.Api.Status;

/// <summary>
/// The section of <c>/status.json</c> for a proposer, the role that can lead. In Raft's terms, a slot is a log index, a ballot a term,
/// chosen means committed, and trimming is log compaction.
/// </summary>
public sealed record ProposerStatus
{
    /// <summary>Standby, Preparing or Leading.</summary>
    public required string State { get; init; }

    /// <summary>The ballot that it prepares or leads at; in Standby the highest that it has seen.</summary>
    public required string Ballot { get; init; }

    /// <summary>Slots that are proposed and not yet known to be chosen.</summary>
    public required long InFlightSlots { get; init; }

    /// <summary>Commands that wait for a slot.</summary>
    public required long QueuedCommands { get; init; }

    /// <summary>The slot that its next batch gets; 0 unless it leads.</summary>
    public required long NextSlot { get; init; }

    /// <summary>The duration of its last election in milliseconds, from the first Prepare to Leading; 0 if it has never led.</summary>
    public required long LastElectionMs { get; init; }

    /// <summary>The last slot whose votes acceptors may delete; 0 unless it leads and enough learners hold a snapshot.</summary>
    public required long TrimTo { get; init; }

    /// <summary>The learners whose snapshots trimming waits for; empty when it waits for none.</summary>
    public required string TrimBlockedBy { get; init; }

    /// <summary>Whether it leads, and a change of the acceptors is not complete.</summary>
    public bool ChangesAcceptors { get; init; }
}

/// <summary>The status of an acceptor, the role that stores proposed log entries ("votes") in its journal (WAL).</summary>
public sealed record AcceptorStatus
{
    /// <summary>32 hexadecimal digits; empty while the disk is blank.</summary>
    public required string DiskId { get; init; }

    /// <summary>Blank (new), Recorded (has stored the initial set of acceptors, and waits for the others to agree) or Active.</summary>
    public required string DiskState { get; init; }

    /// <summary>The ballot below which it rejects proposals.</summary>
    public required string PromisedBallot { get; init; }

    /// <summary>Slots that it has a vote for.</summary>
    public required long Votes { get; init; }

    /// <summary>Its commit index: all slots up to this one are known to be chosen.</summary>
    public required long ChosenTo { get; init; }

    /// <summary>The last slot whose votes were deleted; 0 if the journal was never trimmed.</summary>
    public required long TrimmedTo { get; init; }

    /// <summary>Bytes of its journal on disk.</summary>
    public required long JournalBytes { get; init; }

    /// <summary>The journal's group commits since the process started; each costs one fsync.</summary>
    public required long JournalGroups { get; init; }

    /// <summary>Milliseconds that the newest fsync took.</summary>
    public required double FsyncLastMs { get; init; }

    /// <summary>Milliseconds that the slowest fsync since the process started took.</summary>
    public required double FsyncMaxMs { get; init; }

    /// <summary>Milliseconds for which an fsync has been in flight; 0 when none is.</summary>
    public double FsyncUnderWayMs { get; init; }

    /// <summary>Slots whose record on disk is damaged and not yet repaired from others.</summary>
    public required long FaultySlots { get; init; }

    /// <summary>Ok, or NoSpace while it cannot vote because its disk is full.</summary>
    public required string SpaceState { get; init; }

    /// <summary>Seconds until its disk is full at the present rate; null unless trimming is blocked and the journal grows.</summary>
    public long? DiskFullInSeconds { get; init; }
}

/// <summary>The status of a learner, the role that applies the committed log to its copy of the store.</summary>
public sealed record LearnerStatus
{
    /// <summary>Null unless this process has applied a restore. It is not kept across a restart; the operator records it.</summary>
    public RestoreSourceStatus? RestoredFrom { get; init; }

    /// <summary>32 hexadecimal digits; empty where it has no disk.</summary>
    public required string DiskId { get; init; }

    /// <summary>The last slot that it applied.</summary>
    public required long AppliedTo { get; init; }

    /// <summary>Its commit index: all slots up to this one are known to be chosen.</summary>
    public required long ChosenTo { get; init; }

    public required long Revision { get; init; }

    /// <summary>The revision up to which old versions are gone; 0 before the first compaction.</summary>
    public required long CompactRevision { get; init; }

    /// <summary>Keys that exist at the newest revision.</summary>
    public required long Keys { get; init; }

    /// <summary>Client sessions that the replicated state remembers.</summary>
    public required long Sessions { get; init; }

    /// <summary>
    /// How long a lease's expiry is overdue by this learner's clock, because the replicated clock has stalled; otherwise 0.
    /// </summary>
    public long LeaseOverdueMilliseconds { get; init; }

    /// <summary>Bytes of keys and values, old revisions included.</summary>
    public required long StoreBytes { get; init; }

    /// <summary>Its separated values; null until key-value separation is enabled.</summary>
    public ValuesStatus? Values { get; init; }

    public OperationTotals Operations { get; init; } = new(0, 0, 0, 0);

    /// <summary>A hash over everything applied: equal between learners that applied the same slots.</summary>
    public required string ChainHash { get; init; }

    /// <summary>The last slot in its newest durable snapshot; 0 if it has no snapshot.</summary>
    public required long SnapshotSlot { get; init; }

    /// <summary>Bytes of that snapshot.</summary>
    public required long SnapshotBytes { get; init; }

    /// <summary>Idle, Writing, Fetching, or Failed while the disk has no space for a new one.</summary>
    public required string SnapshotState { get; init; }

    public QuotaStatus Quotas { get; init; } = new(Managed: 0, Fullest: 0);
}

/// <summary>The status of a client node, the role that serves the API to applications.</summary>
public sealed record ClientStatus
{
    /// <summary>The learner that it reads from; null while it has none.</summary>
    public required string? Learner { get; init; }

    /// <summary>Sessions that it holds.</summary>
    public required long Sessions { get; init; }

    /// <summary>Requests that wait for their response.</summary>
    public required long Pending { get; init; }

    /// <summary>Requests since the process started.</summary>
    public required long RequestsTotal { get; init; }

    /// <summary>Of those, how many ended in an error.</summary>
    public required long FailuresTotal { get; init; }

    /// <summary>The writes among the pending requests.</summary>
    public int PendingWrites { get; init; }

    /// <summary>The writes among the failures.</summary>
    public long FailedWritesTotal { get; init; }
}

/// <summary>Statistics of the large values that a learner stores in value files (key-value separation).</summary>
/// <param name="Bytes">Their total size, including old revisions.</param>
/// <param name="Missing">Values that are damaged, or have not come from another learner yet.</param>
/// <param name="Unwritten">Values that predate key-value separation and are not in a value file yet.</param>
/// <param name="BlockingReads">The number of disk reads of values that blocked the event loop since the store was loaded.</param>
public sealed record ValuesStatus(
    long Count, long Bytes, long CachedBytes, long Missing, long Unwritten, long BlockingReads, ValueFileStatus Files);

/// <summary>The state that a cluster was restored from.</summary>
/// <param name="ClusterId">16 hexadecimal digits; zeroes for a snapshot file.</param>
public sealed record RestoreSourceStatus(string ClusterId, long Revision);

/// <summary>A learner's value files.</summary>
/// <param name="FileBytes">Their size, including garbage.</param>
/// <param name="CacheBytes">The memory that cached values may take.</param>
/// <param name="Reads">The number of values read from disk.</param>
/// <param name="PackedBytes">Bytes that garbage collection has rewritten.</param>
/// <param name="Damaged">Values that were found damaged.</param>
/// <param name="AreMissingLost">Whether no running learner has the values that are missing.</param>
/// <param name="DiskFailure">Why values cannot be written; empty if they can.</param>
public sealed record ValueFileStatus(
    long FileBytes, long CacheBytes, long Reads, long PackedBytes, long Damaged, bool AreMissingLost, string DiskFailure);

/// <summary>What a store has executed since it was loaded, inside transactions too.</summary>
public sealed record OperationTotals(long Puts, long Deletions, long Ranges, long Transactions);

/// <summary>The storage quotas of key prefixes. It has only aggregates, never the prefixes.</summary>
/// <param name="Managed">The number of quotas that come from a PaxosCluster resource.</param>
/// <param name="Fullest">The highest ratio of usage to quota among the prefixes; 1 means full.</param>
public sealed record QuotaStatus(int Managed, double Fullest);
