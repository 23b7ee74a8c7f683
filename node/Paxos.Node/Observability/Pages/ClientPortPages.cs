using System.Text;
using System.Text.Json.Nodes;
using Paxos.Node.Network.Connections;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;
using Paxos.Serving.Health;
using Paxos.Store;
using static Paxos.Node.Observability.Pages.WebEndpoints;

namespace Paxos.Node.Observability.Pages;

/// <summary>
/// The pages that etcd serves on its client port for probes, load balancers and collectors: <c>/health</c>, <c>/livez</c>,
/// <c>/readyz</c>, <c>/version</c>, <c>/metrics</c>.
/// </summary>
internal sealed class ClientPortPages(ClientPortChecks checks, INodeStatusSource status, NodeMeters meters, TimeProvider time)
{
    private const string Json = "application/json";
    private const string SerializableRead = "serializable_read";
    private const string LinearizableRead = "linearizable_read";
    private const string DataCorruption = "data_corruption";
    private const string NonLearner = "non_learner";
    private const string Writable = "writable";

    private static readonly TimeSpan ReportAgeMax = new NodeWebOptions().ReportAgeMax;

    public static IEndpointConventionBuilder Map(IEndpointRouteBuilder endpoints, ServedPorts clientPorts)
    {
        var services = endpoints.ServiceProvider;
        var status = services.GetRequiredService<INodeStatusSource>();
        var meters = services.GetRequiredService<NodeMeters>();
        var checks = ActivatorUtilities.CreateInstance<ClientPortChecks>(services);
        var pages = new ClientPortPages(checks, status, meters, services.GetRequiredService<TimeProvider>());
        var logs = services.GetRequiredService<LogRing>();
        var events = services.GetRequiredService<EventCounters>();
        var group = endpoints.MapGroup("");
        group.WithMetadata(clientPorts);
        group.MapGet("/health", (RequestDelegate)pages.WriteHealthAsync);
        group.MapGet("/livez/{check?}", (RequestDelegate)(http => pages.WriteChecksAsync(http, "livez", SerializableRead)));
        group.MapGet("/readyz/{check?}", (RequestDelegate)(http =>
            pages.WriteChecksAsync(http, "readyz", DataCorruption, SerializableRead, LinearizableRead, NonLearner, Writable)));
        group.MapGet("/version", (RequestDelegate)(http => WriteAsync(http, Json, Versions())));
        group.MapGet("/metrics", CreateMetricsHandler(status, logs, events, meters));

        // etcd's metrics URL is open to whoever reaches it, and has no status.
        group.MapGet("/debug/vars", (RequestDelegate)(http => WriteAsync(http, Json, status.Current.ToJson())))
            .WithMetadata(new ServedPorts(PortServices.Grpc | PortServices.Gateway));
        return group;
    }

    private static string Versions() => new JsonObject
    {
        ["etcdserver"] = EtcdVersion.Server,
        ["etcdcluster"] = EtcdVersion.Cluster,
        ["storage"] = EtcdVersion.Storage,
    }.ToJsonString();

    private async Task WriteHealthAsync(HttpContext http)
    {
        var query = http.Request.Query;
        var isSerializable = query["serializable"] == "true";
        var reason = await checks.CheckHealthAsync(isSerializable, query["exclude"].ToArray(), http.RequestAborted) ?? "";
        http.Response.StatusCode = reason.Length == 0 ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
        (reason.Length == 0 ? meters.HealthSuccesses : meters.HealthFailures).Add();
        var health = new JsonObject { ["health"] = reason.Length == 0 ? "true" : "false", ["reason"] = reason };
        await WriteAsync(http, Json, health.ToJsonString());
    }

    // As in Kubernetes, there is a path for each check, ?verbose lists all checks, and ?exclude leaves some out.
    private async Task WriteChecksAsync(HttpContext http, string name, params string[] names)
    {
        var query = http.Request.Query;
        var selected = http.Request.RouteValues["check"] as string;
        if (selected is not null && !names.Contains(selected))
        {
            http.Response.StatusCode = StatusCodes.Status404NotFound;
            await WriteAsync(http, PlainText, $"There is no check '{selected}'. There are {string.Join(", ", names)}.\n");
            return;
        }

        var text = new StringBuilder();
        var isHealthy = true;

        // A standby is ready although it is not writable.
        var included = names.Where(check => check != Writable && !query["exclude"].Contains(check));
        foreach (var check in selected is null ? included : [selected])
        {
            var reason = name == "livez" ? CheckLoop() : await CheckAsync(check, query, http.RequestAborted);
            isHealthy &= reason is null;
            text.Append(reason is null ? $"[+]{check} ok\n" : $"[-]{check} failed: {reason}\n");
        }

        http.Response.StatusCode = isHealthy ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
        text.Append(isHealthy ? "ok\n" : $"{name} check failed\n");
        await WriteAsync(http, PlainText, isHealthy && !query.ContainsKey("verbose") ? "ok\n" : text.ToString());
    }

    // A restart brings back neither a quorum nor a learner in another process.
    private string? CheckLoop() => time.GetUtcNow() - status.Last.ReportedAt > ReportAgeMax ? "the event loop is stuck" : null;

    private async Task<string?> CheckAsync(string check, IQueryCollection query, CancellationToken cancellationToken) => check switch
    {
        Writable => await checks.CheckWritableAsync(
            query["exclude"].Contains(NodeStatus.NameOf(AlarmKind.StoreFull), StringComparer.OrdinalIgnoreCase), cancellationToken),
        NonLearner => checks.CheckMember(),
        DataCorruption => await checks.CheckCorruptionAsync(cancellationToken),
        _ when status.ForProbe.Assessment is { PassesProbe: true, Failure: CallFailure.Writes } => null,
        _ => checks.CheckCalls(isSerializable: check == SerializableRead),
    };
}
