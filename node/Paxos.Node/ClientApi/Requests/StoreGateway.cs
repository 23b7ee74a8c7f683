using Grpc.Core;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.FlowControl.Scheduling;
using Paxos.Node.Network;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Metering;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>
/// The way from every client API to the store: leads a request through the <see cref="RequestStages"/>. Every <c>deadline</c> here is a
/// duration from now, not a point in time. Thread-safe.
/// </summary>
internal class StoreGateway(RequestStages stages, INodeStatusSource status, TimeProvider timeProvider, ApiConventions conventions)
{
    public const string StrangerAdvice = "The cluster is closed and has no users, so it serves only callers with a client certificate. "
        + "Start the client nodes with initial-root-password-file, or with insecure. A replica has the users of its source.";

    /// <inheritdoc cref="CallerStage.KnowsUsers"/>
    public bool KnowsUsers => stages.Caller.KnowsUsers;

    public StrangerRule Strangers => stages.Mode.Strangers;

    public CallRecorder Recorder => stages.Recorder;

    public RequestTimeouts Timeouts => stages.Queue.Timeouts;

    protected INodeStatusSource StatusSource => status;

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
            stages.Recorder.Record(credentials, operation, kind, summary, result, outcome, timeProvider.GetElapsedTime(start));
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
        var deadline = conventions.DefaultDeadline + Timeouts.AllowanceFor(kind);
        return Cast<TResult>(await TryRunAsync(credentials, operation, kind, deadline, cancellationToken));
    }

    /// <summary>Runs an operation without recording it. A refusal by the store is returned as a <see cref="FailedResult"/>.</summary>
    /// <exception cref="RpcException">The client role could not finish the request.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled; the operation may still happen.</exception>
    public async Task<OperationResult> TryRunAsync(
        Credentials credentials, Operation operation, RequestKind kind, TimeSpan deadline, CancellationToken cancellationToken)
    {
        var start = timeProvider.GetTimestamp();
        var left = deadline;
        if (!stages.Node.IsOpen || stages.Mode.Closure is not null || MayBeStranger(credentials))
        {
            await AdmitAsync(credentials, RequestRules.IsAccessCheck(operation, kind), left, cancellationToken);
            left = TimeLeft(deadline, start);
        }

        if (CheckOperation(operation) is { } violation)
        {
            return violation;
        }

        if (stages.Mode.IsAskingPartner && ReplicaRules.NeedsPrimary(operation, kind == RequestKind.LinearizableRead))
        {
            await AwaitPartnerAsync(left, cancellationToken);
            left = TimeLeft(deadline, start);
        }

        for (var tried = Remedies.None; ; left = TimeLeft(deadline, start))
        {
            var result = stages.Caller.TryAttach(credentials, operation) is { } withCaller
                ? Receive(credentials, withCaller, await SendAsync(credentials, withCaller, kind, tried, left, cancellationToken))
                : credentials.Refusal;
            if (RequestRules.NeedsLog(operation, kind, result))
            {
                kind = RequestKind.Write;
                continue;
            }

            var remedy = RequestRules.FindRemedy(result, tried);
            if (remedy == Remedies.None)
            {
                stages.Caller.Audit(credentials, operation, result);
                return result;
            }

            tried |= remedy;
            if (await ApplyAsync(remedy, credentials, operation, kind, TimeLeft(deadline, start), cancellationToken) is { } failure)
            {
                stages.Caller.Audit(credentials, operation, failure);
                return failure;
            }
        }
    }

    /// <summary>Passes the node's start and the cluster's mode.</summary>
    /// <param name="isAccessCheck">See <see cref="RequestRules.IsAccessCheck"/>.</param>
    /// <exception cref="RpcException">The mode refuses the caller.</exception>
    public async Task AdmitAsync(Credentials credentials, bool isAccessCheck, TimeSpan deadline, CancellationToken cancellationToken)
    {
        var start = timeProvider.GetTimestamp();
        using var waiting = credentials.Trace?.Measure(CallWait.Admission);
        if (conventions.WaitsForStart && !stages.Node.IsOpen && !(isAccessCheck && stages.Caller.LocalUsers is not null))
        {
            await stages.Node.WaitForStartAsync(deadline, cancellationToken);
        }

        if (credentials == Credentials.Node || (FindModeRefusal(isAccessCheck) is null && !MayBeStranger(credentials)))
        {
            return;
        }

        // Authentication may have been enabled meanwhile, and then the store decides.
        if (stages.Node.IsOpen)
        {
            await ReadSecretsAsync(string.Empty, RequestKind.SerializableRead, TimeLeft(deadline, start), cancellationToken);
            await stages.Mode.WaitAsync(KnowsUsers ? TimeSpan.Zero : TimeLeft(deadline, start), cancellationToken);
        }

        if ((FindModeRefusal(isAccessCheck) ?? FindStrangerRefusal(credentials)) is { } refusal)
        {
            throw refusal;
        }
    }

    /// <summary>Whether a closed cluster may have to refuse the caller, unless it turns out to have users.</summary>
    public bool MayBeStranger(Credentials credentials) =>
        stages.Mode.Strangers != StrangerRule.Admitted && !KnowsUsers && !credentials.HasCertificate && credentials != Credentials.Node;

    /// <summary>The error for a caller whom neither users nor a certificate admit to a closed cluster; null for any other.</summary>
    public RpcException? FindStrangerRefusal(Credentials credentials) => (MayBeStranger(credentials), stages.Node.IsOpen) switch
    {
        (false, _) => null,
        (true, true) when stages.Mode.Strangers == StrangerRule.Refused => new(new Status(StatusCode.PermissionDenied, StrangerAdvice)),
        _ => conventions.ToException(
            new ClientResponse(0, ClientResponseKind.Unavailable, default, "this node cannot check its callers yet"), status.Last.Cluster),
    };

    /// <summary>After all nodes were down, waits until this one has asked whether its standby was promoted.</summary>
    /// <exception cref="RpcException">That has not happened in time.</exception>
    public async Task AwaitPartnerAsync(TimeSpan deadline, CancellationToken cancellationToken)
    {
        if (!await stages.Mode.WaitForPartnerAsync(deadline, cancellationToken))
        {
            const string Reason = "this node does not know yet whether its cluster is the primary";
            throw conventions.ToException(new ClientResponse(0, ClientResponseKind.Unavailable, default, Reason), status.Last.Cluster);
        }
    }

    /// <summary>The error for every caller while the cluster's rights are unknown; null if they are known.</summary>
    public RpcException? FindModeRefusal(bool isAccessCheck) => stages.Mode.Closure switch
    {
        null => null,
        var closure when closure.Admits(KnowsUsers, isAccessCheck) => null,
        { IsPending: true } closure =>
            conventions.ToException(new ClientResponse(0, ClientResponseKind.Unavailable, default, closure.Reason), status.Last.Cluster),
        var closure => conventions.ToException(new FailedResult(StoreError.ReplicaUnavailable, closure.Reason)),
    };

    /// <summary>Checks whether a caller has a permission. Any result but a <see cref="FailedResult"/> means yes.</summary>
    /// <exception cref="RpcException">The client role could not finish the request.</exception>
    public async Task<OperationResult> AuthorizeAsync(
        Credentials credentials, AuthorizeOperation check, RequestKind kind, TimeSpan deadline, CancellationToken cancellationToken)
    {
        using var clusterWait = credentials.Trace?.Measure(CallWait.Cluster);

        // If auth is disabled, everybody has every permission.
        var isClosed = stages.Mode.Closure is not null || MayBeStranger(credentials);
        var state = KnowsUsers ? null : await ReadSecretsAsync(string.Empty, kind, deadline, cancellationToken);
        return state is { State.IsEnabled: false } && !isClosed
            ? state
            : await TryRunAsync(credentials, check, kind, deadline, cancellationToken);
    }

    /// <summary>Reads the auth state, including the token signing key, and the user with this name.</summary>
    /// <exception cref="RpcException">The client role could not finish the request.</exception>
    public async Task<AccessResult> ReadSecretsAsync(string name, RequestKind kind, TimeSpan deadline, CancellationToken cancellationToken)
    {
        // A CalledOperation is an operation together with its caller's identity, here the node itself.
        var secrets = new CalledOperation(Caller.Node, new SecretsOperation(name));
        if (!stages.Node.IsOpen)
        {
            var start = timeProvider.GetTimestamp();
            await AdmitAsync(Credentials.Node, RequestRules.IsAccessCheck(secrets, kind), deadline, cancellationToken);
            deadline = TimeLeft(deadline, start);
        }

        var response = await SendAsync(Credentials.Node, secrets, kind, Remedies.None, deadline, cancellationToken);
        return Cast<AccessResult>(Receive(Credentials.Node, secrets, response));
    }

    /// <exception cref="RpcException">The result is a failure.</exception>
    public TResult Cast<TResult>(OperationResult result)
        where TResult : OperationResult => result is FailedResult failed ? throw conventions.ToException(failed) : (TResult)result;

    /// <summary>How long the store may take for a call.</summary>
    /// <exception cref="RpcException">The caller's time is up.</exception>
    public TimeSpan DeadlineOf(ServerCallContext context, RequestKind kind = RequestKind.LinearizableRead)
    {
        if (context.Deadline == DateTime.MaxValue)
        {
            return conventions.DefaultDeadline + Timeouts.AllowanceFor(kind);
        }

        var callerTime = context.Deadline - timeProvider.GetUtcNow().UtcDateTime;
        return callerTime > TimeSpan.Zero ? Timeouts.ForCaller(callerTime, kind) : throw new RpcException(GrpcHeaders.Expired);
    }

    /// <summary>How long a call can wait, and still tell its caller why it has failed.</summary>
    public TimeSpan TimeLeftOf(ServerCallContext context, TimeSpan limit)
    {
        var left = RequestTimeouts.WithoutMargin(context.Deadline - timeProvider.GetUtcNow().UtcDateTime);
        return left < limit ? left : limit;
    }

    /// <summary>The rule that an operation breaks in this API, or null.</summary>
    protected virtual FailedResult? CheckOperation(Operation operation) => OperationRules.Check(operation, OperationLimits.Basic);

    /// <summary>Called with each result of the store.</summary>
    protected virtual void OnResult(OperationResult result)
    {
    }

    /// <summary>Refuses a call before anything is done for it.</summary>
    /// <exception cref="RpcException">The call is refused.</exception>
    protected virtual void CheckCaller(ServerCallContext context)
    {
    }

    private Task<ClientResponse> SendAsync(
        Credentials credentials,
        Operation withCaller,
        RequestKind kind,
        Remedies tried,
        TimeSpan deadline,
        CancellationToken cancellationToken)
    {
        if (stages.Caller.LocalUsers is { } users && RequestRules.IsAccessCheck(withCaller, kind))
        {
            return Task.FromResult(new ClientResponse(0, ClientResponseKind.Done, OperationResultCodec.Encode(users.Read(withCaller)), ""));
        }

        var plain = OperationCodec.Encode(withCaller);
        var encoded = tried.HasFlag(Remedies.CatchUp) ? OperationCodec.MarkAsCaughtUp(plain) : plain;
        var requester = Requester.Of(credentials.Connection, withCaller, credentials.Trace);
        return stages.Credit.SendAsync(withCaller, encoded, kind, deadline, requester, cancellationToken);
    }

    private OperationResult Receive(Credentials credentials, Operation withCaller, ClientResponse response)
    {
        var result = response.Kind == ClientResponseKind.Done
            ? response.ReadResult()
            : throw ((stages.Node.IsOpen ? null : FindModeRefusal(isAccessCheck: true))
                ?? conventions.ToException(response, status.Last.Cluster));
        if (result is FailedResult { Error: StoreError.ReadOnlyReplica })
        {
            credentials.Connection?.AskToReconnect();
        }

        stages.Caller.OnResult(credentials, withCaller, result);
        OnResult(result);
        return stages.Credit.OnResult(response, result);
    }

    /// <returns>Null, or why the request cannot be sent again.</returns>
    private async Task<FailedResult?> ApplyAsync(
        Remedies remedy,
        Credentials credentials,
        Operation operation,
        RequestKind kind,
        TimeSpan deadline,
        CancellationToken cancellationToken)
    {
        if (remedy == Remedies.CatchUp)
        {
            return await stages.Replica.WaitToReadAsync(deadline, cancellationToken);
        }

        using var clusterWait = credentials.Trace?.Measure(CallWait.Cluster);
        if (credentials.Admitted is { } admitted)
        {
            return await FollowUserAsync(admitted, deadline, cancellationToken);
        }

        var readKind = RequestRules.KindOfRefresh(operation, kind, isOwnWork: credentials == Credentials.Node);
        await ReadSecretsAsync(string.Empty, readKind, deadline, cancellationToken);
        return null;
    }

    // A running call goes on after its user has got a new password.
    private async Task<FailedResult?> FollowUserAsync(Caller admitted, TimeSpan deadline, CancellationToken cancellationToken)
    {
        var asker = Caller.Node with { Stamp = stages.Caller.Access.Continue(admitted).Stamp };
        var secrets = new CalledOperation(asker, new SecretsOperation(admitted.Name));
        var response = await SendAsync(Credentials.Node, secrets, RequestKind.LinearizableRead, Remedies.None, deadline, cancellationToken);
        if (Cast<AccessResult>(Receive(Credentials.Node, secrets, response)).Users is not [var user])
        {
            return AccessFailures.Denied;
        }

        stages.Caller.Access.Observe(admitted, user.Stamp);
        return null;
    }

    private TimeSpan TimeLeft(TimeSpan deadline, long start) => RequestTimeouts.Left(deadline, timeProvider.GetElapsedTime(start));
}
