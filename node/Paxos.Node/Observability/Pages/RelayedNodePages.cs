using Grpc.Core;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Http;
using Paxos.Node.Observability.Collecting;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Observability.Pages;

/// <summary>
/// Proxies any member's status page at <c>/nodes/NAME/</c>, for a browser that reaches only this node. Audit lines are omitted.
/// It also serves the last writes for this node's own page.
/// </summary>
internal sealed class RelayedNodePages(
    INodeStatusSource status,
    ActivityService activity,
    OwnWrites ownWrites,
    MemberCalls members,
    IHostApplicationLifetime lifetime,
    TimeProvider timeProvider)
{
    private const int StreamsMax = 16;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private int openStreams;

    public void Map(IEndpointRouteBuilder group)
    {
        Map("/nodes/{name}", WritePageAsync);
        Map("/nodes/{name}/status.json", WriteStatusAsync);
        Map("/nodes/{name}/logs/stream", WriteLogAsync);
        Map("/nodes/{name}/api/writes", WriteWritesAsync);
        Map("/api/writes", WriteWritesAsync);

        void Map(string path, Func<HttpContext, string, Task> write) =>
            group.Map(path, http => WebEndpoints.RespondAsync(http, _ => RespondAsync(http, write)));
    }

    // The status page uses relative URLs, so its address must end with a slash.
    private static Task WritePageAsync(HttpContext http, string name)
    {
        if (http.Request.Path.Value!.EndsWith('/'))
        {
            return EmbeddedPage.Node.WriteAsync(http);
        }

        http.Response.Redirect($"{name}/");
        return Task.CompletedTask;
    }

    private static string FormatServerSentEvents(ClusterLog log, string? instance)
    {
        var lines = log.Lines.Select(line => new LogLine(
            line.Sequence, DateTimeOffset.FromUnixTimeMilliseconds(line.Time), (LogLevel)line.Level, line.Category, line.EventId,
            line.Message));

        // An instance is one run of the member's process. A hello event tells the browser that it has changed.
        var current = log.Positions[0].Instance;
        return (current == instance ? "" : LogStream.Hello(current)) + (log.Omitted > 0 ? LogStream.Missed(log.Omitted) : "")
            + (log.Lines.Count > 0 ? LogStream.Lines([.. lines]) : LogStream.Heartbeat);
    }

    private async Task RespondAsync(HttpContext http, Func<HttpContext, string, Task> write)
    {
        var current = status.Current;
        var names = current.Members.Select(member => member.Name).ToList();
        try
        {
            await write(http, (http.Request.RouteValues["name"] ?? current.Name) is string name && names.Contains(name)
                ? name
                : throw new RpcException(
                    new Status(StatusCode.NotFound, $"There is no such node. The known nodes are {string.Join(", ", names)}.")));
        }
        catch (RpcException failure) when (!http.Response.HasStarted)
        {
            await WebEndpoints.WriteErrorAsync(http, JsonErrors.HttpCode(failure.StatusCode), failure.Status.Detail);
        }
        catch (Exception failure) when (failure is RpcException or OperationCanceledException)
        {
            // The reader has gone or lost its right, the member has gone, or this node stops. The web UI connects again.
        }
    }

    private async Task WriteStatusAsync(HttpContext http, string name)
    {
        var options = members.OptionsFor(name);
        await WebEndpoints.WriteAsync(http, "application/json", name == status.Current.Name
            ? status.Current.ToJson()
            : (await members.CallAsync(name, (node, it) => node.GetNodeStatusAsync(new(), it), options)).Json);
    }

    private async Task WriteWritesAsync(HttpContext http, string name)
    {
        var request = new GetWritesRequest { Followed = http.Request.Query["followed"].ToString() };
        var writes = name == status.Current.Name
            ? await ownWrites.ReadAsync(request, http.RequestAborted)
            : await members.CallAsync(name, (node, it) => node.GetNodeWritesAsync(request, it), members.OptionsFor(name));
        await WebEndpoints.WriteAsync(http, "application/json", JsonMessages.Format(writes));
    }

    // The web UI drops the lines that it has already, so a stream always begins with the whole log.
    private async Task WriteLogAsync(HttpContext http, string name)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, lifetime.ApplicationStopping);
        var request = new GetLogRequest { Nodes = { name }, Limit = OwnReports.LinesMax, WithoutAudit = true };
        try
        {
            if (Interlocked.Increment(ref openStreams) > StreamsMax)
            {
                throw new RpcException(
                    new Status(StatusCode.Unavailable, $"This node relays at most {StreamsMax} log streams of other nodes. Close one."));
            }

            LogStream.SetHeaders(http.Response);
            while (!HttpMethods.IsHead(http.Request.Method))
            {
                var log = await activity.GetLog(request, new HttpCallContext(http, DateTime.MaxValue)) is { Missing.Count: 0 } response
                    ? response
                    : throw new RpcException(new Status(StatusCode.Unavailable, $"{name} does not respond."));
                await RouteGuard.CheckAgainAsync(http);
                await http.Response.WriteAsync(FormatServerSentEvents(log, request.After.FirstOrDefault()?.Instance), stop.Token);
                request.After.Clear();
                request.After.Add(log.Positions);
                await Task.Delay(PollInterval, timeProvider, stop.Token);
            }
        }
        finally
        {
            Interlocked.Decrement(ref openStreams);
        }
    }
}
