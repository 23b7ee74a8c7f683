using Paxos.Primitives.Encoding;

namespace Paxos.Store;

/// <summary>The state of a store apart from its keys and leases.</summary>
/// <param name="Revision">The revision of the last change.</param>
/// <param name="CompactRevision">The oldest readable revision; 0 before the first compaction.</param>
public sealed record StoreMetadata(long Revision, long CompactRevision)
{
    /// <summary>Cluster time: the replicated clock that leaders write on batches, in milliseconds.</summary>
    public long ClusterTime { get; init; }

    /// <summary>The active alarms.</summary>
    public IReadOnlyList<Alarm> Alarms { get; init; } = [];

    /// <summary>Users and roles.</summary>
    public AccessTable Access { get; init; } = AccessTable.Empty;

    /// <summary>The prefix quotas, sorted by prefix.</summary>
    public IReadOnlyList<PrefixQuota> Quotas { get; init; } = [];

    /// <summary>The relation to the cluster that this one replicates.</summary>
    public ReplicaState Replica { get; init; } = ReplicaState.Initial;

    /// <summary>On a replica: the encoded parts of a revision that has not arrived completely.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> StagedChanges { get; init; } = [];

    /// <summary>The progress of the sweep, which incrementally frees compacted revisions; null when it is complete.</summary>
    public SweepPosition? Sweep { get; init; }

    /// <summary>The cluster version.</summary>
    public ClusterVersion Version { get; init; } = ClusterVersion.Initial;
}

/// <summary>The progress of freeing the memory of compacted revisions.</summary>
/// <param name="From">The next key to visit.</param>
/// <param name="IsRepeated">Whether the sweep must be repeated, because there was another compaction meanwhile.</param>
public sealed record SweepPosition(ReadOnlyMemory<byte> From, bool IsRepeated);

/// <summary>The kinds of alarms. The numeric values are serialized, and are those of etcd.</summary>
public enum AlarmKind
{
    /// <summary>The store has exceeded its quota (etcd's NOSPACE). Operations that enlarge it are rejected.</summary>
    StoreFull = 1,

    /// <summary>The states of learners differ. Every operation is rejected.</summary>
    Corrupt = 2,
}

/// <summary>An alarm, which stays active until it is cleared.</summary>
/// <param name="MemberId">The member that raised it.</param>
public readonly record struct Alarm(ulong MemberId, AlarmKind Kind);

/// <summary>A lease. The keys attached to it are deleted when it expires.</summary>
/// <param name="Id">Its id; never 0.</param>
/// <param name="TimeToLiveSeconds">The time after which it expires unless it is renewed.</param>
/// <param name="EndsAt">The cluster time at which it expires, in milliseconds.</param>
public readonly record struct Lease(long Id, long TimeToLiveSeconds, long EndsAt);

/// <summary>What a store has executed since it was loaded, inside transactions too. It is not a part of the replicated state.</summary>
public readonly record struct OperationCounts(long Puts, long Deletions, long Ranges, long Transactions);
