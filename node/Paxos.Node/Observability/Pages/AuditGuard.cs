using System.Text;
using Grpc.Core;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Logging;
using Paxos.Protocol.Messages;

namespace Paxos.Node.Observability.Pages;

/// <summary>
/// Guards the HTTP paths that serve the node's log, because its audit lines name users, roles and keys. While authentication is enabled
/// (<c>access.IsEnabled</c>), only root, the Kubernetes operator's certificate and the web UI password give access to those lines. Any
/// other caller gets status 401 on a client port, and the log without its audit lines on the web port.
/// </summary>
internal sealed class AuditGuard(
    NodeCertificates certificates, KnownAccess access, StoreGateway store, CallGuard calls, LoginCheck logins, CallAudit audit)
{
    private const string Scheme = "Basic ";

    private static readonly string[] AuditPaths = ["/logs", "/logs/stream"];
    private static readonly string[] LogPaths = [.. AuditPaths, "/view-logs", ClusterEndpoints.LogPath, ClusterEndpoints.NodeLogPath];
    private static readonly TimeSpan LookupTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Filters lines for the caller. Checked each time, because authentication may be enabled while a stream is open.</summary>
    public static IEnumerable<LogLine> Filter(HttpContext http, IEnumerable<LogLine> lines) =>
        http.Features.Get<UnprivilegedCaller>() is { } caller
            ? lines.Where(line => line.Category != AuditLog.Category || !caller.Access.IsEnabled).Select(LogRedaction.Redact)
            : lines;

    public void Guard(EndpointBuilder endpoint)
    {
        if (endpoint is RouteEndpointBuilder { RequestDelegate: { } handler } route && LogPaths.Contains(route.RoutePattern.RawText))
        {
            var hasAuditLines = AuditPaths.Contains(route.RoutePattern.RawText);
            endpoint.RequestDelegate = http => RespondAsync(http, handler, hasAuditLines);
        }
    }

    private async Task RespondAsync(HttpContext http, RequestDelegate handler, bool hasAuditLines)
    {
        if (hasAuditLines && !access.IsEnabled)
        {
            await RefreshAccessAsync(http);
        }

        if (!await IsPrivilegedAsync(http))
        {
            if (access.IsEnabled && http.Features.Get<NodeListener>()?.Services != PortServices.Web)
            {
                http.Response.StatusCode = StatusCodes.Status401Unauthorized;
                http.Response.Headers.WWWAuthenticate = PageGuard.Challenge;
                await WebEndpoints.WriteAsync(
                    http,
                    WebEndpoints.PlainText,
                    "Authentication is enabled, so the log needs a user with the role root, or the password of web-password-file.\n");
                return;
            }

            http.Features.Set(new UnprivilegedCaller(access));
        }

        await handler(http);
    }

    // A node learns that authentication is enabled only when the store refuses a request, so an idle node must send one.
    private async Task RefreshAccessAsync(HttpContext http)
    {
        try
        {
            await calls.IsRootAsync(http);
        }
        catch (RpcException)
        {
            // The log is needed most when the store does not respond, so the last known state applies.
        }
    }

    private async Task<bool> IsPrivilegedAsync(HttpContext http)
    {
        var header = PageGuard.AuthorizationOf(http);
        var identity = http.Features.Get<RemoteIdentity>();
        if (certificates.Password?.Accepts(header) == true || identity is { IsOperator: true })
        {
            return true;
        }

        try
        {
            return access.IsEnabled && (header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase)
                ? await IsRootLoginAsync(http, Encoding.UTF8.GetString(Convert.FromBase64String(header[Scheme.Length..])).Split(':', 2))
                : Credentials.Of(http).Identify(access) is not null && await calls.IsRootAsync(http));
        }
        catch (Exception failure) when (failure is RpcException or FormatException)
        {
            return false;
        }
    }

    // login is [user, password].
    private async Task<bool> IsRootLoginAsync(HttpContext http, string[] login)
    {
        var secrets = await store.ReadSecretsAsync(login[0], RequestKind.SerializableRead, LookupTimeout, http.RequestAborted);
        var user = secrets.Users is [var found] ? found : null;
        if (await logins.IsCorrectAsync(login[0], login[^1], user?.PasswordHash ?? default, http.Connection.RemoteIpAddress))
        {
            return user!.IsRoot;
        }

        var refusal = new Status(StatusCode.Unauthenticated, "wrong user or password");
        audit.RecordRefusal(Credentials.Of(http), refusal, user: user?.Name ?? "an unknown user");
        return false;
    }

    private sealed record UnprivilegedCaller(KnownAccess Access);
}
