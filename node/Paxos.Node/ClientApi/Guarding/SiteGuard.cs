using System.Net;
using Microsoft.Extensions.Primitives;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;

namespace Paxos.Node.ClientApi.Guarding;

/// <summary>
/// Keeps the pages of other sites out, which a browser lets call any address that it reaches. A page either calls across origins, which
/// the header Origin shows, or points its own name at the node (DNS rebinding), which the header Host shows.
/// </summary>
internal sealed class SiteGuard(NodeOptions options, KnownAccess access)
{
    /// <summary>The web UI's header. A browser sends it across origins only with consent, which the node never gives.</summary>
    public const string PageHeader = "Paxos-Page";

    /// <summary>Endings that public DNS does not have, so that no site can own such a name.</summary>
    private static readonly string[] PrivateDomains = [".localhost", ".local", ".internal", ".svc", ".home.arpa"];

    /// <summary>Load balancers and collectors call these by any name.</summary>
    private static readonly string[] ProbePaths = ["/health", "/healthz", "/livez", "/readyz", "/version", "/metrics"];

    private readonly HashSet<string> ownHosts = new(
        options.AdvertiseClientUrls.Append($"http://{options.WebAddress}").Append($"http://{options.PeerAddress}")
            .Select(url => Uri.TryCreate(url, UriKind.Absolute, out var parsed) ? parsed.Host : "").Concat(options.Sites.Hosts),
        StringComparer.OrdinalIgnoreCase);

    /// <summary>Whether no other site can have made the request under this name.</summary>
    public bool IsOwnHost(HostString host)
    {
        var name = host.Host.TrimEnd('.');
        return !host.Host.Contains('.', StringComparison.Ordinal) || IPAddress.TryParse(name, out _)
            || ownHosts.Contains(name) || ownHosts.Contains(SiteOptions.Any)
            || PrivateDomains.Any(domain => name.EndsWith(domain, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>Middleware for all ports. A browser speaks gRPC's HTTP/2 only over TLS, and then names its origin.</summary>
    public RequestDelegate Wrap(RequestDelegate next) => http =>
        http.Request.Headers.Origin.Count == 0 && HttpMethods.IsPost(http.Request.Method) && !options.Sites.RefusesOtherHosts
            ? next(http)
            : GuardAsync(http, next);

    private static Task RefuseAsync(HttpContext http, int status, string text)
    {
        http.Response.StatusCode = status;
        http.Response.ContentType = "text/plain; charset=utf-8";
        http.Response.Headers.XContentTypeOptions = "nosniff";
        return http.Response.WriteAsync($"{text}\n", http.RequestAborted);
    }

    // A proxy may have replaced Host, so the browser's own word counts too. A page can set none of these across origins.
    private static bool IsSameOrigin(HttpRequest request, string origin) =>
        request.Headers["Sec-Fetch-Site"] == "same-origin" || request.Headers.ContainsKey(PageHeader)
        || string.Equals(origin.Split("://")[^1], request.Host.Value, StringComparison.OrdinalIgnoreCase);

    private static void AllowOrigin(HttpResponse response, StringValues origin)
    {
        response.Headers.AccessControlAllowOrigin = origin;
        response.Headers.AccessControlAllowMethods = "POST, GET, OPTIONS";
        response.Headers.AccessControlAllowHeaders = "accept, content-type, authorization";
        response.Headers.Vary = "Origin";
    }

    private Task GuardAsync(HttpContext http, RequestDelegate next)
    {
        if (http.Features.Get<NodeListener>() is not { EndPoint: IPEndPoint, Kind: not PortKind.Peer } listener)
        {
            return next(http);
        }

        var request = http.Request;
        var origin = request.Headers.Origin.ToString();
        var isListed = listener.Kind == PortKind.Client && origin.Length > 0
            && options.Sites.Origins.Any(listed => listed == SiteOptions.Any || listed.Equals(origin, StringComparison.OrdinalIgnoreCase));
        if (origin.Length > 0 && !isListed && !IsSameOrigin(request, origin))
        {
            return RefuseAsync(
                http, StatusCodes.Status403Forbidden, $"A page of {origin} may not call this node. To allow it, name that site in cors.");
        }

        if (IsMisdirected(http, listener, isListed))
        {
            var setting = options.IsEtcd ? "--host-whitelist" : SecuritySettings.AllowedHosts.Name;
            return RefuseAsync(
                http,
                StatusCodes.Status421MisdirectedRequest,
                $"This node does not know the name {request.Host.Host}, which may be another site's. If it is yours, add it to {setting}.");
        }

        if (isListed)
        {
            AllowOrigin(http.Response, options.Sites.Origins.Contains(SiteOptions.Any) ? SiteOptions.Any : origin);
        }

        return isListed && HttpMethods.IsOptions(request.Method) ? Task.CompletedTask : next(http);
    }

    private bool IsMisdirected(HttpContext http, NodeListener listener, bool isOriginListed)
    {
        // With TLS the browser has checked the name.
        var request = http.Request;
        if (http.Features.Get<RemoteIdentity>() is not null)
        {
            return false;
        }

        if (options.Sites.RefusesOtherHosts && listener.Kind == PortKind.Client)
        {
            var isGrpc = HttpProtocol.IsHttp2(request.Protocol)
                && request.ContentType?.StartsWith("application/grpc", StringComparison.Ordinal) == true;
            return !isGrpc && !options.Sites.Hosts.Contains(request.Host.Host, StringComparer.OrdinalIgnoreCase);
        }

        // A browser names its origin in every POST and WebSocket. A page's GET looks like a program's.
        var mayBePage = request.Headers.Origin.Count > 0 ? !isOriginListed
            : !HttpMethods.IsPost(request.Method) && request.Headers.Upgrade.Count == 0
                && !ProbePaths.Any(path => request.Path.StartsWithSegments(path));

        // Another site has no login. A web port on a network is reached through ingresses of any name, and has no key to show there.
        var trustsItsAddress = listener.Kind == PortKind.Client ? !access.IsEnabled : !listener.IsOnNetwork;
        return mayBePage && trustsItsAddress && !IsOwnHost(request.Host);
    }
}
