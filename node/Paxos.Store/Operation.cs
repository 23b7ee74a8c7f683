namespace Paxos.Store;

/// <summary>
/// A request to the store. Ranges are given as in etcd, by a key and a range end; see <see cref="KeyRange"/>. Equality of these records
/// compares buffer references, not contents, so compare the encoded forms instead.
/// </summary>
public abstract record Operation
{
    private protected Operation()
    {
    }
}

/// <summary>
/// Writes <paramref name="Value"/> under the key <c>values/</c> followed by the 20 decimal digits of the write's revision, so that values
/// are listed in the order in which they were written.
/// </summary>
/// <param name="Value">At most <see cref="OperationLimits.ValueBytesMax"/> bytes.</param>
public sealed record AppendOperation(ReadOnlyMemory<byte> Value) : Operation;

/// <summary>Writes <paramref name="Value"/> under <paramref name="Key"/>, whether the key exists or not.</summary>
/// <param name="Key">1 to <see cref="OperationLimits.KeyBytesMax"/> bytes.</param>
/// <param name="Value">At most <see cref="OperationLimits.ValueBytesMax"/> bytes.</param>
public sealed record PutOperation(ReadOnlyMemory<byte> Key, ReadOnlyMemory<byte> Value) : Operation
{
    /// <summary>The lease that the key is attached to; 0 for none, which also detaches it from an earlier one.</summary>
    public long Lease { get; init; }

    /// <summary>Whether the result contains the previous key.</summary>
    public bool ReturnsPrevious { get; init; }

    /// <summary>Whether the key keeps its value. Then it must exist, and <see cref="Value"/> must be empty.</summary>
    public bool KeepsValue { get; init; }

    /// <summary>Whether the key keeps its lease. Then it must exist, and <see cref="Lease"/> must be 0.</summary>
    public bool KeepsLease { get; init; }
}

/// <summary>Deletes every key of a range at one revision. Without any key it changes nothing.</summary>
/// <param name="Key">The first key, 1 to <see cref="OperationLimits.BoundBytesMax"/> bytes.</param>
/// <param name="RangeEnd">At most <see cref="OperationLimits.BoundBytesMax"/> bytes.</param>
public sealed record DeleteRangeOperation(ReadOnlyMemory<byte> Key, ReadOnlyMemory<byte> RangeEnd) : Operation
{
    /// <summary>Whether the result contains the deleted keys.</summary>
    public bool ReturnsPrevious { get; init; }
}

/// <summary>Writes only if the key has the expected mod revision.</summary>
/// <param name="Key">1 to <see cref="OperationLimits.KeyBytesMax"/> bytes.</param>
/// <param name="Value">At most <see cref="OperationLimits.ValueBytesMax"/> bytes.</param>
/// <param name="ExpectedModRevision">The expected mod revision, at least 0; 0 if the key must not exist.</param>
public sealed record CompareAndSetOperation(
    ReadOnlyMemory<byte> Key,
    ReadOnlyMemory<byte> Value,
    long ExpectedModRevision) : Operation;

/// <summary>Compacts every revision below <paramref name="Revision"/>, which itself stays readable.</summary>
/// <param name="Revision">Above the last compacted revision and at most the current one.</param>
public sealed record CompactOperation(long Revision) : Operation;

/// <summary>
/// Bumps the revision without changing a key, and compacts everything before it, so that a restored store never reuses revisions that
/// clients have seen.
/// </summary>
/// <param name="Revision">
/// The new revision, 1 to <see cref="StoreLimits.RevisionMax"/>. Ignored unless it is above the current revision.
/// </param>
internal sealed record AdvanceOperation(long Revision) : Operation;

/// <summary>
/// Loads a part of a backup with its own revisions and versions, and returns <see cref="StatisticsResult"/>. It changes only a store that
/// was never written to or is loading this backup, and repeating it is harmless. So several nodes may each send all parts, in their order.
/// </summary>
/// <param name="Revision">The backup's revision, at which the store is compacted.</param>
/// <param name="Leases">Leases, which must not come after their keys.</param>
/// <param name="IsLast">Whether this is the final part, after which the store accepts requests.</param>
public sealed record LoadBackupOperation(
    long Revision, IReadOnlyList<GrantLeaseOperation> Leases, IReadOnlyList<KeyValue> Keys, bool IsLast) : Operation
{
    /// <summary>
    /// Some of the backup's roles and users; a role must not come after its users. Such parts come first, so that authentication is
    /// enabled before there is a key.
    /// </summary>
    public BackupAccess? Access { get; init; }

    /// <summary>
    /// Each lease's remaining seconds, or 0 for its full time to live. Empty unless the backup has a lease checkpoint. A part has
    /// either this or <see cref="Access"/>.
    /// </summary>
    public IReadOnlyList<long> SecondsLeft { get; init; } = [];
}

/// <summary>Roles and users of a backup.</summary>
/// <param name="State">Backups omit the token signing key. Each sender generates one, and the first in the log wins.</param>
public sealed record BackupAccess(AccessState State, IReadOnlyList<UserRole> Roles, IReadOnlyList<User> Users);

