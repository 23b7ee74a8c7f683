using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>What a <see cref="FeederRoutine"/> asks its host to do. The host sets the result or the failure, within bounded time.</summary>
public abstract record FeederCall
{
    /// <summary>Why the call failed; null if it succeeded. A failed call may still take effect later.</summary>
    public ReplicaProblem? Failure { get; set; }
}

/// <summary>Waits for a time, or until a condition holds. A routine that pauses has no more use for its watch.</summary>
/// <param name="Until">The host evaluates it again after every input to the feeder.</param>
public sealed record Pause(long Milliseconds, Func<bool> Until) : FeederCall;

/// <summary>Runs an operation on the replica's own store. Queries are linearizable.</summary>
public sealed record StoreCall(ReplicaOperation Operation) : FeederCall
{
    /// <summary>The store's result, or its refusal.</summary>
    public OperationResult? Outcome { get; set; }

    internal ReplicaResult Result => (ReplicaResult)Outcome!;
}

/// <summary>A call to the source. Its reads are linearizable.</summary>
public abstract record SourceCall : FeederCall
{
    /// <summary>The cluster that must respond.</summary>
    public SourceIdentity Target { get; set; }
}

/// <summary>A call to the source with a result.</summary>
public abstract record SourceCall<TResult> : SourceCall
{
    /// <summary>Set by the host, unless the call failed.</summary>
    public TResult Result { get; set; } = default!;
}

/// <summary>Reads the source's revision, and then what fences it.</summary>
public sealed record ProbeSource : SourceCall<SourceProbe>;

/// <summary>Reads the keys of a range at a revision.</summary>
public sealed record ReadSourceRange(KeyRange Range, long Revision, long Limit) : SourceCall<SourcePage>
{
    public bool HasCountOnly { get; init; }
}

/// <summary>Counts all keys at a revision.</summary>
public sealed record CountSourceKeys(long Revision) : SourceCall<long>;

/// <summary>Watches all keys from a revision on, in place of any earlier watch.</summary>
public sealed record OpenSourceWatch(long From) : SourceCall;

/// <summary>Takes the changes that the watch has received, up to about a command's size. It waits up to a second for the first.</summary>
public sealed record ReadSourceChanges : SourceCall<SourceChanges>;

/// <summary>Lists the leases.</summary>
/// <param name="Known">The leases whose time to live need not be read.</param>
public sealed record ReadSourceLeases(IReadOnlySet<long> Known) : SourceCall<IReadOnlyList<LeaseGrant>>;

/// <summary>Reads a number that changes with the users. On etcd 3.4 it is not exact: it misses changes of passwords.</summary>
public sealed record ReadUsersVersion : SourceCall<(ulong Version, bool IsExact)>;

/// <summary>Reads the roles and users with their password hashes. The host adds a new random key for tokens.</summary>
public sealed record ReadSourceUsers : SourceCall<BackupAccess>;

/// <summary>Lists the quotas of prefixes.</summary>
public sealed record ReadSourceQuotas : SourceCall<IReadOnlyList<PrefixQuota>>;

/// <summary>Reads the client URLs of all members, separated by commas.</summary>
public sealed record ReadSourceMembers : SourceCall<string>
{
    /// <summary>The same URLs by member.</summary>
    public IReadOnlyList<SourceMember> Members { get; set; } = [];
}

/// <summary>Raises or clears one alarm CORRUPT at an etcd.</summary>
public sealed record SetSourceAlarm(ulong MemberId, bool IsRaised) : SourceCall;

/// <summary>Demotes or resumes a source of this store.</summary>
public sealed record CommandSource(ReplicaOperation Operation) : SourceCall;

/// <summary>Makes several calls at once, each at the one URL of its target, for at most a few seconds. It does not fail.</summary>
public sealed record CallPartners(IReadOnlyList<SourceCall> Calls) : SourceCall;

/// <summary>Says which cluster is the source.</summary>
/// <param name="Urls">Those of the replicated state. The host also tries those of its settings.</param>
/// <param name="ClusterId">0 for any cluster but the own.</param>
public readonly record struct SourceIdentity(string Urls, ulong ClusterId, ulong OwnId)
{
    /// <summary>Why a response with this cluster id must be discarded; null if it is the source's.</summary>
    public ReplicaProblem? Check(ulong responding, string url)
    {
        if (responding == OwnId)
        {
            return new(ReplicaCondition.SourceIsSelf, $"{url} is this cluster itself");
        }

        return ClusterId == 0 || responding == ClusterId
            ? null
            : new(ReplicaCondition.SourceReplaced, $"{url} is cluster {responding:x16}, but the source is cluster {ClusterId:x16}");
    }
}

/// <summary>The state of the source.</summary>
/// <param name="Urls">The list of URLs in which it was found.</param>
public sealed record SourceProbe(ulong ClusterId, long Revision, SourceKind Kind, string Urls)
{
    /// <summary>The member ids of etcd's alarms CORRUPT.</summary>
    public IReadOnlyList<ulong> Alarms { get; init; } = [];

    /// <summary>The source's own state of replication.</summary>
    public ReplicaState Replica { get; init; } = ReplicaState.Initial;

    /// <summary>Whether etcd has the alarm NOSPACE.</summary>
    public bool IsFull { get; init; }

    /// <summary>The number of keys at the revision; null if the source does not tell it.</summary>
    internal long? Keys { get; init; }

    /// <summary>0 if the source does not tell it.</summary>
    internal long CompactRevision { get; init; }

    /// <summary>The processes of the source's running learners; empty if it is an etcd.</summary>
    public IReadOnlyList<ulong> Learners { get; init; } = [];

    /// <inheritdoc cref="FeederOptions.ClusterName"/>
    public string Name { get; init; } = "";

    internal ClusterVersion Version { get; init; } = ClusterVersion.Initial;

    /// <summary>Whether it has not begun to copy a source.</summary>
    internal bool IsNew { get; init; }

    public static SourceProbe Of(ulong id, string urls, ReplicaResult store) => new(id, store.Revision, SourceKind.Paxos, urls)
    {
        Replica = store.State,
        Version = store.Version,
        IsNew = store is { IsBlank: true } or { State: { IsCopying: true, SourceId: 0 } },
        Keys = store.Keys,
        CompactRevision = store.CompactRevision,
    };
}

/// <summary>Keys of the source, or the reason why there are none.</summary>
public sealed record SourcePage(IReadOnlyList<KeyValue> Keys, bool More)
{
    /// <summary>Whether the revision is compacted.</summary>
    public bool IsCompacted { get; init; }

    /// <summary>Whether the response exceeded what the host receives at once, which is more than two of the largest entries.</summary>
    public bool IsTooLarge { get; init; }

    /// <summary>The number of keys in the whole range.</summary>
    public long Count { get; init; }
}

/// <summary>Changes from a watch.</summary>
/// <param name="IsComplete">Whether the last change ends its revision.</param>
public sealed record SourceChanges(IReadOnlyList<KeyValue> Changes, bool IsComplete)
{
    /// <summary>If the source has cancelled the watch because of a compaction: its oldest revision. Otherwise 0.</summary>
    public long CompactRevision { get; init; }
}
