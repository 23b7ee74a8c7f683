using Paxos.Primitives.Encoding;

namespace Paxos.Store;

/// <summary>An operation of replication between clusters. It returns <see cref="ReplicaResult"/>.</summary>
public abstract record ReplicaOperation : Operation
{
    /// <summary>
    /// Whether it is encoded with numbered fields, which raises the cluster version to theirs. A source's reads and fences need none, and
    /// must have none: a source that runs 0.8 at the initial cluster version ignores such an operation while a member is absent.
    /// </summary>
    internal bool HasFacts => this is not (ReplicaQuery or ResumeSource or DemoteSource { IsFailover: false, Supersession: null });
}

/// <summary>A <see cref="ReplicaOperation"/> that changes nothing.</summary>
public abstract record ReplicaQuery : ReplicaOperation;

/// <summary>Reads the replica's state.</summary>
public sealed record ReadReplicaState : ReplicaQuery;

/// <summary>Reads a page of the leases with their granted times, from an id on.</summary>
public sealed record ReadLeaseGrants(long From) : ReplicaQuery
{
    /// <summary>A page with fewer leases is the last.</summary>
    public const int CountMax = 50_000;
}

/// <summary>Hashes a page of the current keys, from a key on.</summary>
public sealed record ReadKeyDigest(ReadOnlyMemory<byte> From, long KeysMax) : ReplicaQuery;

/// <summary>Makes a store that was never written to a replica.</summary>
public sealed record StartReplica(string Source) : ReplicaOperation;

/// <summary>Makes a client node the feeder, unless another has become it since <paramref name="Epoch"/>.</summary>
public sealed record ClaimFeeder(string Name, long Epoch) : ReplicaOperation;

/// <summary>Asks the feeder to fence the source.</summary>
/// <param name="OwnUrls">Where a source of this store follows its successor.</param>
public sealed record RequestFence(string OwnUrls) : ReplicaOperation
{
    public FenceOptions Options { get; init; } = FenceOptions.Default;
}

/// <summary>Asks the feeder to lift the fence.</summary>
public sealed record RequestUnfence : ReplicaOperation;

/// <summary>Asks the feeder to start a new copy.</summary>
public sealed record ReinitializeReplica(long Term) : ReplicaOperation
{
    /// <summary>Whether the store goes back to its first revision, because the source has never followed its jump.</summary>
    public bool Rewinds { get; init; }
}

/// <summary>Makes the replica accept writes, if the fence of this term is complete.</summary>
public sealed record PromoteReplica(long Term) : ReplicaOperation
{
    /// <summary>What the history gets; null in a log of the cluster version 0.7. The store adds lineage, term and revisions.</summary>
    public Promotion? Promotion { get; init; }
}

/// <summary>Makes the replica accept writes whatever its source does. The store is bumped to a revision, and compacted there.</summary>
public sealed record ForcePromotion(long Revision) : ReplicaOperation
{
    /// <inheritdoc cref="PromoteReplica.Promotion"/>
    public Promotion? Promotion { get; init; }
}

/// <summary>At the source: makes it a replica of its successor.</summary>
public sealed record DemoteSource(ulong SuccessorId, string SuccessorUrls, long Term) : ReplicaOperation
{
    /// <summary>Whether the successor was promoted in this cluster's absence.</summary>
    public bool IsFailover { get; init; }

    /// <summary>For a failover: what both clusters' histories say of it; null if one has none.</summary>
    public Supersession? Supersession { get; init; }

    /// <inheritdoc cref="ReplicaState.SharedRevision"/>
    public long? SharedRevision { get; init; }
}

/// <summary>Records the partner, or forgets it and ends the wait for it. Nothing happens if the state has changed since the plan.</summary>
/// <param name="Term">What the history gets; null for nothing. The store adds the revisions.</param>
public sealed record SetPartner(long Sequence, Partner? Partner, Promotion? Term = null) : ReplicaOperation;

/// <summary>At a primary: jumps to a revision within its term, and compacts there.</summary>
/// <param name="Date">Unix time in milliseconds.</param>
public sealed record RaiseRevision(long Sequence, long Revision, long Date) : ReplicaOperation;

/// <summary>At a primary whose cluster version has no <see cref="SetPartner"/>: records a standby.</summary>
/// <param name="Term">The last entry of the primary's history, or its first one if it has none.</param>
public sealed record RecordStandby(Promotion Term, KnownStandby Standby) : ReplicaOperation;

/// <summary>At a primary: begins or ends the mode AwaitingPartner, unless the state has changed since the plan.</summary>
public sealed record SetPartnerWait(long Sequence, bool Waits) : ReplicaOperation;

/// <summary>At a primary without a partner: see <see cref="ReplicaState.IsRetired"/>. It is void if the state has changed since.</summary>
public sealed record RetireStore(long Sequence) : ReplicaOperation;

