using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;
using Paxos.Deployment.Nodes;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>The operator's pods among services, evictions and memory limits.</summary>
public sealed class PodTests : RealHostsTests
{
    private const string Name = "orders";

    /// <summary>How late a host's proxy hears that an endpoint is gone.</summary>
    private static readonly TimeSpan Lateness = TimeSpan.FromSeconds(2);

    [LocalFact]
    public async Task Callers_that_hear_late_of_an_evicted_client_node_are_not_refused_and_the_budget_keeps_the_other()
    {
        var (cluster, api) = (new TestCluster(Testbed, Name), Hosts.Api);
        await cluster.ApplyAsync(Manifests.Open(Name, Versions, clients: 2));
        await cluster.UntilReadyAsync();
        await api.UntilAsync(Kind.Budget, $"{Name}-client", budget => (int?)budget["status"]?["disruptionsAllowed"] == 1);
        await api.UntilAsync(Kind.EndpointSlice, slices => Endpoints(slices).Count == 2);
        var first = await api.GetAsync(Kind.Pod, $"{Name}-client-1");
        using var replaced = new CancellationTokenSource();
        var calling = CallAsync(api, replaced.Token);

        await EvictAsync(api, $"{Name}-client-1");
        var refusal = await Assert.ThrowsAsync<HttpRequestException>(() => EvictAsync(api, $"{Name}-client-2"));
        await api.UntilAsync(Kind.Pod, first.Name, pod => pod.Uid != first.Uid && pod.Is("Ready"));
        await replaced.CancelAsync();

        Assert.Equal(HttpStatusCode.TooManyRequests, refusal.StatusCode);
        Assert.Empty(await calling);
    }

    [LocalFact(isLong: true)]
    public async Task A_node_beyond_its_memory_limit_is_killed_and_reported_and_runs_with_a_larger_one()
    {
        var cluster = new TestCluster(Testbed, Name);
        await cluster.ApplyAsync(Manifests.Open(Name, Versions).Replace(
            "clients: {", "clients: {resources: {requests: {memory: 10Mi}, limits: {memory: 10Mi}}, ", StringComparison.Ordinal));

        await cluster.UntilAsync("the limit is named", resource => resource["status"]?.ToJsonString().Contains(
            "client1 ran out of memory at its limit of 10Mi. Raise spec.clients.resources", StringComparison.Ordinal) == true);

        await cluster.PatchAsync("""{"clients": {"resources": {"limits": {"memory": "300Mi"}}}}""");
        await cluster.UntilReadyAsync();
    }

    private static Task<JsonObject> EvictAsync(ApiClient api, string pod) => api.SendAsync(
        HttpMethod.Post,
        Kind.Pod.PathOf(api.Namespace, $"{pod}/eviction"),
        $"apiVersion: policy/v1\nkind: Eviction\nmetadata: {{name: {pod}}}",
        "application/yaml");

    private static List<string> Endpoints(IEnumerable<JsonObject> slices) =>
    [
        .. slices.Where(slice => (string?)slice["metadata"]!["labels"]!["kubernetes.io/service-name"] == $"{Name}-client")
            .SelectMany(slice => slice["endpoints"] as JsonArray ?? [])
            .Where(endpoint => (bool?)endpoint!["conditions"]!["ready"] == true)
            .Select(endpoint => (string)endpoint!["addresses"]![0]!),
    ];

    // Dials every address that was an endpoint a moment ago, and returns those that refused.
    private static async Task<List<string>> CallAsync(ApiClient api, CancellationToken end)
    {
        var (refused, published) = (new List<string>(), new Dictionary<string, long>());
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (!end.IsCancellationRequested)
        {
            var asked = Stopwatch.GetTimestamp();
            Endpoints(await api.ListAsync(Kind.EndpointSlice)).ForEach(address => published[address] = asked);
            foreach (var (address, _) in published.Where(pair => Stopwatch.GetElapsedTime(pair.Value) < Lateness))
            {
                using var caller = new TcpClient();
                if (await Record.ExceptionAsync(() => caller.ConnectAsync(address, NodeImage.ClientPort)) is { } failure)
                {
                    refused.Add($"{address}: {failure.Message}");
                }
            }

            await pace.WaitForNextTickAsync(CancellationToken.None);
        }

        return refused;
    }
}
