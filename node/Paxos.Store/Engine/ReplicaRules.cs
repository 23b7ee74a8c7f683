using Paxos.Primitives.Modes;

namespace Paxos.Store.Engine;

/// <summary>
/// Validates a replica's operations, and says what a replica refuses. The texts are replicated state, and must not change.
/// </summary>
public static class ReplicaRules
{
    /// <summary>The maximum length of a list of URLs.</summary>
    public const int UrlsLengthMax = 4_096;

    private static readonly FailedResult Incomplete = new(
        StoreError.ReplicaUnavailable, "this replica is still copying its source: see 'paxosctl replica status'");

    private static readonly FailedResult Stopped = new(
        StoreError.ReplicaUnavailable, "this replica has stopped, and serves only serializable reads: see 'paxosctl replica status'");

    private static readonly FailedResult Unconfirmed = new(
        StoreError.ReplicaUnavailable,
        "this cluster was down, and serves only serializable reads until it knows that its standby was not promoted: "
        + "see 'paxosctl replica status'");

    private static readonly FailedResult Yielding = new(
        StoreError.ReplicaUnavailable,
        "this cluster serves only serializable reads, because its replica-of names another primary: see 'paxosctl replica status'");

    // With this error, clients do not retry, and are asked to connect again, which leads them to where the address has moved.
    private static readonly FailedResult Retired = new(
        StoreError.ReadOnlyReplica,
        "this cluster was retired, and serves only serializable reads: use the etcd that replaces it, or see 'paxosctl replica status'");

    private static readonly ReplicaState Awaiting = new() { AwaitsPartner = true };

    private static readonly FailedResult NotCaughtUp = new(StoreError.NeedsSourceRevision, "this replica may be behind its source");

    /// <summary>Why a linearizable read cannot be served from the local state (rule Y4 in protocol.md); null if it can.</summary>
    /// <param name="isCaughtUp">Whether the store has a revision that the source reported after the read began.</param>
    public static FailedResult? FindLinearizableRefusal(ReplicaState state, Operation read, bool isCaughtUp)
    {
        if (state.Rules.AcceptsWrites || !state.Rules.ServesReads || !ReadsKeys(Caller.Unwrap(read).Inner))
        {
            return null;
        }

        if (state.IsRetired)
        {
            return Retired;
        }

        if (state.AwaitsPartner)
        {
            return DescribeWait(state);
        }

        if (state.Fault is not null || state.Mode == ClusterMode.Superseded)
        {
            return Stopped;
        }

        return isCaughtUp ? null : NotCaughtUp;
    }

    /// <summary>Why a replica refuses an operation (rule Y1 in protocol.md); null if it does not.</summary>
    internal static FailedResult? FindRefusal(ReplicaState state, Operation operation)
    {
        if (state.Rules.AcceptsWrites || operation is ReplicaOperation or StatisticsOperation or QuotasOperation or AlarmOperation
            or CompactOperation or TimeToLiveOperation { HasKeys: false } or (AccessQuery and not ExportAccessOperation))
        {
            return null;
        }

        if (OperationRules.IsReadOnly(operation) || operation is ViewOperation or TimeToLiveOperation)
        {
            return state.Rules.ServesReads ? null : Incomplete;
        }

        if (state.IsRetired)
        {
            return Retired;
        }

        var source = state is { Source: "", Supersession: not null } ? $"cluster {state.SourceId:x16}" : state.Source;
        return state.AwaitsPartner
            ? DescribeWait(state)
            : new(StoreError.ReadOnlyReplica, $"this cluster is a read-only replica of {source}: write there, or promote it");
    }

    /// <summary>A copy or a resynchronization lacks the deletions of its own revision, so that counts as compacted for a watch.</summary>
    internal static long FindFirstWatchable(ReplicaState state, long compactRevision) =>
        compactRevision > KeyValueStore.FirstRevision && compactRevision == state.BaseRevision ? compactRevision + 1 : compactRevision;

    /// <summary>Whether the mode AwaitingPartner refuses a request.</summary>
    public static bool NeedsPrimary(Operation operation, bool isLinearizable) =>
        FindRefusal(Awaiting, operation) is not null || (isLinearizable && ReadsKeys(operation));

    internal static FailedResult? Check(ReplicaOperation operation) => operation switch
    {
        CopyUsers it => BackupLoader.Check(it.Page),
        CopyQuotas it => it.Quotas.Select(QuotaTable.Check).FirstOrDefault(failure => failure is not null),
        _ => IsWellFormed(operation) ? null : new(StoreError.Malformed, "A replica's operation has a value outside its limits."),
    };

    /// <summary>Whether a store can have had this version of a key, or this deletion.</summary>
    internal static bool IsWellFormed(KeyValue change) => change.IsTombstone
        ? change is { Key.Length: > 0 and <= StoreLimits.EntryBytesMax, Value.IsEmpty: true, CreateRevision: 0, Lease: 0 }
        : BackupLoader.IsWellFormed(change);

    // No cluster without a history has waited at the cluster version 0.8.
    private static FailedResult DescribeWait(ReplicaState state) => state.History.Last is null ? Yielding : Unconfirmed;

    private static bool ReadsKeys(Operation read) =>
        read is RangeOperation or TransactionOperation or BoundedReadOperation { Read: not LeasesOperation };

    private static bool IsWellFormed(ReplicaOperation operation) => operation switch
    {
        SetPartner it => it.Partner is null or { Name.Length: <= Partner.NameLengthMax, ClusterId: not 0 },
        RaiseRevision it => it is { Revision: <= StoreLimits.RevisionMax, Date: >= 0 and <= StoreLimits.RevisionMax },
        EndRetirement it => it is { Revision: <= StoreLimits.RevisionMax, Date: >= 0 and <= StoreLimits.RevisionMax },
        RecordStandby it => it.Standby.Url.Length <= UrlsLengthMax,
        ReadKeyDigest it => it.KeysMax > 0,
        ReadKeySummaries it => it.KeysMax > 0,
        RequestResync it => it.SourceRevision > 0,
        StageDifference it => it.Changes.All(IsWellFormed),
        ApplyDifference it => it.Revision <= StoreLimits.RevisionMax,
        StartReplica it => it.Source.Length <= UrlsLengthMax,
        RequestFence it => it.OwnUrls.Length <= UrlsLengthMax,
        DemoteSource it => it is { SuccessorId: not 0, SuccessorUrls.Length: <= UrlsLengthMax, Term: > 0 and <= StoreLimits.RevisionMax },
        ResumeSource it => it.Term is > 0 and <= StoreLimits.RevisionMax,
        ForcePromotion it => it.Revision <= StoreLimits.RevisionMax,
        ChangeStage it => it.To != ReplicaStage.Primary && it.NextTerm >= it.Term,
        BeginCopy it => it is { SourceId: not 0, Revision: <= StoreLimits.RevisionMax },
        CopyKeys it => it.Keys.All(BackupLoader.IsWellFormed),
        ApplyChanges it => it.Changes.All(IsWellFormed),
        CopyLeases it => it.Leases.All(lease => lease is { Id: not 0, Seconds: >= 0 and <= StoreLimits.LeaseSecondsMax }),
        _ => true,
    };
}
