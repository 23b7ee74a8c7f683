namespace Paxos.Store;

/// <summary>Why the store rejected an operation. The numeric values are serialized, and must not change.</summary>
public enum StoreError
{
    /// <summary>The revision is compacted (etcd's <c>ErrCompacted</c>).</summary>
    Compacted = 1,

    /// <summary>The revision is above the current one (etcd's <c>ErrFutureRev</c>).</summary>
    FutureRevision = 2,

    /// <summary>The key is empty.</summary>
    EmptyKey = 3,

    /// <summary>The key or the end of the range has too many bytes.</summary>
    KeyTooLong = 4,

    /// <summary>The value has too many bytes.</summary>
    ValueTooLarge = 5,

    /// <summary>A revision is negative.</summary>
    NegativeRevision = 6,

    /// <summary>The bytes are not an operation that this version knows.</summary>
    Malformed = 7,

    /// <summary>A put with ignore_value or ignore_lease names a missing key (etcd's <c>ErrKeyNotFound</c>).</summary>
    KeyNotFound = 8,

    /// <summary>A put with ignore_value has a value (etcd's <c>ErrValueProvided</c>).</summary>
    ValueProvided = 9,

    /// <summary>A put with ignore_lease has a lease (etcd's <c>ErrLeaseProvided</c>).</summary>
    LeaseProvided = 10,

    /// <summary>There is no such lease (etcd's <c>ErrLeaseNotFound</c>).</summary>
    LeaseNotFound = 11,

    /// <summary>There is already a lease with this id (etcd's <c>ErrLeaseExist</c>).</summary>
    LeaseExists = 12,

    /// <summary>The time to live is too long (etcd's <c>ErrLeaseTTLTooLarge</c>).</summary>
    TimeToLiveTooLarge = 13,

    /// <summary>The transaction has too many operations (etcd's <c>ErrTooManyOps</c>).</summary>
    TooManyOperations = 14,

    /// <summary>One branch of a transaction would write a key twice (etcd's <c>ErrDuplicateKey</c>).</summary>
    DuplicateKey = 15,

    /// <summary>The store has exceeded its quota, and the alarm is active (etcd's <c>ErrNoSpace</c>).</summary>
    QuotaExceeded = 16,

    /// <summary>The states of learners differ, and the alarm is active (etcd's <c>ErrCorrupt</c>).</summary>
    Corrupt = 17,

    /// <summary>The command was executed, but its result was too long to be kept for a repeated request.</summary>
    ResultForgotten = 18,

    /// <summary>Authentication is enabled, and the operation has no caller (etcd's <c>ErrUserEmpty</c>).</summary>
    NoCaller = 19,

    /// <summary>The token has expired, or its user, password or signing key has changed (etcd's <c>ErrInvalidAuthToken</c>).</summary>
    InvalidToken = 20,

    /// <summary>The caller lacks a right (etcd's <c>ErrPermissionDenied</c>).</summary>
    PermissionDenied = 21,

    /// <summary>A new user has no name (etcd's <c>ErrUserEmpty</c>).</summary>
    EmptyUserName = 22,

    /// <summary>There is already such a user (etcd's <c>ErrUserAlreadyExist</c>).</summary>
    UserExists = 23,

    /// <summary>There is no such user (etcd's <c>ErrUserNotFound</c>).</summary>
    UserNotFound = 24,

    /// <summary>A new role has no name (etcd's <c>ErrRoleEmpty</c>).</summary>
    EmptyRoleName = 25,

    /// <summary>There is already such a role (etcd's <c>ErrRoleAlreadyExist</c>).</summary>
    RoleExists = 26,

    /// <summary>There is no such role (etcd's <c>ErrRoleNotFound</c>).</summary>
    RoleNotFound = 27,

    /// <summary>The user does not have the role (etcd's <c>ErrRoleNotGranted</c>).</summary>
    RoleNotGranted = 28,

