using System.Buffers;
using System.Text;
using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Browsing;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.ClientApi.Http;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network.Tls;
using Paxos.Node.Observability.Collecting;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Observability.Pages;

/// <summary>
/// The read-only HTTP API behind the web UI at <c>/</c>. It serves the status, the overview, the merged log and queries of the store. Only
/// a client node (a node with the role client, which serves etcd's API) can run such a query.
/// </summary>
/// <param name="queries">Null unless this is a client node. Other nodes forward store queries to one.</param>
internal sealed class ClusterEndpoints(
    INodeStatusSource status,
    ActivityService activity,
    MemberCalls members,
    SiteGuard sites,
    NodeOptions options,
    PageQueries? queries = null)
{
    /// <summary>The limit on concurrent queries. A response may take a few megabytes.</summary>
    private const int QueriesMax = 16;

    private const int QueryBytesMax = 16 << 10;

    /// <summary>Long enough to compute the usage by key prefix in a store of many gigabytes.</summary>
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromSeconds(30);

    private readonly PageResponses responses = new();
    private int runningQueries;
    private Tuple<NodeStatus, string>? cache;

    public void Map(IEndpointRouteBuilder group)
    {
        group.Map("/api/status", http => WebEndpoints.RespondAsync(
            http, _ => WebEndpoints.WriteAsync(http, "application/json", ReadStatus())));
        group.Map("/api/overview", http => WebEndpoints.RespondAsync(
            http, async _ => await WebEndpoints.WriteAsync(http, "application/json", await activity.ReadOverviewAsync())));
        group.Map("/api/log", http => RespondAsync(http, ReadLogAsync));
        foreach (var name in PageQueries.Names)
        {
            group.Map($"/api/{name}", http => QueryAsync(http, name));
        }
    }

    // On a client port the browser has already asked for a user, which the page's script cannot read. The web password is no user.
    private static string ReadBrowsersLogin(HttpContext http) =>
        PageGuard.FindLogin(http) is [not WebPassword.User and var user, var password]
            ? JsonMessages.Format(new Protos.Etcd.AuthenticateRequest { Name = user, Password = password })
            : throw new RpcException(new Status(StatusCode.Unauthenticated, "A login needs a user and a password."));

    private static async Task<string> ReadQueryAsync(HttpContext http)
    {
        if (!HttpMethods.IsPost(http.Request.Method) || !http.Request.Headers.ContainsKey(SiteGuard.PageHeader))
        {
            throw new RpcException(
                new Status(StatusCode.InvalidArgument, $"This path requires a POST with the header {SiteGuard.PageHeader}."));
        }

        http.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = QueryBytesMax;
        try
        {
            using var reader = new StreamReader(http.Request.Body, Encoding.UTF8);
            return await reader.ReadToEndAsync(http.RequestAborted);
        }
        catch (BadHttpRequestException)
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument, $"A query is limited to {QueryBytesMax} bytes."));
        }
    }

    // However many pages are open, each status is serialized about once.
    private string ReadStatus()
    {
        var last = status.Last;
        return (cache is { } cached && ReferenceEquals(cached.Item1, last) ? cached : cache = new(last, last.ToJson())).Item2;
    }

    private async Task RespondAsync(HttpContext http, Func<string, ServerCallContext, Task<string>> respond)
    {
        WebEndpoints.SetSecurityHeaders(http.Response);
        try
        {
            await responses.WriteAsync(http, await RunLimitedAsync(await ReadQueryAsync(http), http, respond));
        }
        catch (RpcException failure)
        {
            // With 401 a browser would forget the web UI's own password.
            var code = failure.StatusCode == StatusCode.Unauthenticated ? StatusCode.PermissionDenied : failure.StatusCode;
            http.Response.StatusCode = JsonErrors.HttpCode(code);
            await WebEndpoints.WriteAsync(http, "application/json", JsonErrors.ForResponse(failure.Status));
        }
    }

    // A query counts only while the node works on it, and not while its caller sends or reads.
    private async Task<string> RunLimitedAsync(string query, HttpContext http, Func<string, ServerCallContext, Task<string>> respond)
    {
        try
        {
            if (Interlocked.Increment(ref runningQueries) > QueriesMax)
            {
                throw new RpcException(new Status(StatusCode.Unavailable,
                    $"{options.Name} serves at most {QueriesMax} queries at a time. Retry later."));
            }

            return await respond(query, new HttpCallContext(http, DateTime.MaxValue));
        }
        finally
        {
            Interlocked.Decrement(ref runningQueries);
        }
    }

    private async Task<string> ReadLogAsync(string json, ServerCallContext context)
    {
        var request = (GetLogRequest)JsonMessages.Parse(new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes(json)), GetLogRequest.Descriptor);
        request.WithoutAudit = true;
        return JsonMessages.Format(await activity.GetLog(request, context));
    }

    private Task QueryAsync(HttpContext http, string name) => RespondAsync(http, (json, context) => QueryAsync(name, json, context));

    private async Task<string> QueryAsync(string name, string json, ServerCallContext context)
    {
        var request = context.GetHttpContext().Request;
        json = name == PageQueries.LogIn && json == "{}" ? ReadBrowsersLogin(request.HttpContext) : json;

        // WithoutUsers allows the query to show keys while authentication is disabled.
        var query = new PageQuestion { Name = name, Json = json, WithoutUsers = options.ShowsKeys && sites.IsOwnHost(request.Host) };
        var token = request.Headers[Credentials.TokenHeader] is [{ } given] ? given : null;
        var owner = name == PageQueries.LogIn ? null : PageSessions.FindNode(token);
        if (queries is not null && (owner is null || owner == options.Name))
        {
            return await queries.RespondAsync(query, context);
        }

        Metadata headers = token is null ? [] : [new(Credentials.TokenHeader, token)];
        var failure = new RpcException(owner is null
            ? new Status(StatusCode.Unavailable, "No client node is running. Start one with --role client.")
            : PageQueries.SessionEnded);
        var clients = status.Last.Members
            .Where(member => member.Roles.Contains("client") && !MemberCalls.IsAway(member) && (owner is null || owner == member.Name));
        foreach (var client in clients.OrderBy(member => member.State != "Alive"))
        {
            try
            {
                var call = new CallOptions(headers, DateTime.UtcNow + QueryTimeout, context.CancellationToken);
                return (await members.CallAsync(client.Name, (node, it) => node.AskStoreAsync(query, it), call)).Json;
            }
            catch (RpcException refusal) when (refusal.StatusCode is StatusCode.Unavailable or StatusCode.Unimplemented)
            {
                failure = refusal;
            }
        }

        throw failure;
    }
}
