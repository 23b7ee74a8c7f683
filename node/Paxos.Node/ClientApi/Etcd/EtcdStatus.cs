using Grpc.Core;
using Paxos.Consensus.Messages;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.FlowControl.Admission;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd;

/// <summary>
/// etcd's exact gRPC statuses. Its clients recognise an error by code and text (rpctypes/error.go), and use both to decide whether to
/// retry.
/// </summary>
internal static class EtcdStatus
{
    /// <summary>The default deadline and error mapping of etcd's API. Its 7 s are 5 s plus two election timeouts.</summary>
    public static ApiConventions Conventions { get; } = new(TimeSpan.FromSeconds(7), From, From) { WaitsForStart = true };

    /// <summary>An operation of a transaction is empty, or a key that was to keep its value or lease does not exist.</summary>
    public static Status KeyNotFound { get; } = Invalid("key not found");

    public static Status InvalidSortOption { get; } = Invalid("invalid sort option");

    public static Status RequestTooLarge { get; } = Invalid("request is too large");

    public static Status Compacted { get; } = new(StatusCode.OutOfRange, "etcdserver: mvcc: required revision has been compacted");

    /// <summary>The deadline passed, and it is not known whether the request was done.</summary>
    public static Status Timeout { get; } = new(StatusCode.Unavailable, "etcdserver: request timed out");

    /// <summary>There is no leader, or none was found; nothing was done.</summary>
    public static Status NoLeader { get; } = new(StatusCode.Unavailable, "etcdserver: no leader");

    /// <summary>The node is shutting down; clients reopen their streams at another node.</summary>
    public static Status Stopped { get; } = new(StatusCode.Unavailable, "etcdserver: server stopped");

    /// <summary>Not an etcd status: etcd keeps anonymous watches open. Clients reopen their streams after this code.</summary>
    public static Status LoginNeeded { get; } =
        new(StatusCode.Unavailable, "etcdserver: user name is empty: authentication has been enabled, so log in and watch again");

    /// <summary>Only the leading member can transfer its leadership.</summary>
    public static Status NotLeader { get; } = Precondition("not leader");

    /// <summary>That member cannot lead.</summary>
    public static Status BadLeaderTransferee { get; } = Precondition("bad leader transferee");

    public static Status MemberNotFound { get; } = new(StatusCode.NotFound, "etcdserver: member not found");

    public static Status MemberNotLearner { get; } = Precondition("can only promote a learner member");

    public static Status MemberBadUrls { get; } = Invalid("given member URLs are invalid");

    public static Status PeerUrlsExist { get; } = Precondition("Peer URLs already exists");

    public static Status NotEnoughStartedMembers { get; } = Precondition("re-configuration failed due to not enough started members");

    /// <summary>No acceptor with an empty disk responds at the member's address.</summary>
    public static Status LearnerNotReady { get; } = Precondition("can only promote a learner member which is in sync with leader");

    /// <summary>Not an etcd status: a client node without an acceptor joins and leaves by itself.</summary>
    public static Status MemberWithoutVote { get; } = Precondition(
        "only members that vote are removed by this call, and this one is a client node: stop it, and it leaves the list");

    public static Status AuthNotEnabled { get; } = Precondition("authentication is not enabled");

    public static Status AuthFailed { get; } = Invalid("authentication failed, invalid user ID or password");

    public static Status PermissionNotGiven { get; } = Invalid("permission not given");

    public static Status InvalidDowngrade { get; } = Invalid("invalid downgrade target version");

    public static Status NoDowngrade { get; } = Precondition("no inflight downgrade job");

    /// <summary>etcd's status for the rule that an acceptor membership change violated; null if etcd has no equivalent.</summary>
    public static Status? FromRule(ChangeRule? rule) => rule switch
    {
        ChangeRule.KeepsQuorum or ChangeRule.HealthyToGrow => new Status(StatusCode.Unavailable, "etcdserver: unhealthy cluster"),
        ChangeRule.BlankDisk => LearnerNotReady,
        _ => null,
    };

    private static Status From(ClientResponse response) => response.Kind switch
    {
        ClientResponseKind.Overloaded => RequestBudget.TooManyRequests,
        ClientResponseKind.NoSpace => Exhausted("mvcc: database space exceeded"),

        // Nothing was done: clients that know this text repeat the request at another node.
        ClientResponseKind.Unavailable => NoLeader,
        ClientResponseKind.ResultUnknown or ClientResponseKind.SessionExpired => Timeout,
        _ => throw new System.Diagnostics.UnreachableException($"Unexpected response kind {response.Kind}."),
    };

