using System.Text.Json.Nodes;
using k8s.Models;
using Paxos.Kubernetes;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Cli.Kubernetes;

/// <summary>The operator's Deployments, which show whether an operator manages the cluster.</summary>
/// <param name="Deployments">Deployments that may manage the cluster; null if they could not be read.</param>
/// <param name="Obstacle">The reason why they could not be read; empty otherwise.</param>
internal sealed record OperatorPresence(IReadOnlyList<JsonObject>? Deployments, string Obstacle)
{
    /// <summary>The label that the chart and the manifests give the operator.</summary>
    public const string Selector = $"app.kubernetes.io/name={ObjectMetadata.FieldManager}";
    private const string WatchVariable = "WATCH_NAMESPACE";

    /// <summary>Whether the cluster's own operator renews its lease; null if that is unknown.</summary>
    public bool? IsLeaseRenewed { get; init; }

    /// <summary>Whether an operator runs; null if that is unknown.</summary>
    public bool? Runs => IsLeaseRenewed ?? HasReadyPod;

    public bool? HasReadyPod => Deployments?.Any(item => ReadyOf(item) > 0);

    /// <summary>The number of ready replicas.</summary>
    public static int ReadyOf(JsonObject deployment) => (int?)deployment["status"]?["readyReplicas"] ?? 0;

    /// <summary>The number of desired replicas.</summary>
    public static int WantedOf(JsonObject deployment) => (int?)deployment["spec"]?["replicas"] ?? 1;

    public static string NameOf(JsonObject deployment) => $"{deployment["metadata"]?["namespace"]}/{deployment["metadata"]?["name"]}";

    /// <summary>Lists the operator's Deployments in all namespaces, or in the cluster's namespace if RBAC forbids that.</summary>
    public static async Task<OperatorPresence> FindAsync(ClusterApi api, CancellationToken cancellationToken)
    {
        try
        {
            return SelectWatching(await ListAsync(api, null, cancellationToken), api.Target.Namespace);
        }
        catch (ApiServerException failure)
        {
            return await FindInNamespaceAsync(api, failure.Detail, cancellationToken);
        }
    }

    // When only the cluster's own namespace can be read, an operator may still run in another one.
    private static async Task<OperatorPresence> FindInNamespaceAsync(ClusterApi api, string listError, CancellationToken cancellationToken)
    {
        try
        {
            var found = SelectWatching(await ListAsync(api, api.Target.Namespace, cancellationToken), api.Target.Namespace);
            return found.Deployments!.Count > 0 ? found : new OperatorPresence(null, listError);
        }
        catch (ApiServerException)
        {
            return new OperatorPresence(null, listError);
        }
    }

    private static Task<IReadOnlyList<JsonObject>> ListAsync(ClusterApi api, string? @namespace, CancellationToken cancellationToken) =>
        api.ListAsync(EntityType.Of<V1Deployment>(), @namespace, Selector, null, cancellationToken);

    private static OperatorPresence SelectWatching(IReadOnlyList<JsonObject> deployments, string @namespace) =>
        new([.. deployments.Where(item => WatchedBy(item) is var watched && (watched is [] || watched.Contains(@namespace)))], "");

    // The namespaces that an operator is restricted to; empty if it manages all.
    private static string[] WatchedBy(JsonObject deployment) => (deployment["spec"]?["template"]?["spec"]?["containers"] as JsonArray ?? [])
        .SelectMany(container => container?["env"] as JsonArray ?? [])
        .Where(variable => (string?)variable?["name"] == WatchVariable)
        .Select(variable => (string?)variable!["value"] ?? "")
        .Select(list => list.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        .FirstOrDefault() ?? [];
}
