using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;

namespace Paxos.Operator.EndToEnd.Tests.Clusters;

/// <summary>Every status that a cluster gets from some moment on, including those too brief for polling to see.</summary>
internal sealed class StatusHistory(TestCluster cluster, string resourceVersion)
{
    public static async Task<StatusHistory> StartAsync(TestCluster cluster) =>
        new(cluster, VersionOf(JsonNode.Parse(await cluster.KubectlAsync("get", "--raw", PathOf(cluster)))!));

    /// <summary>Returns the statuses in order, up to that of the first version of the resource for which a condition holds.</summary>
    public async Task<IReadOnlyList<JsonNode>> ReadUntilAsync(string what, Func<JsonObject, bool> holds)
    {
        List<JsonNode> statuses = [];
        await cluster.EventuallyAsync(what, async () =>
        {
            foreach (var change in await WatchAsync())
            {
                Assert.True((string?)change["type"] == "MODIFIED", $"The watch of {cluster.Name} reports {change}");
                var resource = change["object"]!.AsObject();
                resourceVersion = VersionOf(resource);
                statuses.Add(resource["status"]!);
                if (holds(resource))
                {
                    return true;
                }
            }

            return false;
        });
        return statuses;
    }

    private static string PathOf(TestCluster cluster) =>
        $"{Kind.Cluster.PathOf(cluster.Namespace)}?fieldSelector=metadata.name%3D{cluster.Name}";

    private static string VersionOf(JsonNode resource) => (string)resource["metadata"]!["resourceVersion"]!;

    // kubectl works on every testbed, but its output is read only when it ends. So each watch is short, and the next one resumes it.
    private async Task<IEnumerable<JsonNode>> WatchAsync()
    {
        var watch = $"{PathOf(cluster)}&watch=true&resourceVersion={resourceVersion}&timeoutSeconds=5";
        var lines = await cluster.KubectlAsync("get", "--raw", watch);
        return lines.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonNode.Parse(line)!);
    }
}
