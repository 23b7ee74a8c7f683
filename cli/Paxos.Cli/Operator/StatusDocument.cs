using System.Text.Json.Nodes;
using Paxos.Cli.Kubernetes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Reporting;

namespace Paxos.Cli.Operator;

/// <summary>
/// Formats a cluster's status as JSON; docs/reference/paxosctl.md describes the fields. It has times instead of ages, so that it changes
/// only when the cluster does.
/// </summary>
internal static class StatusDocument
{
    public static JsonObject FromFindings(ClusterFindings findings)
    {
        var cluster = findings.Cluster;
        var status = StatusJson.Write(findings.Status);

        // "service" is the nodes' one-sentence summary of availability. "keptBy" identifies the operator that manages the cluster.
        var document = new JsonObject
        {
            ["name"] = cluster.Metadata.Name,
            ["namespace"] = cluster.Metadata.Namespace,
            ["server"] = findings.Target.Connection.Host,
            ["createdAt"] = FormatTime(cluster.Metadata.CreationTimestamp),
            ["generation"] = cluster.Metadata.Generation,
            ["observedGeneration"] = findings.Status.ObservedGeneration,
            ["service"] = findings.Status.Service,
            ["keptBy"] = findings.Status.KeptBy,
            ["phase"] = findings.Status.Phase,
            ["ready"] = findings.Find(ConditionReport.Ready)?.Status == "True" && !findings.IsOutdated,
            ["quorumAvailable"] = findings.Find(ConditionReport.QuorumAvailable)?.Status == "True",
            ["clusterId"] = findings.Status.ClusterId,
            ["leader"] = Copy(status, "leader"),
            ["version"] = Copy(status, "version"),
            ["endpoints"] = Copy(status, "endpoints"),
            ["tls"] = cluster.Spec.Tls is { IsEnabled: true } tls
                ? new JsonObject { ["source"] = $"{tls.Source}", ["clients"] = $"{tls.Clients}", ["certificates"] = findings.Certificates }
                : null,
            ["roles"] = new JsonObject
            {
                ["acceptors"] = Copy(status, "acceptors"),
                ["proposers"] = Copy(status, "proposers"),
                ["learners"] = Copy(status, "learners"),
                ["clients"] = Copy(status, "clients"),
            },
            ["members"] = Copy(status, "members"),
            ["rollout"] = Copy(status, "rollout"),
            ["problems"] = new JsonArray([.. findings.Problems.Select(condition => Copy(status, condition))]),
            ["operator"] = Operator(findings.Operator),
            ["events"] = findings.Events is { } events ? new JsonArray([.. events.Select(Event)]) : null,
            ["nextSteps"] = new JsonArray([.. ClusterAdvice.FromFindings(findings).Select(step => new JsonObject
            {
                ["reason"] = step.Reason,
                ["text"] = step.Text,
            })]),
        };
        foreach (var (name, part) in status.Where(field => field.Key is "backup" or "restore" or "replica"))
        {
            document[name] = part?.DeepClone();
        }

        return document;
    }

    // "obstacle" is why the operator's Deployments could not be read. "ready" and "wanted" count replicas.
    private static JsonObject Operator(OperatorPresence presence) => new()
    {
        ["runs"] = presence.Runs,
        ["obstacle"] = presence.Obstacle.Length == 0 ? null : presence.Obstacle,
        ["deployments"] = presence.Deployments is { } deployments
            ? new JsonArray([.. deployments.Select(item => new JsonObject
            {
                ["namespace"] = (string?)item["metadata"]?["namespace"],
                ["name"] = (string?)item["metadata"]?["name"],
                ["ready"] = OperatorPresence.ReadyOf(item),
                ["wanted"] = OperatorPresence.WantedOf(item),
            })])
            : null,
    };

    private static JsonObject Event(RecentEvent item) => new()
    {
        ["lastSeen"] = FormatTime(item.LastSeen),
        ["type"] = item.Type,
        ["reason"] = item.Reason,
        ["count"] = item.Count,
        ["message"] = item.Message,
    };

    private static JsonNode? Copy(JsonObject status, string name) => status[name]?.DeepClone();

    private static JsonNode? Copy(JsonObject status, StatusCondition condition) => status["conditions"]!.AsArray()
        .First(item => (string?)item!["type"] == condition.Type)!.DeepClone();

    private static string? FormatTime(DateTimeOffset? time) =>
        time?.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", System.Globalization.CultureInfo.InvariantCulture);
}
