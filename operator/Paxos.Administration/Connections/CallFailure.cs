using Grpc.Core;
using Paxos.Administration.Failures;

namespace Paxos.Administration.Connections;

/// <summary>A failed gRPC call, classified for retries and for the error message.</summary>
/// <param name="Reason">A clause with the endpoint and the cause, without a full stop.</param>
/// <param name="MayHaveHappened">Whether a change may have been made although no response came.</param>
/// <param name="TryAnotherEndpoint">Whether another client node may succeed.</param>
public sealed record CallFailure(string Reason, int ExitCode, bool MayHaveHappened, bool TryAnotherEndpoint)
{
    // The trailer in which a node that rejects a request describes the cluster's state.
    private const string ClusterHealthTrailer = "paxos-service";

    // The trailer with the detailed reason for a rejection whose status text is fixed by etcd's API.
    private const string RefusalTrailer = "paxos-refusal";

    // Advice to append to terse error messages of nodes and of etcd.
    private static readonly (string Words, string Advice)[] KnownAdvice =
    [
        ("database space exceeded",
            "Free some space first: delete keys or compact old revisions ('paxosctl compaction REVISION'). Then clear the alarm: "
            + "'paxosctl alarm disarm'."),
        ("request is too large", "Key and value are limited to just under 1.5 MiB together."),
        ("unknown service", "The endpoint is not a Paxos node: etcd supports only etcdctl's commands, such as get and put."),
        ("user name is empty", "The cluster has users: give --user NAME, or a user's certificate with --cert and --key."),
        ("etcdserver: permission denied", "'paxosctl user get NAME --detail' shows what a user may do."),
        ("root user does not exist", "Create the user root first: 'paxosctl user add root'."),
        ("Bad gRPC response", "Is it a client port (6001, 6002)?"),
    ];

    // etcd reports this timeout as Unavailable, although the request may have been executed (rpctypes/error.go, ErrGRPCTimeout…).
    private const string EtcdTimeout = "etcdserver: request timed out";

    // A node sends this message shortly before the caller's deadline.
    private const string NodeTimeoutPrefix = "Not answered in time";

    /// <summary>The cluster's health, worded to follow "The cluster "; null if it is unknown.</summary>
    public string? ClusterHealth { get; init; }

    /// <summary>What to do about the failure, in whole sentences; null if the reason is enough.</summary>
    public string? Advice { get; init; }

    /// <summary>Whether the endpoint has responded on a connection.</summary>
    public bool IsConnected { get; init; } = true;

    /// <summary>Whether something accepted the connection and then closed it, as after a refused certificate.</summary>
    public bool WasClosedByServer { get; init; }

    /// <summary>Whether the endpoint was connected and did not respond in time.</summary>
    public bool IsTimeout { get; init; }

    /// <summary>The endpoint never responded on a connection, so the request was not sent.</summary>
    public static CallFailure NotConnected(Endpoint endpoint, string? error) => new(
        $"{endpoint} cannot be reached: {error ?? "the connection timed out"}",
        PaxosctlExitCode.Unreachable,
        MayHaveHappened: false,
        TryAnotherEndpoint: true)
    {
        IsConnected = false,
    };

    /// <summary>A call that failed on a connection. client.proto and etcd's API define what each status means.</summary>
    public static CallFailure FromException(Endpoint endpoint, RpcException exception)
    {
        // Only a status created by the local gRPC client carries an exception, which means that the connection broke.
        var isBroken = exception.Status.DebugException is not null;

        // Strip the final period, because the caller adds one to the complete message.
        var detail = exception.Status.Detail.TrimEnd('.', ' ');
        var failure = exception.StatusCode switch
        {
            StatusCode.DeadlineExceeded when !isBroken && exception.Status.Detail.StartsWith(NodeTimeoutPrefix, StringComparison.Ordinal) =>
                NoResponse($"{endpoint}: {detail}", mayHaveHappened: true),
            StatusCode.DeadlineExceeded =>
                NoResponse($"{endpoint} did not respond in time", mayHaveHappened: true) with { IsTimeout = true },
            StatusCode.Aborted => NoResponse($"{endpoint} aborted the request: {detail}", mayHaveHappened: true),
            StatusCode.Unavailable when !isBroken && detail.StartsWith(EtcdTimeout, StringComparison.Ordinal) =>
                NoResponse($"{endpoint} timed out: {detail}", mayHaveHappened: true),
            StatusCode.Unavailable when !isBroken =>
                NoResponse($"{endpoint} cannot serve now: {detail}", mayHaveHappened: false),
            _ when isBroken => NoResponse($"{endpoint} broke the connection", mayHaveHappened: true),
            StatusCode.ResourceExhausted when detail.StartsWith("Received message exceeds", StringComparison.Ordinal)
                && endpoint.Settings.ResponseBytesMax is { } limit => new(
                $"{endpoint} sent a response larger than --max-recv-bytes {limit}",
                PaxosctlExitCode.Rejected, MayHaveHappened: true, TryAnotherEndpoint: false),
            StatusCode.Unknown or StatusCode.Internal => new(
                $"{endpoint} failed: {detail}", PaxosctlExitCode.Rejected, MayHaveHappened: true, TryAnotherEndpoint: false),
            _ => new(
                $"{endpoint} refused ({exception.StatusCode}): {detail}",
                PaxosctlExitCode.Rejected, MayHaveHappened: false, TryAnotherEndpoint: false),
        };

        // Prefer the cluster's own explanation to the generic advice: a size limit can reject writes without raising an alarm.
        var health = exception.Trailers.GetValue(ClusterHealthTrailer)?.TrimEnd('.', ' ');
        var knownAdvice = Array.Find(KnownAdvice, advice => detail.Contains(advice.Words, StringComparison.Ordinal)).Advice;
        return failure with
        {
            ClusterHealth = health,
            Advice = exception.Trailers.GetValue(RefusalTrailer) ?? (health is null ? knownAdvice : null),
        };
    }

    private static CallFailure NoResponse(string reason, bool mayHaveHappened) => new(
        reason, PaxosctlExitCode.Unreachable, mayHaveHappened, TryAnotherEndpoint: true);
}