/// <summary>At a retired cluster: jumps to a revision, compacts there, and accepts writes again.</summary>
/// <param name="Date">Unix time in milliseconds.</param>
public sealed record EndRetirement(long Sequence, long Revision, long Date) : ReplicaOperation;

/// <summary>At the source: undoes the demotion of this term, or prevents it if it has not arrived yet.</summary>
public sealed record ResumeSource(ulong SuccessorId, long Term) : ReplicaOperation;

/// <summary>A command of the feeder.</summary>
public abstract record FeederCommand : ReplicaOperation
{
    /// <summary>See <see cref="ReplicaState.Epoch"/>.</summary>
    public long Epoch { get; init; }
}

/// <summary>The feeder's heartbeat.</summary>
public sealed record ReportProgress(string Source, FeederReport Report) : FeederCommand;

/// <summary>Moves to another stage, if the replica is still in <paramref name="From"/> and <paramref name="Term"/>.</summary>
/// <param name="Failure">Why the fence is abandoned; empty if it is not.</param>
public sealed record ChangeStage(ReplicaStage From, long Term, ReplicaStage To, long NextTerm, string Failure, FeederReport Report)
    : FeederCommand;

/// <summary>Stops the replication. An incomplete copy starts again instead.</summary>
public sealed record StopReplication(ReplicaFault Fault) : FeederCommand;

/// <summary>Discards all keys, and moves the store to the revision at which the source's keys are copied.</summary>
public sealed record BeginCopy(ulong SourceId, long Revision) : FeederCommand;

/// <summary>Adds keys of the initial copy. Keys that exist are skipped.</summary>
public sealed record CopyKeys(IReadOnlyList<KeyValue> Keys) : FeederCommand;

/// <summary>Applies the source's changes, in their order. Those of revisions that the store has are only compared with it.</summary>
/// <param name="Continues">Whether the first revision began in the previous command.</param>
/// <param name="IsComplete">Whether the last revision ends in this command. If not, its changes are staged.</param>
public sealed record ApplyChanges(IReadOnlyList<KeyValue> Changes, bool Continues, bool IsComplete) : FeederCommand;

/// <summary>Sets leases, and removes those with a time to live of 0 that have no keys.</summary>
/// <param name="IsFinal">
/// Whether the replica has all of the source's changes. Keys whose lease the source lacks then never expire, as in etcd.
/// </param>
public sealed record CopyLeases(IReadOnlyList<LeaseGrant> Leases, bool IsFinal) : FeederCommand;

/// <summary>
/// Replaces a page of the roles and users, which are ordered by name, roles first. The page starts behind the given names.
/// </summary>
/// <param name="IsLast">Whether the page reaches to the end, and enables or disables authentication.</param>
public sealed record CopyUsers(BackupAccess Page, string AfterRole, string AfterUser, bool IsLast, CopiedUsers Copied) : FeederCommand
{
    /// <summary>Whether it only adds users, and locks the replica; see <see cref="ReplicaState.IsLocked"/>.</summary>
    public bool Locks { get; init; }
}

/// <summary>Replaces all quotas of prefixes.</summary>
public sealed record CopyQuotas(IReadOnlyList<PrefixQuota> Quotas) : FeederCommand;

/// <summary>Compacts the history that the source has compacted, unless the replica has done so itself.</summary>
public sealed record CopyCompaction(long Revision) : FeederCommand;

/// <summary>Takes the source's history of promotions.</summary>
public sealed record CopyHistory(PromotionHistory History) : FeederCommand;

/// <summary>A lease with its granted time to live, or 0 where that is not known.</summary>
public readonly record struct LeaseGrant(long Id, long Seconds);

/// <summary>The hash of a page of keys with their values, revisions, versions and leases.</summary>
/// <param name="Next">The first key of the next page; empty if this is the last.</param>
public sealed record KeyDigest(ReadOnlyMemory<byte> Next, long Keys, long Bytes, uint Hash);

/// <summary>The state after a <see cref="ReplicaOperation"/>.</summary>
/// <param name="IsAccepted">False if the command did not fit the state.</param>
/// <param name="IsBlank">Whether the store was never written to.</param>
public sealed record ReplicaResult(long Revision, long Keys, ReplicaState State, bool IsAccepted, bool IsBlank, bool HasAlarm)
    : OperationResult
{
    /// <summary>The oldest readable revision; 0 before the first compaction.</summary>
    public long CompactRevision { get; init; }

    /// <summary>For <see cref="ReadLeaseGrants"/>, ordered by id.</summary>
    public IReadOnlyList<LeaseGrant> Leases { get; init; } = [];

    /// <summary>For <see cref="ReadKeyDigest"/>.</summary>
    public KeyDigest? Digest { get; init; }

    /// <summary>For a <see cref="SummaryQuery"/>.</summary>
    public SummaryPage? Summaries { get; init; }

    /// <summary>The cluster version, which also decides how the result is encoded.</summary>
    public ClusterVersion Version { get; init; } = ClusterVersion.Initial;
}
