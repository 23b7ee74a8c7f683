using System.Buffers;
using System.Net;
using System.Text;
using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Browsing;
using Paxos.Node.ClientApi.Http;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Observability.Collecting;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Observability.Pages;

/// <summary>What the page at <c>/</c> asks of its node. All of it is read-only.</summary>
/// <param name="questions">Null unless this is a client node. Other nodes pass questions about the store on to one.</param>
internal sealed class ClusterEndpoints(
    INodeStatusSource status, ActivityService activity, MemberCalls members, NodeOptions options, PageQueries? questions = null)
{
    public const string LogPath = "/api/log";
    public const string NodeLogPath = "/nodes/{name}/logs/stream";

    /// <summary>A browser lets another site send this header only with a consent that the node never gives.</summary>
    public const string PageHeader = "Paxos-Page";

    /// <summary>Questions that are answered at once. An answer may take a few megabytes.</summary>
    private const int QuestionsMax = 16;

    private const int QuestionBytesMax = 16 << 10;

    /// <summary>Enough for the usage of a store of many gigabytes.</summary>
    private static readonly TimeSpan QuestionTimeout = TimeSpan.FromSeconds(30);

    private readonly PageResponses responses = new();
    private int running;
    private Tuple<NodeStatus, string>? written;

    public void Map(IEndpointRouteBuilder group)
    {
        group.Map("/api/status", http => WebEndpoints.RespondAsync(
            http, _ => WebEndpoints.WriteAsync(http, "application/json", ReadStatus())));
        group.Map("/api/overview", http => WebEndpoints.RespondAsync(
            http, async _ => await WebEndpoints.WriteAsync(http, "application/json", await activity.ReadOverviewAsync())));
        group.Map(LogPath, http => RespondAsync(http, ReadLogAsync));
        foreach (var name in PageQueries.Names)
        {
            group.Map($"/api/{name}", http => AskAsync(http, name));
        }
    }

    // A site can let its own name point to this node, and a browser then takes the page for that site's. An address cannot be taken over.
    private static bool IsOwnHost(HostString host) =>
        host.Host.Equals("localhost", StringComparison.OrdinalIgnoreCase) || IPAddress.TryParse(host.Host, out _);

    private static async Task<string> ReadQuestionAsync(HttpContext http)
    {
        if (!HttpMethods.IsPost(http.Request.Method) || !http.Request.Headers.ContainsKey(PageHeader))
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument, $"This path takes a POST with the header {PageHeader}."));
        }

        http.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = QuestionBytesMax;
        try
        {
            using var reader = new StreamReader(http.Request.Body, Encoding.UTF8);
            return await reader.ReadToEndAsync(http.RequestAborted);
        }
        catch (BadHttpRequestException)
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument, $"A question has at most {QuestionBytesMax} bytes."));
        }
    }

    // However many pages are open, each status is serialized about once.
    private string ReadStatus()
    {
        var last = status.Last;
        return (written is { } known && ReferenceEquals(known.Item1, last) ? known : written = new(last, NodeJson.Serialize(last))).Item2;
    }

    private async Task RespondAsync(HttpContext http, Func<string, ServerCallContext, Task<string>> answer)
    {
        WebEndpoints.SetSecurityHeaders(http.Response);
        try
        {
            await responses.WriteAsync(http, await ComputeAsync(await ReadQuestionAsync(http), http, answer));
        }
        catch (RpcException failure)
        {
            // With 401 a browser would forget the page's own password.
            var code = failure.StatusCode == StatusCode.Unauthenticated ? StatusCode.PermissionDenied : failure.StatusCode;
            http.Response.StatusCode = JsonErrors.HttpCode(code);
            await WebEndpoints.WriteAsync(http, "application/json", JsonErrors.ForResponse(failure.Status));
        }
    }

    // A question counts only while the node works on it, and not while its caller sends or reads.
    private async Task<string> ComputeAsync(string question, HttpContext http, Func<string, ServerCallContext, Task<string>> answer)
    {
        try
        {
            if (Interlocked.Increment(ref running) > QuestionsMax)
            {
                throw new RpcException(new Status(StatusCode.Unavailable, $"{options.Name} answers {QuestionsMax} questions at a time."));
            }

            return await answer(question, new HttpCallContext(http, DateTime.MaxValue));
        }
        finally
        {
            Interlocked.Decrement(ref running);
        }
    }

    private async Task<string> ReadLogAsync(string json, ServerCallContext context)
    {
        var request = (GetLogRequest)JsonMessages.Parse(new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes(json)), GetLogRequest.Descriptor);
        request.WithoutAudit = true;
        return JsonMessages.Format(await activity.GetLog(request, context));
    }

    private Task AskAsync(HttpContext http, string name) => RespondAsync(http, (json, context) => AskAsync(name, json, context));

    private async Task<string> AskAsync(string name, string json, ServerCallContext context)
    {
        var request = context.GetHttpContext().Request;
        var question = new PageQuestion { Name = name, Json = json, WithoutUsers = options.ShowsKeys && IsOwnHost(request.Host) };
        if (questions is not null)
        {
            return await questions.AnswerAsync(question, context);
        }

        Metadata headers = request.Headers[Credentials.TokenHeader] is [{ } token] ? [new(Credentials.TokenHeader, token)] : [];
        var failure = new RpcException(new Status(StatusCode.Unavailable, "No client node runs. Start one."));
        var clients = status.Last.Members.Where(member => member.Roles.Contains("client") && !MemberCalls.IsAway(member));
        foreach (var client in clients.OrderBy(member => member.State != "Alive"))
        {
            try
            {
                var call = new CallOptions(headers, DateTime.UtcNow + QuestionTimeout, context.CancellationToken);
                return (await members.AskAsync(client.Name, (node, it) => node.AskStoreAsync(question, it), call)).Json;
            }
            catch (RpcException refusal) when (refusal.StatusCode is StatusCode.Unavailable or StatusCode.Unimplemented)
            {
                failure = refusal;
            }
        }

        throw failure;
    }
}