/// <summary>Reads the keys of a range in the order of their bytes.</summary>
/// <param name="Key">The first key, 1 to <see cref="OperationLimits.BoundBytesMax"/> bytes.</param>
/// <param name="RangeEnd">At most <see cref="OperationLimits.BoundBytesMax"/> bytes.</param>
/// <param name="Limit">The maximum number of keys; 0 or less for no limit but the result's size.</param>
/// <param name="Revision">The revision to read; 0 or less for the current one.</param>
/// <param name="MinModRevision">Omits keys with a lower mod revision; 0 for none.</param>
public sealed record RangeOperation(
    ReadOnlyMemory<byte> Key,
    ReadOnlyMemory<byte> RangeEnd,
    long Limit,
    long Revision,
    long MinModRevision) : Operation
{
    /// <summary>Omits keys with a higher mod revision; 0 for none.</summary>
    public long MaxModRevision { get; init; }

    /// <summary>Omits keys with a lower create revision; 0 for none.</summary>
    public long MinCreateRevision { get; init; }

    /// <summary>Omits keys with a higher create revision; 0 for none.</summary>
    public long MaxCreateRevision { get; init; }

    /// <summary>The field to sort by. Keys that are equal in it stay in the order of their bytes.</summary>
    public KeyField SortBy { get; init; }

    /// <summary>Whether the highest comes first.</summary>
    public bool IsDescending { get; init; }

    /// <summary>Whether the result omits values.</summary>
    public bool HasKeysOnly { get; init; }

    /// <summary>Whether the result contains only the count.</summary>
    public bool HasCountOnly { get; init; }
}

/// <summary>
/// Evaluates all comparisons on the store as it was before, and then executes one of the two lists in its order, at one revision. Reads
/// in it see the writes before them. If one operation is rejected, nothing is changed.
/// </summary>
/// <param name="Comparisons">The conditions. An empty list counts as true.</param>
/// <param name="Then">
/// Executed if every comparison holds: puts, deletions, ranges and transactions. No list may write a key twice.
/// </param>
/// <param name="Else">Executed if a comparison does not hold.</param>
public sealed record TransactionOperation(
    IReadOnlyList<Comparison> Comparisons,
    IReadOnlyList<Operation> Then,
    IReadOnlyList<Operation> Else) : Operation;

/// <summary>Grants a lease. When it expires, its keys are deleted at one revision.</summary>
/// <param name="Lease">The id, chosen by the caller; not 0, and not that of an existing lease.</param>
/// <param name="TimeToLiveSeconds">
/// The time after which it expires unless it is renewed, at most <see cref="StoreLimits.LeaseSecondsMax"/>. The store raises it to
/// <see cref="StoreLimits.LeaseSecondsMin"/>.
/// </param>
public sealed record GrantLeaseOperation(long Lease, long TimeToLiveSeconds) : Operation;

/// <summary>Renews a lease for its whole time to live.</summary>
public sealed record RenewLeaseOperation(long Lease) : Operation;

/// <summary>Revokes a lease, and deletes its keys.</summary>
public sealed record RevokeLeaseOperation(long Lease) : Operation;

/// <summary>
/// Reads the remaining time of a lease: as a linearizable read by the leader's clock, or in the log by the time of its batch.
/// </summary>
/// <param name="HasKeys">Whether the result contains the lease's keys.</param>
public sealed record TimeToLiveOperation(long Lease, bool HasKeys) : Operation;

/// <summary>Lists the leases.</summary>
public sealed record LeasesOperation : Operation;

/// <summary>Raises or clears an alarm. While it is active, the store rejects certain operations.</summary>
/// <param name="MemberId">The member whose alarm it is; 0 to clear the alarms of all members.</param>
public sealed record AlarmOperation(ulong MemberId, AlarmKind Kind, bool IsRaised) : Operation;

/// <summary>
/// Reads the changes to a range in order: as many complete revisions as fit. As a watch, it waits until there are changes.
/// </summary>
/// <param name="Key">The first key; empty for the first key of the store.</param>
/// <param name="RangeEnd">The exclusive end, as in etcd: empty for a single key, a zero byte for no upper bound.</param>
/// <param name="From">The first revision to read, at least 1; it may be above the current one.</param>
public sealed record ChangesOperation(ReadOnlyMemory<byte> Key, ReadOnlyMemory<byte> RangeEnd, long From) : Operation
{
    /// <summary>The number of changes at revision <see cref="From"/> to skip: 0, or <see cref="ChangesResult.NextOrder"/>.</summary>
    public int FromOrder { get; init; }

    /// <summary>Whether each change contains the previous key, unless that is compacted.</summary>
    public bool ReturnsPrevious { get; init; }

    /// <summary>How often the size limit of the result is doubled, from 0 to 3.</summary>
    public int SizeDoublings { get; init; }

    /// <summary>Whether puts are omitted.</summary>
    public bool SkipsPuts { get; init; }

    /// <summary>Whether deletions are omitted.</summary>
    public bool SkipsDeletions { get; init; }

    /// <summary>
    /// A waiting watch also returns when the version of users and roles (<see cref="ChangesResult.AccessVersion"/>) exceeds this.
    /// </summary>
    public long KnownAccessVersion { get; init; }
}

/// <summary>Hashes the keys as of a revision, to compare learners.</summary>
/// <param name="Revision">The revision; 0 or less for the current one.</param>
public sealed record HashOperation(long Revision) : Operation;

/// <summary>Reads the store's size, revisions and alarms.</summary>
/// <param name="OmitsHistory">Whether the size is what would remain if all history were compacted.</param>
public sealed record StatisticsOperation(bool OmitsHistory = false) : Operation;