    private static Status From(FailedResult failed) => failed.Error switch
    {
        StoreError.EmptyKey => Invalid("key is not provided"),
        StoreError.KeyNotFound => KeyNotFound,
        StoreError.ValueProvided => Invalid("value is provided"),
        StoreError.LeaseProvided => Invalid("lease is provided"),
        StoreError.TooManyOperations => Invalid("too many operations in txn request"),
        StoreError.DuplicateKey => Invalid("duplicate key given in txn request"),
        StoreError.ValueTooLarge => RequestTooLarge,
        StoreError.Compacted => Compacted,
        StoreError.FutureRevision => new Status(StatusCode.OutOfRange, "etcdserver: mvcc: required revision is a future revision"),
        StoreError.LeaseNotFound => new Status(StatusCode.NotFound, "etcdserver: requested lease not found"),
        StoreError.LeaseExists => Precondition("lease already exists"),
        StoreError.TimeToLiveTooLarge => new Status(StatusCode.OutOfRange, "etcdserver: too large lease TTL"),
        StoreError.QuotaExceeded or StoreError.PrefixFull => Exhausted("mvcc: database space exceeded"),
        StoreError.Corrupt => new Status(StatusCode.DataLoss, "etcdserver: corrupt cluster"),
        StoreError.EmptyUserName => Invalid("user name is empty"),
        StoreError.UserExists => Precondition("user name already exists"),
        StoreError.UserNotFound => Precondition("user name not found"),
        StoreError.EmptyRoleName => Invalid("role name is empty"),
        StoreError.RoleExists => Precondition("role name already exists"),
        StoreError.RoleNotFound => Precondition("role name not found"),
        StoreError.RoleNotGranted => Precondition("role is not granted to the user"),
        StoreError.PermissionNotGranted => Precondition("permission is not granted to the role"),
        StoreError.RootUserMissing => Precondition("root user does not exist"),
        StoreError.RootRoleMissing => Precondition("root user does not have root role"),
        StoreError.InvalidAuthChange => Invalid("invalid auth management"),

        StoreError.ValueLost => new Status(StatusCode.DataLoss, $"etcdserver: {failed.Message}"),
        StoreError.ReadOnlyReplica => Precondition(failed.Message),
        StoreError.ReplicaUnavailable => new Status(StatusCode.Unavailable, $"etcdserver: {failed.Message}"),
        StoreError.NoRoomToSort => Exhausted(failed.Message),

        StoreError.ResultForgotten => Unread(string.Empty, "no running learner has kept it"),

        // etcd has no such limits, so there is no text that its clients would recognise.
        _ => Invalid(failed.Message),
    };

    /// <summary>For a write that is done. A timeout would say that this is unknown, and callers might send it again.</summary>
    public static Status Unread(string when, string reason) =>
        Exhausted($"the request was executed{when}, but its response could not be read ({reason})");

    private static Status Invalid(string text) => new(StatusCode.InvalidArgument, $"etcdserver: {text}");

    private static Status Precondition(string text) => new(StatusCode.FailedPrecondition, $"etcdserver: {text}");

    private static Status Exhausted(string text) => new(StatusCode.ResourceExhausted, $"etcdserver: {text}");
}

/// <summary>
/// Errors of the Lock and Election services. etcd implements them with an embedded client, so callers get the original error text, but
/// always with the code UNKNOWN.
/// </summary>
internal static class EtcdErrors
{
    /// <summary>Runs a call of such a service and converts its errors.</summary>
    public static async Task<T> MapToUnknownAsync<T>(Func<Task<T>> call)
    {
        try
        {
            return await call();
        }
        catch (RpcException failure) when (failure.StatusCode is not (StatusCode.Unknown or StatusCode.OK))
        {
            throw Unknown(failure.Status.Detail);
        }
        catch (OperationCanceledException)
        {
            throw new RpcException(new Status(StatusCode.Cancelled, "context canceled"));
        }
    }

    public static RpcException Unknown(string text) => new(new Status(StatusCode.Unknown, text));
}
