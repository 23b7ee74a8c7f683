using Grpc.AspNetCore.Server;
using Grpc.Core;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Metering;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Guarding;

/// <summary>Authorizes every call on a client port by its method's entry in <see cref="CallRules"/>, before the request is read.</summary>
internal sealed class CallGuard(
    StoreGateway store, NodeGate node, KnownAccess authState, CallAudit audit, SlowCallLog slowCalls, NodeOptions options)
{
    /// <summary>
    /// A request header that marks a call let through without authentication, because this node believes that auth is disabled. If the call
    /// is forwarded to a node that holds the store, that node checks again.
    /// </summary>
    public const string UncheckedHeader = "paxos-unchecked";

    private const string MemberList = "/etcdserverpb.Cluster/MemberList";
    private const string Reinitialize = "/paxos.v1.Replica/Reinitialize";
    private const string Resynchronize = "/paxos.v1.Replica/Resynchronize";
    private const string Upload = "/paxos.v1.Rescue/Upload";

    /// <summary>Short, because tools wait only a second or two for a node's status.</summary>
    private static readonly TimeSpan QuickCheckTimeout = TimeSpan.FromMilliseconds(300);

    private bool IsClosed => store.FindModeRefusal(isAccessCheck: false) is not null;

    /// <summary>Middleware for gRPC. The peer port has rules of its own.</summary>
    public Task InvokeAsync(HttpContext http, RequestDelegate next)
    {
        if (http.GetEndpoint()?.Metadata.GetMetadata<GrpcMethodMetadata>()?.Method is not { } method
            || http.Features.Get<NodeListener>()?.Serves(PortServices.Grpc) == false)
        {
            return next(http);
        }

        if (GrpcHeaders.CheckTimeout(http) is { } refusal)
        {
            GrpcHeaders.WriteFailure(http.Response, new RpcException(refusal));
            return Task.CompletedTask;
        }

        return IsExempt(http, method) ? next(http) : GuardAsync(http, method, next);
    }

    /// <summary>Whether the caller has a right according to one learner's possibly stale state, or auth is disabled.</summary>
    /// <exception cref="RpcException">No learner responds.</exception>
    public async Task<bool> HasRightAsync(HttpContext http, Right right) =>
        await AuthorizeAtOneLearnerAsync(Credentials.Of(http), new AuthorizeOperation(right), http.RequestAborted) is not FailedResult;

    /// <exception cref="RpcException">The call is refused.</exception>
    public async Task CheckAsync(HttpContext http, IMethod method)
    {
        if (!CallRules.ByMethod.TryGetValue(method.FullName, out var rule))
        {
            throw new RpcException(new Status(
                StatusCode.PermissionDenied, $"{method.FullName} has no access rule, so it is denied. Report this as a bug."));
        }

        if (IsExempt(http, method))
        {
            return;
        }

        var credentials = Credentials.Of(http);
        if (rule is CallRule.ByStore or CallRule.Root && (IsClosed || store.MayBeStranger(credentials)))
        {
            await store.AdmitAsync(credentials, isAccessCheck: false, FindDeadline(http), http.RequestAborted);
        }

        if (rule == CallRule.ByStore)
        {
            return;
        }

        var check = new AuthorizeOperation(rule == CallRule.UserWithoutQuorum ? Right.AnyUser : Right.Root);
        var result = rule == CallRule.Root
            ? await store.AuthorizeAsync(credentials, check, RequestKind.LinearizableRead, FindDeadline(http), http.RequestAborted)
            : await AuthorizeAtOneLearnerAsync(credentials, check, http.RequestAborted);
        if (CallerStatus.Find(result) is { } refusal)
        {
            throw method.FullName == MemberList && result is FailedResult { Error: StoreError.NoCaller }
                ? RefuseMemberListWithHint(credentials, refusal)
                : new RpcException(refusal);
        }

        if (result is not AccessResult { State.IsEnabled: true })
        {
            http.Request.Headers[UncheckedHeader] = "true";
        }
        else if (check.Right == Right.Root)
        {
            audit.Record(credentials, "allowed as root");
        }
    }

    // Once the rights are known, ByStore methods need no check here: the learner authorizes each of their operations. Until then, the
    // service decides about Reinitialize and Resynchronize. A store that waits for its upload has no users, and takes only that one file.
    private bool IsExempt(HttpContext http, IMethod method) => (options.ListsMembersToAnybody && method.FullName == MemberList)
        || (method.FullName is Reinitialize or Resynchronize && IsClosed && !MayBeStranger(http))
        || (method.FullName == Upload && !authState.IsEnabled && (IsClosed || !node.IsOpen))
        || (CallRules.ByMethod.TryGetValue(method.FullName, out var rule)
            && (rule is CallRule.Anybody or CallRule.ByService || (rule == CallRule.ByStore && !IsClosed && !MayBeStranger(http))));

    // The first two checks spare most calls the parsing of their credentials.
    private bool MayBeStranger(HttpContext http) =>
        store.Strangers != StrangerRule.Admitted && !authState.IsEnabled && store.MayBeStranger(Credentials.Of(http));

    // The status keeps etcd's text, by which clients know that they must log in.
    private RpcException RefuseMemberListWithHint(Credentials credentials, Status refusal)
    {
        var setting = SecuritySettings.AnonymousMemberList;
        var advice = $"the member list needs a login; to allow anonymous listing, set {setting.Name} ({setting.EnvironmentName}=true)";
        audit.RecordRefusal(credentials, new Status(refusal.StatusCode, advice), user: "a client without a login");
        return new RpcException(refusal, new Metadata { { GrpcHeaders.ServiceTrailer, advice } });
    }

    // gRPC parses grpc-timeout only later, in the handler. 20% is held back, so that the caller receives the reason for a failure.
    private static TimeSpan FindDeadline(HttpContext http) =>
        GrpcHeaders.FindTimeout(http) is { } timeout
            ? TimeSpan.FromSeconds(Math.Clamp(0.8 * timeout.TotalSeconds, 0.001, RequestTimeouts.Maximum.TotalSeconds))
            : RequestTimeouts.Maximum;

    // Needs no quorum. If no learner responds, the call is allowed (null) when nothing points to users, so that a broken node can
    // still report its status, or when any user may call and the credentials can be verified locally.
    private async Task<OperationResult?> AuthorizeAtOneLearnerAsync(
        Credentials credentials, AuthorizeOperation check, CancellationToken cancellationToken)
    {
        if (!node.IsOpen && !authState.IsEnabled)
        {
            return DecideAlone();
        }

        try
        {
            var deadline = authState.IsEnabled && check.Right == Right.Root ? RequestTimeouts.Maximum : QuickCheckTimeout;
            return await store.AuthorizeAsync(credentials, check, RequestKind.SerializableRead, deadline, cancellationToken);
        }
        catch (RpcException) when (!authState.IsEnabled || check.Right == Right.AnyUser)
        {
            return DecideAlone();
        }

        FailedResult? DecideAlone() => store.FindModeRefusal(isAccessCheck: true) switch
        {
            { } refusal => throw refusal,
            _ when store.Strangers == StrangerRule.Refused && store.FindStrangerRefusal(credentials) is { } refusal => throw refusal,
            _ => authState.IsEnabled && credentials.Identify(authState) is null ? credentials.Refusal : null,
        };
    }

    private async Task GuardAsync(HttpContext http, IMethod method, RequestDelegate next)
    {
        using var traced = slowCalls.Begin(http, method);
        try
        {
            await CheckAsync(http, method);
        }
        catch (RpcException refusal)
        {
            GrpcHeaders.WriteFailure(http.Response, refusal);
            return;
        }

        await next(http);
    }
}
