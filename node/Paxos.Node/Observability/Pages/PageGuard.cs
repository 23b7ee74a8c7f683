using System.Buffers.Text;
using System.Text;
using Microsoft.Net.Http.Headers;
using Paxos.Node.Network.Tls;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Observability.Pages;

/// <summary>Requires the web UI password or a client certificate. Every node can check both, even one that knows no users.</summary>
internal sealed class PageGuard(NodeCertificates certificates, AuditLog audit)
{
    /// <summary>Replaces Authorization behind Kubernetes' API server, whose proxy removes that header.</summary>
    public const string ProxiedHeader = "Paxos-Authorization";

    public const string Challenge = "Basic realm=\"paxos\", charset=\"UTF-8\"";

    /// <summary>Whether a probe's caller is unauthenticated, and so gets no details.</summary>
    public static bool IsAnonymous(HttpContext context) => context.Features.Get<Anonymous>() is not null;

    /// <summary>Whether the caller has the web UI's password, which only administrators and their collectors have.</summary>
    public static bool HasShownPassword(HttpContext context) => context.Features.Get<Administrator>() is not null;

    public static string AuthorizationOf(HttpContext context) =>
        context.Request.Headers[context.Request.Headers.ContainsKey(ProxiedHeader) ? ProxiedHeader : HeaderNames.Authorization].ToString();

    /// <summary>The user and the password of HTTP Basic; null if the request has none.</summary>
    public static string[]? FindLogin(HttpContext context) =>
        AuthorizationOf(context).Split(' ', 2) is [var scheme, var text]
        && scheme.Equals("Basic", StringComparison.OrdinalIgnoreCase) && Base64.IsValid(text)
            ? Encoding.UTF8.GetString(Convert.FromBase64String(text)).Split(':', 2)
            : null;

    /// <summary>Returns a route group whose pages require authentication if <paramref name="isOn"/> is true.</summary>
    public IEndpointRouteBuilder Guard(IEndpointRouteBuilder endpoints, bool isOn)
    {
        var group = endpoints.MapGroup("");
        ((IEndpointConventionBuilder)group).Add(endpoint =>
        {
            var handler = endpoint.RequestDelegate!;
            var isProbe = RouteRules.Of(endpoint) == RouteRule.Probe;
            endpoint.RequestDelegate = isOn ? context => RespondAsync(context, handler, isProbe) : handler;
        });
        return group;
    }

    private Task RespondAsync(HttpContext context, RequestDelegate handler, bool isProbe)
    {
        var hasCertificate = context.Features.Get<RemoteIdentity>()?.Chain is not null;
        var hasPassword = hasCertificate ? certificates.Password?.Accepts(AuthorizationOf(context)) == true : HasPassword(context);
        if (hasCertificate || hasPassword)
        {
            context.Features.Set(hasPassword ? new Administrator() : null);
            return handler(context);
        }

        context.Features.Set(new Anonymous());
        return isProbe ? handler(context) : RefuseAsync(context);
    }

    private bool HasPassword(HttpContext context)
    {
        var authorization = AuthorizationOf(context);
        var isCorrect = certificates.Password?.Accepts(authorization) == true;

        // A missing password is not audited, because a browser's first request never has a password.
        if (!isCorrect && authorization.Length > 0)
        {
            audit.Refuse(AuditLog.From(context), AuditLog.From(context), "page", "wrong user or password");
        }

        return isCorrect;
    }

    private Task RefuseAsync(HttpContext context)
    {
        if (certificates.Password is null)
        {
            context.Response.StatusCode = StatusCodes.Status403Forbidden;
            return WebEndpoints.WriteAsync(
                context, WebEndpoints.PlainText, "This page needs https and a client certificate. For a password set web-password-file.\n");
        }

        context.Response.StatusCode = StatusCodes.Status401Unauthorized;
        context.Response.Headers.WWWAuthenticate = Challenge;
        return WebEndpoints.WriteAsync(
            context, WebEndpoints.PlainText, $"This page needs the user {WebPassword.User} with the password of web-password-file.\n");
    }

    private sealed class Anonymous;

    private sealed class Administrator;
}
