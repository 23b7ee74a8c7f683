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
                .GroupBy(item => (item.Type, item.Reason, item.Message))
                .Select(duplicates => duplicates.MaxBy(item => item.LastSeen)! with { Count = duplicates.Sum(item => item.Count) })
                .OrderBy(item => item.LastSeen)
                .ThenBy(item => item.Reason, StringComparer.Ordinal)
                .TakeLast(countMax),
        ];
    }

    private static RecentEvent FromJson(JsonObject item) => new(
        ParseTime(item["series"]?["lastObservedTime"]) ?? ParseTime(item["lastTimestamp"]) ?? ParseTime(item["eventTime"])
            ?? ParseTime(item["metadata"]?["creationTimestamp"]) ?? DateTimeOffset.MinValue,
        (string?)item["type"] ?? "",
        (string?)item["reason"] ?? "",
        (long?)item["series"]?["count"] ?? (long?)item["count"] ?? 1,
        (string?)item["message"] ?? "");

    private static DateTimeOffset? ParseTime(JsonNode? value) =>
        DateTimeOffset.TryParse(value?.ToString(), System.Globalization.CultureInfo.InvariantCulture, out var time) ? time : null;
}
