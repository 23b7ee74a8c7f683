using System.Text.Json.Nodes;
using k8s.Models;
using Paxos.Kubernetes;

namespace Paxos.Cli.Kubernetes;

/// <summary>A Kubernetes event, with its repetitions merged.</summary>
internal sealed record RecentEvent(DateTimeOffset LastSeen, string Type, string Reason, long Count, string Message)
{
    /// <summary>Reads the newest events of an object, oldest first.</summary>
    /// <param name="uid">The object's <c>metadata.uid</c>.</param>
    /// <exception cref="ApiServerException">The request failed.</exception>
    public static async Task<IReadOnlyList<RecentEvent>> ReadAsync(
        ClusterApi api, string uid, int countMax, CancellationToken cancellationToken)
    {
        var events = await api.ListAsync(
            EntityType.Of<Corev1Event>(), api.Target.Namespace, null, $"involvedObject.uid={uid}", cancellationToken);
        return
        [
            .. events.Select(FromJson)
                .GroupBy(one => (one.Type, one.Reason, one.Message))
                .Select(same => same.MaxBy(one => one.LastSeen)! with { Count = same.Sum(one => one.Count) })
                .OrderBy(one => one.LastSeen)
                .ThenBy(one => one.Reason, StringComparer.Ordinal)
                .TakeLast(countMax),
        ];
    }

    private static RecentEvent FromJson(JsonObject one) => new(
        ParseTime(one["series"]?["lastObservedTime"]) ?? ParseTime(one["lastTimestamp"]) ?? ParseTime(one["eventTime"])
            ?? ParseTime(one["metadata"]?["creationTimestamp"]) ?? DateTimeOffset.MinValue,
        (string?)one["type"] ?? "",
        (string?)one["reason"] ?? "",
        (long?)one["series"]?["count"] ?? (long?)one["count"] ?? 1,
        (string?)one["message"] ?? "");

    private static DateTimeOffset? ParseTime(JsonNode? value) =>
        DateTimeOffset.TryParse(value?.ToString(), System.Globalization.CultureInfo.InvariantCulture, out var time) ? time : null;
}
