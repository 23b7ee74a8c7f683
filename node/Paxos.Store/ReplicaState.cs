using Paxos.Primitives;
using Paxos.Primitives.Modes;

namespace Paxos.Store;

/// <summary>
/// The replicated state of a cluster's relation to its source, the cluster that it replicates. The feeder is the client node that reads
/// from the source. A fence stops the source's writes, so that the replica can be promoted.
/// </summary>
public sealed record ReplicaState
{
    /// <summary>The state of a cluster that never was a replica and never was fenced.</summary>
    public static ReplicaState Initial { get; } = new();

    /// <summary>Rises with every accepted command. It orders results, and shows that the feeder is alive.</summary>
    public long Sequence { get; init; }

    /// <summary>The step of the replication or of the switchover.</summary>
    public ReplicaStage Stage { get; init; }

    /// <summary>The source's client URLs, separated by commas.</summary>
    public string Source { get; init; } = "";

    /// <summary>The source's cluster id; 0 until the copy starts.</summary>
    public ulong SourceId { get; init; }

    /// <summary>The revision of the initial copy. If it is above the store's, a new copy must start at this revision or later.</summary>
    public long BaseRevision { get; init; }

    /// <summary>How often the initial copy had to start again.</summary>
    public long CopyRestarts { get; init; }

    /// <summary>Which of the source's users the replica has; the default if that is not known.</summary>
    public CopiedUsers Users { get; init; }

    /// <summary>The number of the newest fence in which this cluster took part. It invalidates delayed requests of older fences.</summary>
    public long Term { get; init; }

    /// <summary>The term of the last fence that made this cluster a replica; 0 if none has.</summary>
    public long DemotedTerm { get; init; }

    /// <summary>This cluster's client URLs, which a fence passes to the source.</summary>
    public string OwnUrls { get; init; } = "";

    /// <summary>Why the last fence was abandoned; empty if it was not.</summary>
    public string FenceFailure { get; init; } = "";

    /// <summary>The feeder's name; empty if there is none.</summary>
    public string Feeder { get; init; } = "";

    /// <summary>The feeder's fencing token. Commands with another one are ignored (rule Y2 in protocol.md).</summary>
    public long Epoch { get; init; }

    /// <summary>What has stopped the replication until it is reinitialized or resynchronized; null if nothing has.</summary>
    public ReplicaFault? Fault { get; init; }

    /// <summary>The feeder's last report.</summary>
    public FeederReport Report { get; init; } = new();

    /// <summary>Whether snapshots can omit this state, and so keep the formats of releases without replicas.</summary>
    public bool IsInitial => Sequence == 0;

    /// <summary>Whether the cluster has a source, and so refuses applications' writes.</summary>
    public bool IsReplica => Stage != ReplicaStage.Primary;

    /// <summary>Whether the initial copy is incomplete, so that no keys are served.</summary>
    public bool IsCopying => Mode == ClusterMode.Copying;

    /// <summary>Whether the source must stay fenced by <see cref="Term"/>.</summary>
    public bool HoldsFence => Stage is ReplicaStage.Fencing or ReplicaStage.Fenced;

    /// <summary>Whether a compaction has stopped a standby. The fault is NoSpace if the difference did not fit.</summary>
    public bool MayResynchronize =>
        Mode == ClusterMode.Standby && Fault?.Condition is ReplicaCondition.SourceCompacted or ReplicaCondition.NoSpace;

    /// <summary>Whether <see cref="BaseRevision"/> is that of a resynchronization.</summary>
    public bool IsResynchronized { get; init; }

    /// <summary>What the administrator has asked of the last fence.</summary>
    public FenceOptions FenceOptions { get; init; } = FenceOptions.Default;

    /// <summary>Whether authentication was enabled for lack of the source's users, which are then copied as soon as it allows.</summary>
    public bool IsLocked { get; init; }

    /// <summary>Whether <see cref="DemotedTerm"/> is that of a failover, and not of a fence.</summary>
    internal bool IsDemotedByFailover { get; init; }

    /// <summary>Who may write (rule Y9 in protocol.md). A replica has its source's, up to its own revision.</summary>
    public PromotionHistory History { get; init; }

    /// <summary>The other cluster of the pair: a primary's standby, or a standby's primary. A change of roles keeps it.</summary>
    public Partner? Partner { get; init; }

    /// <summary>The standbys that were recorded before <see cref="Partner"/> could be.</summary>
    public ValueList<KnownStandby> Standbys { get; init; }

    /// <summary>Whether this primary takes no writes, because another cluster may be the primary.</summary>
    public bool AwaitsPartner { get; init; }

    /// <summary>The last time that this cluster was superseded; null if that is not recorded.</summary>
    public Supersession? Supersession { get; init; }

    /// <summary>At a superseded cluster: the revisions above this one exist only here. Null if that is not known.</summary>
    public long? SharedRevision { get; init; }

    /// <summary>Whether the owner has made this primary stop, so that an etcd can start from its last state.</summary>
    public bool IsRetired { get; init; }

    /// <summary>How often the store has gone back to its first revision. Each time, all watches end.</summary>
    public long Rewinds { get; init; }

    /// <summary>Whether version 0.8 has promoted it for an exercise, and it has not been paired with a standby of its own since.</summary>
    public bool IsDetached => this is { IsReplica: false, Partner: null, History.Last.Kind: PromotionKind.Detachment }
        && !Standbys.Any(it => it is { Url.Length: > 0, ClusterId: not 0 });