    /// <summary>The role does not have the permission (etcd's <c>ErrPermissionNotGranted</c>).</summary>
    PermissionNotGranted = 29,

    /// <summary>There is no user root (etcd's <c>ErrRootUserNotExist</c>).</summary>
    RootUserMissing = 30,

    /// <summary>The user root does not have the role root (etcd's <c>ErrRootRoleNotExist</c>).</summary>
    RootRoleMissing = 31,

    /// <summary>The change would lock root out, or a permission has no keys (etcd's <c>ErrInvalidAuthMgmt</c>).</summary>
    InvalidAuthChange = 32,

    /// <summary>A limit on the number or size of users and roles (see <see cref="AccessTable"/>) would be exceeded.</summary>
    AccessLimit = 33,

    /// <summary>
    /// This learner does not hold the view (the immutable copy of the store from which a large response is streamed): it never did, or has
    /// closed it.
    /// </summary>
    ViewClosed = 34,

    /// <summary>The learner has no memory left to sort a range.</summary>
    NoRoomToSort = 35,

    /// <summary>The write would enlarge a prefix beyond its quota. Clients get etcd's <c>ErrNoSpace</c>.</summary>
    PrefixFull = 36,

    /// <summary>A <see cref="PrefixQuota"/> has an invalid prefix length or size, or there would be too many quotas.</summary>
    QuotaLimit = 37,

    /// <summary>A value that the read needs is damaged on this learner's disk, and no running learner has it.</summary>
    ValueLost = 38,

    /// <summary>The cluster is a replica, and accepts no writes of applications.</summary>
    ReadOnlyReplica = 39,

    /// <summary>The replica's copy is incomplete, or it cannot serve a linearizable read.</summary>
    ReplicaUnavailable = 40,

    /// <summary>The client node must wait until the replica has its source's revision, and then repeat the linearizable read.</summary>
    NeedsSourceRevision = 41,
}

/// <summary>The errors for failed authentication and authorization.</summary>
public static class AccessFailures
{
    /// <summary>See <see cref="StoreError.NoCaller"/>.</summary>
    public static FailedResult NoCaller { get; } = new(StoreError.NoCaller, "A call must name its user. This one does not: log in.");

    /// <summary>See <see cref="StoreError.InvalidToken"/>.</summary>
    public static FailedResult InvalidToken { get; } = new(StoreError.InvalidToken, "The token is not valid: log in again.");

    /// <summary>See <see cref="StoreError.PermissionDenied"/>.</summary>
    public static FailedResult Denied { get; } = new(StoreError.PermissionDenied, "No role of the user allows this: ask root for one.");
}

/// <summary>
/// The errors for operations that the store's state does not allow. Their texts are replicated state, and must not change.
/// </summary>
internal static class StoreFailures
{
    public static readonly FailedResult Corrupt = new(StoreError.Corrupt, "Learners differ: everything is refused until the alarm ends.");

    public static readonly FailedResult StoreFull = new(
        StoreError.QuotaExceeded, "The store has outgrown its quota: what makes it larger is refused until the alarm ends.");

    public static readonly FailedResult KeyNotFound = new(
        StoreError.KeyNotFound, "A key that keeps its value or its lease must exist. It does not.");

    public static FailedResult LeaseNotFound(long lease) => new(StoreError.LeaseNotFound, $"There is no lease {lease}.");

    public static FailedResult Future(long revision, long current) => new(
        StoreError.FutureRevision,
        $"The revision must be at most the current one, {current}. It is {revision}.");

    public static FailedResult Compacted(long revision, long compacted) => new(
        StoreError.Compacted,
        $"The revision must be at least {compacted}, for those before are compacted. It is {revision}.");

    public static FailedResult AlreadyCompacted(long revision, long compacted) => new(
        StoreError.Compacted,
        $"The revision must be above the last compacted one, {compacted}. It is {revision}.");
}
