using System.Text;
using System.Text.Json.Nodes;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network.Connections;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using static Paxos.Node.Observability.Pages.WebEndpoints;

namespace Paxos.Node.Observability.Pages;

/// <summary>
/// The pages that etcd serves on its client port for probes, load balancers and collectors: <c>/health</c>, <c>/livez</c>,
/// <c>/readyz</c>, <c>/version</c>, <c>/metrics</c>. A health check is a read of the store, unless a put has just succeeded.
/// </summary>
internal sealed class ClientPortPages(EtcdStore store, NodeGate node, WritableCheck writable, INodeStatusSource status, NodeMeters meters)
{
    private const string Json = "application/json";
    private const string SerializableRead = "serializable_read";
    private const string LinearizableRead = "linearizable_read";
    private const string DataCorruption = "data_corruption";
    private const string NonLearner = "non_learner";

    private static string[] AllAlarms { get; } = [.. Enum.GetValues<AlarmKind>().Select(NodeStatus.NameOf)];

    public static IEndpointConventionBuilder Map(IEndpointRouteBuilder endpoints, ServedPorts clientPorts)
    {
        var services = endpoints.ServiceProvider;
        var status = services.GetRequiredService<INodeStatusSource>();
        var meters = services.GetRequiredService<NodeMeters>();
        var writable = ActivatorUtilities.CreateInstance<WritableCheck>(services);
        var pages = new ClientPortPages(
            services.GetRequiredService<EtcdStore>(), services.GetRequiredService<NodeGate>(), writable, status, meters);
        var logs = services.GetRequiredService<LogRing>();
        var events = services.GetRequiredService<EventCounters>();
        var group = endpoints.MapGroup("");
        group.WithMetadata(clientPorts);
        group.MapGet("/health", (RequestDelegate)pages.WriteHealthAsync);
        group.MapGet("/livez/{check?}", (RequestDelegate)(http => pages.WriteChecksAsync(http, "livez", SerializableRead)));
        group.MapGet("/readyz/{check?}", (RequestDelegate)(http =>
            pages.WriteChecksAsync(http, "readyz", DataCorruption, SerializableRead, LinearizableRead, NonLearner, WritableCheck.Name)));
        group.MapGet("/version", (RequestDelegate)(http => WriteAsync(http, Json, Versions())));
        group.MapGet("/metrics", CreateMetricsHandler(status, logs, events, meters));
        group.MapGet("/debug/vars", (RequestDelegate)(http => WriteAsync(http, Json, NodeJson.Serialize(status.Current))));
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
        var reason = !isSerializable && status.Current.Leader is null
            ? "RAFT NO LEADER"
            : await ProbeStoreAsync(isSerializable, [.. query["exclude"].OfType<string>()], http.RequestAborted);
        http.Response.StatusCode = reason.Length == 0 ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
        (reason.Length == 0 ? meters.HealthSuccesses : meters.HealthFailures).Add();
        var health = new JsonObject { ["health"] = reason.Length == 0 ? "true" : "false", ["reason"] = reason };
        await WriteAsync(http, Json, health.ToJsonString());
    }

    // As in Kubernetes, there is a path for each check, ?verbose lists all checks, and ?exclude leaves some out.
    private async Task WriteChecksAsync(HttpContext http, string name, params string[] checks)
    {
        var query = http.Request.Query;
        var selected = http.Request.RouteValues["check"] as string;
        if (selected is not null && !checks.Contains(selected))
        {
            http.Response.StatusCode = StatusCodes.Status404NotFound;
            await WriteAsync(http, PlainText, $"There is no check '{selected}'. There are {string.Join(", ", checks)}.\n");
            return;
        }

        var text = new StringBuilder();
        var isHealthy = true;

        // A standby is ready although it is not writable.
        var included = checks.Where(check => check != WritableCheck.Name && !query["exclude"].Contains(check));
        foreach (var check in selected is null ? included : [selected])
        {
            // A node that does not accept requests yet (IsOpen) may be waiting for a quorum. It is alive: a restart would not help.
            var reason = name == "livez" && !node.IsOpen ? string.Empty : await CheckAsync(check, query, http.RequestAborted);
            isHealthy &= reason.Length == 0;
            text.Append(reason.Length == 0 ? $"[+]{check} ok\n" : $"[-]{check} failed: {reason}\n");
        }

        http.Response.StatusCode = isHealthy ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
        text.Append(isHealthy ? "ok\n" : $"{name} check failed\n");
        await WriteAsync(http, PlainText, isHealthy && !query.ContainsKey("verbose") ? "ok\n" : text.ToString());
    }

    private async Task<string> CheckAsync(string check, IQueryCollection query, CancellationToken cancellationToken) => check switch
    {
        WritableCheck.Name => await writable.RunAsync(
            query["exclude"].Contains(NodeStatus.NameOf(AlarmKind.StoreFull), StringComparer.OrdinalIgnoreCase), cancellationToken),
        NonLearner => status.Current.AwaitsPromotion ? "not supported for learner" : string.Empty,
        DataCorruption => (await ProbeStoreAsync(isSerializable: true, [NodeStatus.NameOf(AlarmKind.StoreFull)], cancellationToken))
            .Replace("ALARM", "alarm activated:", StringComparison.Ordinal),
        _ => await ProbeStoreAsync(isSerializable: check == SerializableRead, AllAlarms, cancellationToken),
    };

    // The reason of a failure; empty when the store responds and has no alarms, apart from the excluded ones.
    private async Task<string> ProbeStoreAsync(bool isSerializable, string[] excluded, CancellationToken cancellationToken)
    {
        if (store.HasRecentPut || !node.IsOpen)
        {
            return node.IsOpen ? string.Empty : $"RANGE ERROR:{EtcdStatus.NoLeader.Detail}";
        }

        var kind = isSerializable ? RequestKind.SerializableRead : RequestKind.LinearizableRead;
        try
        {
            var statistics = await store.RunAsync<StatisticsResult>(Credentials.Node, new StatisticsOperation(), kind, cancellationToken);
            return statistics.Alarms
                .Select(alarm => NodeStatus.NameOf(alarm.Kind))
                .Where(alarm => !excluded.Contains(alarm, StringComparer.OrdinalIgnoreCase))
                .Select(alarm => $"ALARM {alarm}")
                .FirstOrDefault(string.Empty);
        }
        catch (RpcException failure)
        {
            return $"RANGE ERROR:{failure.Status.Detail}";
        }
    }
}