    /// <summary>Whether the cluster undoes its fence by itself. A complete one waits for its owner, unless it is a switchover's.</summary>
    public bool HasFenceDeadline => Stage == ReplicaStage.Fencing || (HoldsFence && FenceOptions.Promotes);

    public ClusterMode Mode => ModeRules.ModeOf(this);

    public ModeRules Rules => ModeRules.Of(Mode);

    /// <summary>The milliseconds from a date to the fence's deadline; 0 if none is recorded.</summary>
    public long FindFenceTimeLeft(long date) => Math.Clamp(Report.FenceDeadline - date ?? 0, 0, FenceOptions.TimeoutMilliseconds);
}

/// <summary>The steps of a replica's life. The numeric values are serialized, and are those of <c>replica.proto</c>.</summary>
public enum ReplicaStage
{
    /// <summary>Not a replica.</summary>
    Primary = 0,

    /// <summary>The keys of one revision are copied.</summary>
    Copying = 1,

    /// <summary>The changes since that revision are copied, and the users and leases.</summary>
    Replaying = 2,

    /// <summary>The replica follows its source.</summary>
    Streaming = 3,

    /// <summary>A fence was requested, and both stores are compared first.</summary>
    Checking = 4,

    /// <summary>The source is being fenced, and its last changes are copied.</summary>
    Fencing = 5,

    /// <summary>The source accepts no writes, and both are equal.</summary>
    Fenced = 6,

    /// <summary>The fence is being lifted. No promotion is possible in its term any more.</summary>
    Unfencing = 7,
}

/// <summary>What a source is. The numeric values are serialized.</summary>
public enum SourceKind
{
    /// <summary>An etcd, which is fenced by the alarm CORRUPT and must be stopped.</summary>
    Etcd = 0,

    /// <summary>A cluster of this store, which a fence turns into a replica.</summary>
    Paxos = 1,

    /// <summary>A cluster of this store before 0.6.0, which cannot be fenced.</summary>
    OlderPaxos = 2,
}

/// <summary>The version of the source's users, and the date at which they were copied.</summary>
public readonly record struct CopiedUsers(ulong Version, long At);

/// <summary>A finding that stops the replication, and the revision at which it was made.</summary>
public sealed record ReplicaFault(ReplicaCondition Condition, long Revision)
{
    /// <summary>A difference that belongs to no revision: somebody has changed the users of a fenced etcd.</summary>
    public static ReplicaFault UsersChangedUnderFence { get; } = new(ReplicaCondition.Diverged, Revision: 0);

    /// <summary>The source's revision when an administrator asked for a resynchronization; 0 if none has.</summary>
    public long ApprovedRevision { get; init; }

    internal static ReplicaFault ForRequestedResync(long sourceRevision) =>
        new(ReplicaCondition.SourceCompacted, Revision: 0) { ApprovedRevision = sourceRevision };
}

/// <summary>A failure that ends with its cause.</summary>
/// <param name="Detail">It never contains keys or values.</param>
public sealed record ReplicaProblem(ReplicaCondition Condition, string Detail)
{
    /// <summary>Whether the source has authentication enabled, and has refused the replica.</summary>
    public bool NeedsLogin { get; init; }

    /// <param name="detail">The source's URL, and what it said.</param>
    public static ReplicaProblem LoginRequired(string detail) =>
        new(ReplicaCondition.SourceDenied, $"a login is required by {detail}") { NeedsLogin = true };
}

/// <summary>
/// What the feeder knows and the store does not. It is replicated, so that all client nodes show it and the next feeder starts from it.
/// Dates are Unix times in milliseconds, and 0 for never.
/// </summary>
public sealed record FeederReport
{
    /// <summary>What the source is.</summary>
    public SourceKind Kind { get; init; }

    /// <summary>The highest revision that was seen at the source.</summary>
    public long SourceRevision { get; init; }

    /// <summary>For how long the replica has not been known to have all of the source's changes.</summary>
    public long LagMilliseconds { get; init; }

    /// <summary>The date at which the replica was last known to have them all.</summary>
    public long CurrentAt { get; init; }

    /// <summary>What keeps the feeder from its work; null if nothing does.</summary>
    public ReplicaProblem? Problem { get; init; }

    /// <summary>Whether the feeder cannot reach the source, so that a client node that can should take over.</summary>
    public bool IsCutOff { get; init; }

    /// <summary>Whether the source has fenced this cluster and is not promoted yet.</summary>
    public bool AwaitsPromotion { get; init; }

    /// <summary>Why the source cannot be fenced; empty if it can.</summary>
    public string FenceObstacle { get; init; } = "";

    /// <summary>The client URLs of etcd's members at the last fence, separated by commas.</summary>
    public string Members { get; init; } = "";

    /// <summary>How long the feeder's last command took, so that a slow cluster does not take it for dead.</summary>
    public long WriteMilliseconds { get; init; }

    /// <summary>The last complete comparison.</summary>
    public CompletedComparison Compared { get; init; }

    /// <summary>The keys that the running comparison has covered.</summary>
    public long ComparingKeys { get; init; }

    /// <summary>The date at which the last fence is undone; null before the first.</summary>
    public long? FenceDeadline { get; init; }

    /// <summary>
    /// The process of one of the source's learners that ran when the replica last followed; null if none is known. While it runs, the
    /// source's disks have not gone back.
    /// </summary>
    public ulong? Witness { get; init; }
}

/// <summary>A comparison that found both stores equal: the date of its end, the revision of its last page, and its keys.</summary>
public readonly record struct CompletedComparison(long At, long Revision, long Keys);
