namespace Paxos.Store;

/// <summary>
/// The result of an <see cref="Operation"/>. Its revision is that of the store after the operation, even if an old one was read. Equality
/// of these records compares buffer references, not contents, so compare the encoded forms instead.
/// </summary>
public abstract record OperationResult
{
    private protected OperationResult()
    {
    }
}

/// <summary>The value was written.</summary>
/// <param name="Revision">The revision of the write.</param>
/// <param name="Key">The key, which the store chose for an appended value.</param>
public sealed record WrittenResult(long Revision, ReadOnlyMemory<byte> Key) : OperationResult
{
    /// <summary>The previous key, if it existed and was requested.</summary>
    public KeyValue? Previous { get; init; }
}

/// <summary>The range was deleted.</summary>
/// <param name="Revision">The revision of the deletion, or the current one if there was no key to delete.</param>
/// <param name="Deleted">The number of deleted keys.</param>
public sealed record DeletedResult(long Revision, long Deleted) : OperationResult
{
    /// <summary>
    /// The deleted keys, if they were requested, in the order of their bytes: as many as <see cref="StoreLimits.WriteResponseBytesMax"/>
    /// allows. The others can be read at the previous revision.
    /// </summary>
    public IReadOnlyList<KeyValue> Previous { get; init; } = [];
}

/// <summary>The revision was compared, and the value written if it matched.</summary>
/// <param name="Succeeded">Whether it matched.</param>
/// <param name="Revision">The revision of the write, or the current one if nothing was written.</param>
/// <param name="Current">The key, if it exists and did not match.</param>
public sealed record CompareAndSetResult(bool Succeeded, long Revision, KeyValue? Current) : OperationResult;

/// <summary>The revisions were compacted.</summary>
/// <param name="Revision">The current revision, which a compaction does not raise.</param>
public sealed record CompactedResult(long Revision) : OperationResult;

/// <summary>The keys of a range.</summary>
/// <param name="KeyValues">As many of the requested keys as the limit and the result's size allow.</param>
/// <param name="More">Whether keys were omitted because of the limit or the result's size.</param>
/// <param name="Count">The number of keys in the range at the revision read, regardless of limit and filters.</param>
public sealed record RangeResult(long Revision, IReadOnlyList<KeyValue> KeyValues, bool More, long Count)
    : OperationResult;

/// <summary>The transaction was executed.</summary>
/// <param name="Succeeded">Whether the comparisons held.</param>
/// <param name="Revision">The revision of its writes, or the current one if it wrote nothing.</param>
/// <param name="Results">The result of each executed operation, in their order.</param>
public sealed record TransactionResult(bool Succeeded, long Revision, IReadOnlyList<OperationResult> Results) : OperationResult
{
    /// <summary>
    /// Whether keys were omitted because the result would exceed <see cref="StoreLimits.WriteResponseBytesMax"/>. The state before the
    /// transaction can be read at the previous revision.
    /// </summary>
    public bool IsTruncated { get; init; }
}

/// <summary>A lease was granted or renewed, or does not exist.</summary>
/// <param name="Revision">The current revision, which leases do not raise.</param>
/// <param name="TimeToLiveSeconds">The time after which it expires; 0 if there is no such lease.</param>
public sealed record LeaseResult(long Revision, long Lease, long TimeToLiveSeconds) : OperationResult;

/// <summary>A lease was revoked.</summary>
/// <param name="Revision">The revision at which its keys were deleted, or the current one if it had none.</param>
public sealed record RevokedResult(long Revision) : OperationResult;

/// <summary>The remaining time of a lease.</summary>
/// <param name="RemainingSeconds">The whole seconds that remain, rounded down; -1 if there is no such lease.</param>
/// <param name="GrantedSeconds">Its time to live; 0 if there is no such lease.</param>
/// <param name="Keys">
/// Its keys in the order of their bytes, if they were requested: as many as <see cref="StoreLimits.WriteResponseBytesMax"/> allows.
/// </param>
public sealed record TimeToLiveResult(
    long Revision, long Lease, long RemainingSeconds, long GrantedSeconds, IReadOnlyList<ReadOnlyMemory<byte>> Keys) : OperationResult;

/// <summary>The existing leases.</summary>
/// <param name="Leases">Their ids, in order of expiry; at most <see cref="StoreLimits.LeasesListedMax"/>.</param>
public sealed record LeasesResult(long Revision, IReadOnlyList<long> Leases) : OperationResult;

/// <summary>Alarms were raised or cleared.</summary>
/// <param name="Alarms">The alarms that were raised or cleared.</param>
public sealed record AlarmResult(long Revision, IReadOnlyList<Alarm> Alarms) : OperationResult;

/// <summary>The changes to a range, up to a revision.</summary>
/// <param name="Next">
/// The revision to continue from. If it is above <paramref name="Revision"/>, there are no more changes currently; otherwise there may be
/// some, even if this result has none.
/// </param>
/// <param name="Changes">
/// All changes to the range from the requested revision to the one before <paramref name="Next"/>, in their order.
/// </param>
public sealed record ChangesResult(long Revision, long Next, IReadOnlyList<Change> Changes) : OperationResult
{
    /// <summary>
    /// The index within revision <see cref="Next"/> at which to resume; pass it as <see cref="ChangesOperation.FromOrder"/>. It is 0 unless
    /// that revision's changes exceed <see cref="StoreLimits.ChangesBytesMax"/>, and this result has only a part of them.
    /// </summary>
    public int NextOrder { get; init; }

    /// <summary>The version of users and roles, which each change of them raises; 0 while authentication is disabled.</summary>
    public long AccessVersion { get; init; }

    /// <summary>What the arrays behind its values hold besides them. That memory lives as long as the result does.</summary>
    public long SlackBytes { get; init; }
}

/// <summary>A hash of the keys.</summary>
/// <param name="HashRevision">The revision that was hashed.</param>
/// <param name="CompactRevision">The last compacted revision. Only hashes with the same one can be compared.</param>
public sealed record HashResult(long Revision, long HashRevision, long CompactRevision, uint Hash) : OperationResult;

/// <summary>The size of the store.</summary>
/// <param name="CompactRevision">The oldest readable revision; 0 before the first compaction.</param>
/// <param name="Keys">The number of keys.</param>
/// <param name="Bytes">The approximate memory of all versions.</param>
/// <param name="Alarms">The active alarms.</param>
public sealed record StatisticsResult(long Revision, long CompactRevision, long Keys, long Bytes, IReadOnlyList<Alarm> Alarms)
    : OperationResult
{
    /// <summary>The part of <see cref="Bytes"/> that learners keep in value files, and that takes no memory.</summary>
    public long SeparatedBytes { get; init; }
}

/// <summary>The operation was rejected and changed nothing.</summary>
/// <param name="Message">
/// The error text. It never contains stored data. For an operation in the Paxos log it is replicated state: sessions cache it and snapshots
/// include it, so learners of different versions would diverge if its wording changed.
/// </param>
public sealed record FailedResult(StoreError Error, string Message) : OperationResult;
