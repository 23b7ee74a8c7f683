using System.Text;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Starting;
using Paxos.Primitives;
using Paxos.Primitives.Modes;

namespace Paxos.Consensus.Reports;

/// <summary>What a member gossips of its health. Every node computes the cluster's health from these reports.</summary>
public sealed record HealthReport
{
    private const int CallerLengthMax = 48;

    /// <summary>That of a member that is ready, and has measured nothing.</summary>
    public static HealthReport None { get; } = new();

    /// <summary>Why it is not ready, the most telling first.</summary>
    public ValueList<ReportedCondition> Conditions { get; init; }

    /// <summary>Its learner's store has the alarm NOSPACE.</summary>
    public bool IsStoreFull { get; init; }

    /// <summary>That store is also larger than <see cref="Memory"/>.</summary>
    public bool IsBeyondMemory { get; init; }

    /// <summary>Its learner's store has the alarm CORRUPT.</summary>
    public bool IsStoreCorrupt { get; init; }

    /// <summary>It leads, and cannot trim the log until learners take snapshots, so the acceptors' disks fill.</summary>
    public bool IsTrimBlocked { get; init; }

    /// <summary>It leads, and the trimmed log is on only this many learners: too few for the disks that the acceptors may lose.</summary>
    public int? TrimCopies { get; init; }

    /// <summary>It leads, and does not know that the newest epoch has started.</summary>
    public bool IsSwitchingEpoch { get; init; }

    /// <summary>The cluster's mode, while its learner has not finished a restore.</summary>
    public ClusterMode? RestoreMode { get; init; }

    /// <summary>Why it lets no blank store start.</summary>
    public StartDecision? StartWait { get; init; }

    /// <summary>Its learner has authentication enabled. Nodes that cannot ask a learner go by this.</summary>
    public bool HasUsers { get; init; }

    /// <summary>Anybody on its network can read and write through it.</summary>
    public bool AdmitsAnybody { get; init; }

    /// <summary>The largest store that fits into its learner's memory.</summary>
    public (long Bytes, MemorySource Source)? Memory { get; init; }

    /// <summary>The largest store that fits on its learner's disk.</summary>
    public long? DiskBytes { get; init; }

    /// <summary>The size of the store at which its learner's disk is expected to stop writes.</summary>
    public long? DiskForecastBytes { get; init; }

    /// <summary>The limit because of which it refuses writes as a client node, with its size if it is a quota.</summary>
    public (ReportedLimit Kind, long QuotaBytes) Reached { get; init; }

    /// <summary>The time until its acceptor's disk is full, while trimming is blocked.</summary>
    public RoughTime? DiskFullIn { get; init; }

    /// <summary>The mode and the state of replication, as a client node of a replica knows them.</summary>
    public (ClusterMode Mode, ReplicaCondition Condition)? Replication { get; init; }

    /// <summary>
    /// Since all nodes were last down, a client node has begun the wait for the partner, or had no need to. Every node passes this on, so
    /// that a rolling restart does not wait.
    /// </summary>
    public bool HasAskedPartner { get; init; }

    /// <summary>Whether this client node of a primary has heard the partner in the last seconds. A standby calls only one node.</summary>
    public bool HearsPartner { get; init; }

    /// <summary>Whether it is a learner with <c>restore-from</c>.</summary>
    public bool HasRestoreSource { get; init; }

    public bool IsArchiveUnhealthy { get; init; }

    /// <summary>The cluster began empty beside another one's backups.</summary>
    public bool HasUnrestoredBackups { get; init; }

    /// <summary>Its clock is far from the others'.</summary>
    public bool HasWrongClock { get; init; }

    /// <summary>The leader responds slowly to it, while a quorum of other nodes responds fast.</summary>
    public bool IsLeaderSlow { get; init; }

    /// <inheritdoc cref="LocalRoles.IsLearnerBusy"/>
    public bool IsLearnerBusy { get; init; }

    /// <summary>The user or address whose costly writes make others wait at this client node.</summary>
    public string? CostlyCaller
    {
        get;

        // A user's name is any text, and the summary is one line.
        init => field = string.IsNullOrEmpty(value)
            ? null
            : string.Concat(value.EnumerateRunes().Take(CallerLengthMax).Select(it => Rune.IsControl(it) ? new Rune('?') : it));
    }

    public ReportedTimings Timings { get; init; }

    public UnreachedPeers Unreached { get; init; }

    /// <summary>The word that lists of members show for it; null if it has nothing to say.</summary>
    public string? Headline => this switch
    {
        { Conditions: [var first, ..] } => $"{first.Kind}",
        { IsStoreCorrupt: true } => "StoreCorrupt",
        { IsStoreFull: true } => "StoreFull",
        { IsTrimBlocked: true } => "TrimBlocked",
        _ => null,
    };

    /// <summary>Whether its acceptor's disk is full, or will be in less than two minutes.</summary>
    public bool IsDiskNearlyFull => Has(NodeCondition.NoSpace) || DiskFullIn?.Seconds < 120;

    public bool Has(NodeCondition kind) => Conditions.Any(condition => condition.Kind == kind);
}

/// <summary>The store's <c>LimitKind</c> as it is sent to other nodes, with the same names and numbers.</summary>
public enum ReportedLimit
{
    None = 0,
    PrefixQuota = 1,
    Quota = 2,
    Memory = 3,
    LearnerDisk = 4,
    AcceptorDisk = 5,
    Alarm = 6,
}

/// <summary>Where a node's memory limit comes from. The names and numbers are sent to other nodes.</summary>
public enum MemorySource
{
    Machine = 0,
    Container = 1,
    Setting = 2,

    /// <summary>The runtime's variable, which limits the heap alone.</summary>
    HeapLimit = 3,
}
