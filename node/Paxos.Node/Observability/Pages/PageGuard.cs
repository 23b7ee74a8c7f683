using System.Buffers.Text;
using System.Net;
using System.Text;
using Microsoft.Net.Http.Headers;
using Paxos.Node.Network.Peers;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Logging;
using Paxos.Primitives;

namespace Paxos.Node.Observability.Pages;

/// <summary>Requires the web UI password or a client certificate. Every node can check both, even one that knows no users.</summary>
internal sealed class PageGuard(
    NodeCertificates certificates,
    WebPasswordCheck password,
    NodeOptions options,
    ClosedMark mark,
    INodeStatusSource status,
    AuditLog audit)
{
    /// <summary>Replaces Authorization behind Kubernetes' API server, whose proxy removes that header.</summary>
    public const string ProxiedHeader = "Paxos-Authorization";

    public const string Challenge = "Basic realm=\"paxos\", charset=\"UTF-8\"";

    /// <summary>Whether a probe's caller is unauthenticated, and so gets no details.</summary>
    public static bool IsAnonymous(HttpContext context) => context.Features.Get<Anonymous>() is not null;

    /// <summary>Whether the caller is served only because the port is public, and so must see no key and no prefix.</summary>
    public static bool IsPublic(HttpContext context) => context.Features.Get<Public>() is not null;

    public static bool IsWebPort(HttpContext context) => context.Features.Get<NodeListener>()?.Services == PortServices.Web;

    /// <summary>Serves anybody, as on the metrics port.</summary>
    public static Task RespondPubliclyAsync(HttpContext context, RequestDelegate handler)
    {
        context.Features.Set(new Public());
        context.Features.Set(new Anonymous());
        return handler(context);
    }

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

    /// <summary>Whether a web port without a password must not serve the caller unless it is a user, as a client port would.</summary>
    public bool NeedsUser(HttpContext context) => options.Tls is { GuardsPage: false, HasPublicPages: false } && IsStranger(context);

    /// <summary>Returns a route group whose pages need the password or a certificate if <paramref name="isOn"/> is true.</summary>
    public IEndpointRouteBuilder Guard(IEndpointRouteBuilder endpoints, bool isOn)
    {
        var group = endpoints.MapGroup("");
        ((IEndpointConventionBuilder)group).Add(endpoint =>
        {
            var handler = endpoint.RequestDelegate!;
            var rule = RouteRules.Of(endpoint);
            endpoint.RequestDelegate = isOn
                ? context => RespondAsync(context, handler, isProbe: rule == RouteRule.Probe)
                : context => RespondWithoutPasswordAsync(context, handler, rule);
        });
        return group;
    }

    private Task RespondAsync(HttpContext context, RequestDelegate handler, bool isProbe)
    {
        var hasCertificate = context.Features.Get<RemoteIdentity>()?.Chain is not null;
        var hasPassword = hasCertificate ? password.Accepts(context) : HasPassword(context);
        if (hasCertificate || hasPassword)
        {
            context.Features.Set(hasPassword ? new Administrator() : null);
            return handler(context);
        }

        if (options.Tls.HasPublicPages && IsWebPort(context))
        {
            return RespondPubliclyAsync(context, handler);
        }

        context.Features.Set(new Anonymous());
        return isProbe ? handler(context) : RefuseAsync(context);
    }

    // A cluster that is closed or has users shows its state and its log only to this machine.
    private bool IsStranger(HttpContext context) => IsWebPort(context) && !options.IsInsecure && (mark.IsSet || status.Last.UsersEnabled)
        && context.Connection.RemoteIpAddress is { } address && !IPAddress.IsLoopback(address);

    private Task RespondWithoutPasswordAsync(HttpContext context, RequestDelegate handler, RouteRule rule)
    {
        if (!IsStranger(context))
        {
            return handler(context);
        }

        if (options.Tls.HasPublicPages || rule is RouteRule.Probe or RouteRule.Anybody)
        {
            return RespondPubliclyAsync(context, handler);
        }

        // There RouteGuard has asked for a user.
        if (options.Roles.Contains(Role.Client))
        {
            return handler(context);
        }

        return WebEndpoints.WriteErrorAsync(
            context,
            StatusCodes.Status403Forbidden,
            "This node knows no users, so it shows its pages only to its own machine. Open a client node's page, or set "
                + "web-password-file or public-pages.");
    }

    private bool HasPassword(HttpContext context)
    {
        var isCorrect = password.Accepts(context);

        // A missing password is not audited, because a browser's first request never has a password.
        if (!isCorrect && AuthorizationOf(context).Length > 0)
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

        if (password.IsLimited(context))
        {
            return WebEndpoints.WriteErrorAsync(
                context, StatusCodes.Status429TooManyRequests, "This address has sent too many wrong passwords. Try again in a minute.");
        }

        context.Response.StatusCode = StatusCodes.Status401Unauthorized;
        context.Response.Headers.WWWAuthenticate = Challenge;
        return WebEndpoints.WriteAsync(
            context, WebEndpoints.PlainText, $"This page needs the user {WebPassword.User} with the password of web-password-file.\n");
    }

    private sealed class Anonymous;

    private sealed class Public;

    private sealed class Administrator;
}
