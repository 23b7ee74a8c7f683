using Grpc.Core;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.FlowControl.Scheduling;
using Paxos.Node.Network;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Health;
using Paxos.Node.Telemetry.Metering;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>The default deadline and the error mapping of one client API. All APIs share the same store.</summary>
/// <param name="DefaultDeadline">How long a call without a deadline may take.</param>
/// <param name="ResponseStatus">The status of a request that the client role could not finish.</param>
/// <param name="FailureStatus">The status of an operation that the store refuses.</param>
internal sealed record ApiConventions(
    TimeSpan DefaultDeadline, Func<ClientResponse, Status> ResponseStatus, Func<FailedResult, Status> FailureStatus)
{
    /// <summary>Whether calls wait while the node starts, instead of being refused. For clients that would not try another node.</summary>
    public bool WaitsForStart { get; init; }
}

/// <summary>
/// The common path from every client API to the store: validates an operation, attaches its caller and deadline, passes it to the client
/// role (which sends it to the leader or a learner), and maps the result or failure to the API's statuses. Thread-safe.
/// </summary>
/// <remarks>
/// Three steps are conditional. A write that enlarges the store first reserves space under the store's size limit, and may wait for it. An
/// operation refused as unauthenticated is retried once, after this node has refreshed its cached auth state (<c>access</c>). A
/// linearizable read at a replica is repeated once the replica has caught up with its source.
/// Every <c>deadline</c> here is a duration from now, not a point in time.
/// </remarks>
internal class StoreGateway(
    ClientRequests requests,
    ResponseLog responses,
    KnownAccess access,
    CallAudit audit,
    TimeProvider timeProvider,
    ApiConventions conventions)
{
    /// <summary>
    /// The longest deadline, as in etcd: five seconds, and two elections. It leaves a caller with more time the chance to try another node.
    /// <see cref="ClientRequests.Allowance"/>, the extra time on a slow cluster, is added for applications' calls.
    /// </summary>
    public static readonly TimeSpan DeadlineMaximum = TimeSpan.FromSeconds(7);

    /// <summary>
    /// How long before the caller's deadline the node gives up and responds; at most a fifth of the caller's timeout is used for this. The
    /// caller's timer started before the request arrived, so without a margin it would see only "deadline exceeded" and not the reason.
    /// </summary>
    public static readonly TimeSpan ResponseMargin = TimeSpan.FromSeconds(1);

    // The id of a request that has not reached the client role.
    private const ulong NotSent = 0;

    /// <summary>Whether authentication is enabled, as far as this node has seen.</summary>
    public bool KnowsUsers => access.IsEnabled;

    public TrafficMeter Traffic => requests.Traffic;

    /// <summary>Runs an operation for a call, and records the response for <c>paxosctl</c>.</summary>
    /// <exception cref="RpcException">The operation was not done; the status says why and whether it may have happened.</exception>
    public async Task<TResult> RunAsync<TResult>(Operation operation, RequestKind kind, RequestSummary summary, ServerCallContext context)
        where TResult : OperationResult
    {
        CheckCaller(context);
        var credentials = Credentials.Of(HttpCallContext.RequestOf(context));
        var start = timeProvider.GetTimestamp();
        var result = (TResult?)null;
        var outcome = "ok";
        try
        {
            var deadline = DeadlineOf(context, kind);
            return result = Cast<TResult>(await TryRunAsync(credentials, operation, kind, deadline, context.CancellationToken));
        }
        catch (RpcException failure)
        {
            outcome = $"{failure.StatusCode}: {failure.Status.Detail}";
            throw;
        }
        catch (OperationCanceledException)
        {
            outcome = "the caller cancelled";
            throw new RpcException(new Status(StatusCode.Cancelled, "The caller cancelled. The request may or may not have been applied."));
        }
        finally
        {
            var now = timeProvider.GetUtcNow();
            var duration = timeProvider.GetElapsedTime(start);
            var source = RequestSource.Of(credentials, operation);
            var requestBytes = RequestSource.BytesOf(operation);
            var responseBytes = RequestSource.BytesOf(result);
            responses.Add(new LoggedResponse(summary, outcome, result is null ? 0 : RevisionOf(result), now, duration));
            Traffic.Periods.Add(now, kind == RequestKind.Write, isDone: result is not null, duration);
            Traffic.Add(now, source, summary.Verb, requestBytes + responseBytes, duration);
            credentials.Trace?.AddOperation(source.Prefix, requestBytes, responseBytes);
        }
    }

    /// <summary>Runs an operation that is one step of a call, or of the node's own work. It is not recorded.</summary>
    /// <exception cref="RpcException">As above.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled; the operation may still happen.</exception>
    public async Task<TResult> RunAsync<TResult>(
        Credentials credentials, Operation operation, RequestKind kind, CancellationToken cancellationToken)
        where TResult : OperationResult
    {
        credentials.Trace?.AddOperation(RequestSource.Of(credentials, operation).Prefix, RequestSource.BytesOf(operation), 0);
        var deadline = conventions.DefaultDeadline + AllowanceFor(kind);
        return Cast<TResult>(await TryRunAsync(credentials, operation, kind, deadline, cancellationToken));
    }

    /// <summary>Runs an operation without recording it. A refusal by the store is returned as a <see cref="FailedResult"/>.</summary>
    /// <exception cref="RpcException">The client role could not finish the request.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled; the operation may still happen.</exception>
    public Task<OperationResult> TryRunAsync(
        Credentials credentials, Operation operation, RequestKind kind, TimeSpan deadline, CancellationToken cancellationToken) =>
        TryRunAsync(credentials, operation, new Route(kind), deadline, cancellationToken);

    private async Task<OperationResult> TryRunAsync(
        Credentials credentials, Operation operation, Route route, TimeSpan deadline, CancellationToken cancellationToken)
    {
        if (conventions.WaitsForStart && !requests.IsOpen)
        {
            using var waiting = credentials.Trace?.Measure(CallWait.Admission);
            deadline = await requests.WaitForStartAsync(deadline, cancellationToken);
        }

        if (CheckOperation(operation, route.Kind) is { } violation)
        {
            return violation;
        }

        var start = timeProvider.GetTimestamp();
        if (route.Kind == RequestKind.Write && requests.Replica.HoldsWrites && credentials != Credentials.Node)
        {
            return await requests.Replica.WaitToWriteAsync(deadline, cancellationToken)
                ?? await TryRunAsync(credentials, operation, route, TimeLeft(deadline, start), cancellationToken);
        }

        var result = TryAddCaller(credentials, operation) is { } withCaller
            ? DecodeAndAdmit(credentials, withCaller, await SendAsync(credentials, withCaller, route, deadline, cancellationToken))
            : credentials.Refusal;
        if (IsUnauthenticated(result))
        {
            result = await RefreshAuthAndRetryAsync(credentials, operation, route, TimeLeft(deadline, start), cancellationToken);
        }

        if (result is FailedResult { Error: StoreError.NeedsSourceRevision })
        {
            var caughtUp = route with { IsCaughtUp = true };
            return await requests.Replica.WaitToReadAsync(TimeLeft(deadline, start), cancellationToken)
                ?? await TryRunAsync(credentials, operation, caughtUp, TimeLeft(deadline, start), cancellationToken);
        }

        if (CallerStatus.Find(result) is { } refusal)
        {
            audit.RecordRefusal(credentials, refusal, operation);
        }
        else if (result is FailedResult { Error: StoreError.PrefixFull } full)
        {
            // A prefix quota refusal goes to the audit log, because the ordinary log must not contain keys.
            audit.RecordRefusal(credentials, new Status(StatusCode.ResourceExhausted, StoreErrorText.Of(full)), operation);
        }

        return result;
    }

    /// <summary>Checks whether a caller has a permission. Any result but a <see cref="FailedResult"/> means yes.</summary>
    /// <exception cref="RpcException">The client role could not finish the request.</exception>
    public async Task<OperationResult> AuthorizeAsync(
        Credentials credentials, AuthorizeOperation check, RequestKind kind, TimeSpan deadline, CancellationToken cancellationToken)
    {
        using var clusterWait = credentials.Trace?.Measure(CallWait.Cluster);

        // If auth is disabled, the check is not sent, because a learner that predates auth would reject it.
        var state = KnowsUsers ? null : await ReadSecretsAsync(string.Empty, kind, deadline, cancellationToken);
        return state is { State.IsEnabled: false } ? state : await TryRunAsync(credentials, check, kind, deadline, cancellationToken);
    }

    /// <summary>Reads the auth state, including the token signing key, and the user with this name.</summary>
    /// <exception cref="RpcException">The client role could not finish the request.</exception>
    public async Task<AccessResult> ReadSecretsAsync(string name, RequestKind kind, TimeSpan deadline, CancellationToken cancellationToken)
    {
        if (conventions.WaitsForStart && !requests.IsOpen)
        {
            deadline = await requests.WaitForStartAsync(deadline, cancellationToken);
        }

        // A CalledOperation is an operation together with its caller's identity, here the node itself.
        var secrets = new CalledOperation(Caller.Node, new SecretsOperation(name));
        if (ToResult(await SendAsync(Credentials.Node, secrets, new(kind), deadline, cancellationToken)) is AccessResult result)
        {
            return result;
        }

        // The learner predates auth, so no user exists: users can be added only once all nodes support them (rule U3 in protocol.md).
        var statistics = Cast<StatisticsResult>(
            ToResult(await SendAsync(Credentials.Node, new StatisticsOperation(), new(kind), deadline, cancellationToken)));
        return new AccessResult(statistics.Revision, AccessState.Initial, ClusterTime: 0);
    }

    /// <summary>Counts the bytes of a streamed response, which were not in the request's result.</summary>
    public void CountStreamedBytes(ServerCallContext context, Operation operation, long bytes)
    {
        var credentials = Credentials.Of(context);
        credentials.User = audit.NameOf(credentials);
        Traffic.AddBytes(RequestSource.Of(credentials, operation), bytes);
        credentials.Trace?.AddOperation(prefix: default, requestBytes: 0, bytes);
    }

    /// <exception cref="RpcException">The result is a failure.</exception>
    public TResult Cast<TResult>(OperationResult result)
        where TResult : OperationResult => result is FailedResult failed ? throw ToException(failed) : (TResult)result;

    /// <summary>How long the store may take for a call.</summary>
    /// <exception cref="RpcException">The caller's time is up.</exception>
    public TimeSpan DeadlineOf(ServerCallContext context, RequestKind kind = RequestKind.LinearizableRead)
    {
        if (context.Deadline == DateTime.MaxValue)
        {
            return conventions.DefaultDeadline + AllowanceFor(kind);
        }

        var callerTime = context.Deadline - timeProvider.GetUtcNow().UtcDateTime;
        if (callerTime <= TimeSpan.Zero)
        {
            throw new RpcException(GrpcHeaders.Expired);
        }

        // Normally the store's deadline is before the caller's, so that the reason for a failure arrives in time. A very short deadline is
        // not shortened while the cluster is writable, because the request will probably succeed.
        var storeTime = callerTime < ResponseMargin && requests.Health?.State < ClusterHealthState.ReadsOnly ? callerTime + ResponseMargin
            : callerTime - (callerTime / 5 < ResponseMargin ? callerTime / 5 : ResponseMargin);
        var minimum = TimeSpan.FromMilliseconds(1);
        var maximum = DeadlineMaximum + AllowanceFor(kind);
        if (storeTime > maximum)
        {
            return maximum;
        }

        return storeTime < minimum ? minimum : storeTime;
    }

    /// <summary>The rule that an operation breaks in this API, or null.</summary>
    protected virtual FailedResult? CheckOperation(Operation operation, RequestKind kind) =>
        OperationRules.Check(operation, OperationLimits.Basic);

    /// <summary>Called with each result of the store.</summary>
    protected virtual void OnResult(OperationResult result)
    {
    }

    /// <summary>Refuses a call before anything is done for it.</summary>
    /// <exception cref="RpcException">The call is refused.</exception>
    protected virtual void CheckCaller(ServerCallContext context)
    {
    }

    private static bool IsUnauthenticated(OperationResult result) =>
        result is FailedResult { Error: StoreError.NoCaller or StoreError.InvalidToken };

    // This node's cached auth state may be stale. An operation refused as unauthenticated changed nothing, so it is safe to retry.
    private async Task<OperationResult> RefreshAuthAndRetryAsync(
        Credentials credentials, Operation operation, Route route, TimeSpan deadline, CancellationToken cancellationToken)
    {
        var start = timeProvider.GetTimestamp();
        var readKind = credentials == Credentials.Node
            || (route.Kind == RequestKind.SerializableRead && operation is StatisticsOperation or AuthorizeOperation)
                ? RequestKind.SerializableRead
                : RequestKind.LinearizableRead;
        using var clusterWait = credentials.Trace?.Measure(CallWait.Cluster);
        await ReadSecretsAsync(string.Empty, readKind, deadline, cancellationToken);
        return TryAddCaller(credentials, operation) is { } withCaller
            ? DecodeAndAdmit(
                credentials, withCaller, await SendAsync(credentials, withCaller, route, TimeLeft(deadline, start), cancellationToken))
            : credentials.Refusal;
    }

    // Not async, to save its overhead: the store capacity that a write needs (Growth, in bytes) is nearly always reserved immediately.
    private Task<ClientResponse> SendAsync(
        Credentials credentials, Operation withCaller, Route route, TimeSpan deadline, CancellationToken cancellationToken)
    {
        var encoded = OperationCodec.Encode(withCaller);
        var operation = route.IsCaughtUp ? OperationCodec.MarkAsCaughtUp(encoded) : encoded;
        var requester = Requester.Of(credentials.Connection, withCaller, credentials.Trace);
        var capacity = requester.Growth > 0 ? requests.Writes.TakeAsync(requester.Growth, withCaller, deadline, cancellationToken) : null;
        return capacity is null or { IsCompletedSuccessfully: true, Result: null }
            ? requests.SendAsync(operation, route.Kind, deadline, requester, cancellationToken)
            : SendWhenReservedAsync(capacity, operation, route.Kind, requester, deadline, cancellationToken);
    }

    private async Task<ClientResponse> SendWhenReservedAsync(
        Task<WriteVerdict?> capacity,
        ReadOnlyMemory<byte> operation,
        RequestKind kind,
        Requester requester,
        TimeSpan deadline,
        CancellationToken cancellationToken)
    {
        var start = timeProvider.GetTimestamp();
        try
        {
            using var waiting = requester.Trace?.Measure(CallWait.Admission);
            if (await capacity is { } rejection)
            {
                var refusal = new FailedResult(StoreError.QuotaExceeded, rejection.Sentence);
                return new(NotSent, ClientResponseKind.Done, OperationResultCodec.Encode(refusal), string.Empty);
            }
        }
        catch (TimeoutException)
        {
            var responseKind = requests.Health?.State >= ClusterHealthState.ReadsOnly
                ? ClientResponseKind.Unavailable
                : ClientResponseKind.Overloaded;
            return new(NotSent, responseKind, default, "writes in flight have reserved the store's free capacity");
        }

        return await requests.SendAsync(operation, kind, TimeLeft(deadline, start), requester, cancellationToken);
    }

    // Attaches the caller's identity. Null if auth is enabled and the caller is unknown, so anonymous writes never reach the Paxos log.
    private Operation? TryAddCaller(Credentials credentials, Operation operation)
    {
        var isEnabled = access.IsEnabled;
        var caller = credentials.Identify(access);
        credentials.User = caller?.Name ?? string.Empty;
        credentials.Trace?.User = credentials.User;
        return caller is null && isEnabled ? null : Caller.Wrap(caller, operation);
    }

    // Marks the credentials as authenticated (admitted) only on success, because some failures occur before the store checks them.
    private OperationResult DecodeAndAdmit(Credentials credentials, Operation withCaller, ClientResponse response)
    {
        var result = ToResult(response);
        if (result is not FailedResult)
        {
            credentials.Admit(Caller.Unwrap(withCaller).Caller, access.Uses);
        }

        return result;
    }

    private OperationResult ToResult(ClientResponse response)
    {
        var result = response.Kind == ClientResponseKind.Done ? OperationResultCodec.Decode(response.Result) : throw ToException(response);
        if (result is AccessResult auth)
        {
            access.Observe(auth.State);
        }

        OnResult(result);
        return result is FailedResult { Error: StoreError.QuotaExceeded or StoreError.PrefixFull } full && response.RequestId != NotSent
            ? requests.Writes.OnRefusal(full)
            : result;
    }

    private TimeSpan AllowanceFor(RequestKind kind) => kind == RequestKind.Write ? requests.WriteAllowance : requests.Allowance;

    private TimeSpan TimeLeft(TimeSpan deadline, long start) =>
        TimeSpan.FromMilliseconds(Math.Max(1, (deadline - timeProvider.GetElapsedTime(start)).TotalMilliseconds));

    private Status StatusOf(FailedResult failed) =>
        CallerStatus.Find(failed) ?? conventions.FailureStatus(failed with { Message = StoreErrorText.Of(failed) });

    private RpcException ToException(FailedResult failed) => failed.Error switch
    {
        StoreError.QuotaExceeded => ToException(StatusOf(failed), failed.Message),
        StoreError.Corrupt => ToException(StatusOf(failed), HealthEvaluator.CorruptSentence),
        StoreError.PrefixFull => new(StatusOf(failed), new Metadata { { GrpcHeaders.RefusalTrailer, StoreErrorText.Of(failed) } }),
        _ => new(StatusOf(failed)),
    };

    // On an unhealthy cluster, its health description replaces the reason for these three kinds. The others keep their own reason.
    private RpcException ToException(ClientResponse response) =>
        response.Kind is ClientResponseKind.Unavailable or ClientResponseKind.ResultUnknown or ClientResponseKind.NoSpace
            && requests.Health is { State: >= ClusterHealthState.ReadsOnly, Sentence: var sentence }
            ? ToException(conventions.ResponseStatus(response with { Reason = $"the cluster {sentence}" }), sentence)
            : ToException(conventions.ResponseStatus(response), response.Kind == ClientResponseKind.Overloaded ? Advice(response) : null);

    private static string Advice(ClientResponse overload) => $"{overload.Reason}; send fewer requests at once, or retry later";

    private static RpcException ToException(Status status, string? health) => health is not null
        ? new RpcException(status, new Metadata { { GrpcHeaders.ServiceTrailer, health } })
        : new RpcException(status);

    /// <summary>The store's revision in a result; 0 if it has none.</summary>
    public static long RevisionOf(OperationResult result) => result switch
    {
        WrittenResult written => written.Revision,
        DeletedResult deleted => deleted.Revision,
        CompareAndSetResult compared => compared.Revision,
        CompactedResult compacted => compacted.Revision,
        RangeResult range => range.Revision,
        TransactionResult transaction => transaction.Revision,
        LeaseResult lease => lease.Revision,
        RevokedResult revoked => revoked.Revision,
        TimeToLiveResult lease => lease.Revision,
        LeasesResult leases => leases.Revision,
        AlarmResult alarm => alarm.Revision,
        HashResult hash => hash.Revision,
        AccessResult auth => auth.Revision,
        StatisticsResult statistics => statistics.Revision,
        ViewResult view => view.Revision,
        _ => 0,
    };

    /// <param name="IsCaughtUp">Whether the replica has reached its source's revision since the read began.</param>
    private readonly record struct Route(RequestKind Kind, bool IsCaughtUp = false);
}
