using Paxos.Api.Text;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;
using Paxos.Serving.Health;

namespace Paxos.Node.Observability.Pages;

/// <summary>The web port's timings.</summary>
internal sealed record NodeWebOptions
{
    /// <summary>
    /// How often a live tail without lines gets a comment. Common proxies cut a silent connection after 60 seconds; and a failing write is
    /// how the node notices that a browser has gone.
    /// </summary>
    public TimeSpan Heartbeat { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// The age of the newest status at which <c>/healthz</c> reports the process as stuck. Generous, because the process is then killed,
    /// which would not help a loop that waits for a slow disk.
    /// </summary>
    public TimeSpan ReportAgeMax { get; init; } = TimeSpan.FromSeconds(30);
}

/// <summary>
/// The web port: the pages, the log, the status, the metrics and the two probes. Everything is read-only and serves GET and HEAD.
/// </summary>
internal sealed class WebEndpoints
{
    public const string PlainText = "text/plain; charset=utf-8";

    private readonly INodeStatusSource status;
    private readonly LogRing logs;
    private readonly NodeWebOptions options;
    private readonly TimeProvider timeProvider;
    private readonly CancellationToken stopping;
    private readonly Dictionary<string, RequestDelegate> handlers;

    private WebEndpoints(
        INodeStatusSource status, LogRing logs, EventCounters events, NodeWebOptions options, IServiceProvider services)
    {
        this.status = status;
        this.logs = logs;
        this.options = options;
        timeProvider = services.GetService<TimeProvider>() ?? TimeProvider.System;
        stopping = services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        handlers = new Dictionary<string, RequestDelegate>(StringComparer.Ordinal)
        {
            ["/"] = context => EmbeddedPage.Cluster.WriteAsync(context),
            ["/view-logs"] = context => EmbeddedPage.Node.WriteAsync(context),
            ["/logs"] = WriteLogsAsync,
            ["/logs/stream"] = WriteLogStreamAsync,
            ["/status.json"] = context => WriteAsync(context, "application/json", status.Current.ToJson()),
            ["/metrics"] = CreateMetricsHandler(status, logs, events, services.GetRequiredService<NodeMeters>()),
            ["/healthz"] = WriteHealthAsync,
            ["/readyz"] = WriteReadinessAsync,
        };
    }

    /// <summary>Maps all pages.</summary>
    /// <returns>What was mapped, so that the host can bind it to the web port.</returns>
    public static RouteGroupBuilder Map(
        IEndpointRouteBuilder endpoints, INodeStatusSource status, LogRing logs, EventCounters events, NodeWebOptions options)
    {
        var pages = new WebEndpoints(status, logs, events, options, endpoints.ServiceProvider);
        var group = endpoints.MapGroup("");
        foreach (var (path, handler) in pages.handlers)
        {
            group.Map(path, context => RespondAsync(context, handler));
        }

        group.MapFallback("/{**path}", pages.WriteUnknownPathAsync);
        return group;
    }

    /// <summary>Maps the pages of the metrics port.</summary>
    public static RouteGroupBuilder MapMetricsPort(
        IEndpointRouteBuilder endpoints, INodeStatusSource status, LogRing logs, EventCounters events)
    {
        var pages = new WebEndpoints(status, logs, events, new NodeWebOptions(), endpoints.ServiceProvider);
        var group = endpoints.MapGroup("");
        foreach (var path in (string[])["/metrics", "/healthz", "/readyz"])
        {
            group.Map(path, context => RespondAsync(context, _ => PageGuard.RespondPubliclyAsync(context, pages.handlers[path])));
        }

        return group;
    }

    public static RequestDelegate CreateMetricsHandler(INodeStatusSource status, LogRing logs, EventCounters events, NodeMeters meters) =>
        async context =>
        {
            var freshStatus = await status.ReadFreshAsync(context.RequestAborted);

            // With authentication enabled, key prefixes are shown only to callers with the web UI password.
            var hidesPrefixes = PageGuard.IsPublic(context)
                || (freshStatus.HidesQuotaPrefixes && !PageGuard.HasShownPassword(context));
            var paxosMetrics = MetricsPage.Write(freshStatus, logs, events, hidesPrefixes, meters.LongestStep.Value);
            await WriteAsync(context, PrometheusText.ContentType, paxosMetrics + EtcdMetrics.Write(freshStatus, meters));
        };

    public static Task WriteAsync(HttpContext context, string contentType, string text)
    {
        // With a length the response leaves in one write. In chunks its end would follow in a second one.
        context.Response.ContentType = contentType;
        context.Response.ContentLength = System.Text.Encoding.UTF8.GetByteCount(text);
        return context.Response.WriteAsync(text, context.RequestAborted);
    }

