using Grpc.Core;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network.Tls;
using Paxos.Node.Telemetry.Logging;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.Observability.Pages;

/// <summary>
/// Authorizes a client node's pages by <see cref="RouteRules"/> while authentication is enabled. The web password and the operator's
/// certificate count as root. On the port that serves only pages, <see cref="PageGuard"/> decides, because nodes of other roles serve the
/// same pages and know no users.
/// </summary>
internal sealed class RouteGuard(
    WebPasswordCheck password,
    PageGuard pages,
    KnownAccess access,
    StoreGateway store,
    CallGuard calls,
    LoginCheck logins,
    CallAudit audit,
    TimeProvider time)
{
    private static readonly TimeSpan LookupTimeout = TimeSpan.FromSeconds(1);

    /// <summary>A check may itself log a line, which causes the next one. This bounds their rate.</summary>
    private static readonly TimeSpan CheckPause = TimeSpan.FromMilliseconds(100);

    /// <summary>Leaves out what only root may read.</summary>
    public static IEnumerable<LogLine> Filter(HttpContext http, IEnumerable<LogLine> lines)
    {
        var caller = http.Features.Get<Admission>();
        var isPublic = PageGuard.IsPublic(http);
        return caller?.HasRight ?? !isPublic
            ? lines
            : lines.Where(line => line.Category != AuditLog.Category || !(isPublic || caller!.Access.IsEnabled))
                .Select(LogRedaction.Redact);
    }

    /// <summary>To be called before each write to a stream.</summary>
    /// <exception cref="OperationCanceledException">The caller has lost its right, or has gone.</exception>
    public static async Task CheckAgainAsync(HttpContext http)
    {
        if (http.Features.Get<Admission>() is { } admission && !await admission.IsStillValidAsync())
        {
            throw new OperationCanceledException("The caller has lost the right to this stream.");
        }
    }

    public void Guard(EndpointBuilder endpoint)
    {
        var rule = RouteRules.Of(endpoint);
        var handler = endpoint.RequestDelegate!;
        if (rule is not (RouteRule.Probe or RouteRule.Anybody or RouteRule.ByStore))
        {
            endpoint.RequestDelegate = http => IsLeftToPageGuard(http) && rule != RouteRule.Audit
                ? handler(http)
                : RespondAsync(http, handler, rule == RouteRule.User ? Right.AnyUser : Right.Root);
        }
    }

    private bool IsLeftToPageGuard(HttpContext http) => PageGuard.IsWebPort(http) && !pages.NeedsUser(http);

    private RpcException? FindClosure(HttpContext http) => store.FindModeRefusal(isAccessCheck: true)
        ?? (store.Strangers == StrangerRule.Refused ? store.FindStrangerRefusal(Credentials.Of(http)) : null);

    private Task RefuseAsync(HttpContext http, Right right)
    {
        if (FindClosure(http) is { } closed)
        {
            return WebEndpoints.WriteErrorAsync(http, StatusCodes.Status503ServiceUnavailable, closed.Status.Detail);
        }

        var user = right == Right.Root ? "a user with the role root" : "a user";
        http.Response.Headers.WWWAuthenticate = PageGuard.Challenge;
        return WebEndpoints.WriteErrorAsync(
            http,
            StatusCodes.Status401Unauthorized,
            $"Authentication is enabled, so this page needs {user}, or the password of web-password-file.");
    }

    private async Task RespondAsync(HttpContext http, RequestDelegate handler, Right right)
    {
        var isOpen = await IsOpenToAnybodyAsync(http);
        var hasRight = await HasRightAsync(http, right);
        http.Features.Set(new Admission(access, hasRight, IsStillValidAsync));
        await (isOpen || hasRight ? handler(http) : RefuseAsync(http, right));

        async Task<bool> IsStillValidAsync()
        {
            await Task.Delay(CheckPause, time, http.RequestAborted);
            return hasRight ? await HasRightAsync(http, right) : await IsOpenToAnybodyAsync(http);
        }
    }

    private async Task<bool> IsOpenToAnybodyAsync(HttpContext http)
    {
        if (!access.IsEnabled)
        {
            await RefreshAccessAsync(http);
        }

        return (!access.IsEnabled && FindClosure(http) is null && !pages.NeedsUser(http)) || IsLeftToPageGuard(http);
    }

    // A node learns that authentication is enabled only when the store refuses a request, so an idle node must send one.
    private async Task RefreshAccessAsync(HttpContext http)
    {
        try
        {
            await calls.HasRightAsync(http, Right.AnyUser);
        }
        catch (RpcException)
        {
            // The log and the status are needed most when the store does not respond, so the last known state applies.
        }
    }

    private async Task<bool> HasRightAsync(HttpContext http, Right right)
    {
        var identity = http.Features.Get<RemoteIdentity>();
        if (password.Accepts(http) || identity is { IsOperator: true })
        {
            return true;
        }

        try
        {
            return access.IsEnabled && (PageGuard.FindLogin(http) is { } login
                ? await LogInAsync(http, login) is { } user && (user.IsRoot || right == Right.AnyUser)
                : Credentials.Of(http).Identify(access) is not null && await calls.HasRightAsync(http, right));
        }
        catch (RpcException)
        {
            return false;
        }
    }

    private async Task<User?> LogInAsync(HttpContext http, string[] login)
    {
        var secrets = await store.ReadSecretsAsync(login[0], RequestKind.SerializableRead, LookupTimeout, http.RequestAborted);
        var user = secrets.Users is [var found] ? found : null;
        if (await logins.IsCorrectAsync(login[0], login[^1], user?.PasswordHash ?? default, http.Connection.RemoteIpAddress))
        {
            return user;
        }

        var refusal = new Status(StatusCode.Unauthenticated, "wrong user or password");
        audit.RecordRefusal(Credentials.Of(http), refusal, user: user?.Name ?? "an unknown user");
        return null;
    }

    /// <param name="HasRight">Whether the caller has proved the right that the page needs. Otherwise the page was open to anybody.</param>
    private sealed record Admission(KnownAccess Access, bool HasRight, Func<Task<bool>> IsStillValidAsync);
}