    /// <summary>Serves GET and HEAD, with the headers of every page.</summary>
    public static async Task RespondAsync(HttpContext context, RequestDelegate handler)
    {
        var method = context.Request.Method;
        SetSecurityHeaders(context.Response);
        if (HttpMethods.IsGet(method) || HttpMethods.IsHead(method))
        {
            await handler(context);
            return;
        }

        context.Response.Headers.Allow = "GET, HEAD";
        await WriteErrorAsync(
            context, StatusCodes.Status405MethodNotAllowed, $"{context.Request.Path} supports GET and HEAD. The method was {method}.");
    }

    public static void SetSecurityHeaders(HttpResponse response)
    {
        var headers = response.Headers;
        headers.ContentSecurityPolicy = "default-src 'none'; frame-ancestors 'none'";
        headers.XContentTypeOptions = "nosniff";
        headers.CacheControl = "no-store";
        headers["Referrer-Policy"] = "no-referrer";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";
    }

    private Task WriteLogsAsync(HttpContext context)
    {
        if (!LogQuery.TryParse(context.Request.Query, out var query, out var error))
        {
            return WriteErrorAsync(context, StatusCodes.Status400BadRequest, error);
        }

        var all = logs.Read(query.AfterInInstance(logs.Instance) ?? 0, query.Level);
        var shown = all with { Lines = [.. RouteGuard.Filter(context, all.Lines)] };
        return WriteAsync(context, "application/json", NodeJson.Serialize(shown));
    }

    private async Task WriteLogStreamAsync(HttpContext context)
    {
        if (!LogQuery.TryParse(context.Request.Query, out var query, out var error))
        {
            await WriteErrorAsync(context, StatusCodes.Status400BadRequest, error);
            return;
        }

        using var subscription = logs.TrySubscribe(query.AfterInInstance(logs.Instance));
        if (subscription is null)
        {
            context.Response.Headers.RetryAfter = "5";
            await WriteErrorAsync(
                context,
                StatusCodes.Status503ServiceUnavailable,
                $"This node serves at most {logs.SubscriptionsMax} log streams at a time, and all are in use. "
                    + "Close one, or read /logs.");
            return;
        }

        if (HttpMethods.IsHead(context.Request.Method))
        {
            context.Response.ContentType = "text/event-stream";
            return;
        }

        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, stopping);
        var stream = new LogStream(context.Response, logs, query, options.Heartbeat, timeProvider);
        await stream.RunAsync(subscription, cancellation.Token);
    }

    private Task WriteHealthAsync(HttpContext context)
    {
        var age = timeProvider.GetUtcNow() - status.Last.ReportedAt;
        return age <= options.ReportAgeMax
            ? WriteAsync(context, PlainText, "ok\n")
            : WriteErrorAsync(
                context,
                StatusCodes.Status503ServiceUnavailable,
                PageGuard.IsAnonymous(context)
                    ? "stuck"
                    : $"The event loop must report every {(long)options.ReportAgeMax.TotalSeconds} s. "
                        + $"Its last report is {(long)age.TotalSeconds} s old.");
    }

    private Task WriteReadinessAsync(HttpContext context)
    {
        // A node may be ready in a cluster that refuses writes, so the response then describes the cluster too.
        var current = status.ForProbe;
        if (PageGuard.IsAnonymous(context))
        {
            return current.Assessment.PassesProbe
                ? WriteAsync(context, PlainText, "ready\n")
                : WriteErrorAsync(context, StatusCodes.Status503ServiceUnavailable, $"{current.Condition}");
        }

        var cluster = current.Assessment.Cluster;
        var clusterNote = cluster.State >= ClusterHealthState.ReadsOnly ? $"\nThe cluster {cluster.Sentence}." : "";
        if (current.Assessment.PassesProbe)
        {
            return WriteAsync(context, PlainText, $"ready{clusterNote}\n");
        }

        var reason = current.Reason.Length == 0 ? "No reason was reported." : current.Reason;
        return WriteErrorAsync(context, StatusCodes.Status503ServiceUnavailable, $"{current.Condition}: {reason}{clusterNote}");
    }

    private Task WriteUnknownPathAsync(HttpContext context)
    {
        SetSecurityHeaders(context.Response);
        var knownPaths = string.Join("\n", handlers.Keys.Order(StringComparer.Ordinal));
        return WriteErrorAsync(context, StatusCodes.Status404NotFound, $"There is nothing at this path. The paths are:\n{knownPaths}");
    }

    public static Task WriteErrorAsync(HttpContext context, int statusCode, string text)
    {
        context.Response.StatusCode = statusCode;
        return WriteAsync(context, PlainText, $"{text}\n");
    }
}
