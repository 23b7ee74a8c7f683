using System.Text.Json.Nodes;

namespace Paxos.ApiServer.Tests;

/// <summary>The endpoints that a service publishes for its pods.</summary>
public sealed class EndpointTests
{
    private const string Pods = "api/v1/namespaces/default/pods";
    private const string Services = "api/v1/namespaces/default/services";
    private const string Slices = "apis/discovery.k8s.io/v1/namespaces/default/endpointslices";

    [Theory]
    [InlineData(0, "staying")]
    [InlineData(3600, "leaving", "staying")]
    public async Task A_pod_that_was_deleted_is_an_endpoint_for_as_long_as_callers_hear_late_of_it(int seconds, params string[] expected)
    {
        var settings = new ServerSettings { EndpointsDelay = TimeSpan.FromSeconds(seconds) };
        await using var server = await LoopbackApiServer.StartAsync(settings);
        server.Cluster.Staged.Decide = pod => Name(pod) == "unready" ? Controllers.PodState.NotReady : Controllers.PodState.Ready;
        var api = new ApiClient(server.Address);
        await api.CreateAsync(Services, """
            {"metadata": {"name": "front"},
              "spec": {"selector": {"app": "web"}, "ports": [{"name": "http", "port": 80, "targetPort": "web"}]}}
            """);
        foreach (var (name, app) in new[] { ("leaving", "web"), ("staying", "web"), ("unready", "web"), ("other", "db") })
        {
            await api.CreateAsync(Pods, Pod(name, app));
        }

        await server.Cluster.RestAsync();
        Assert.Equal(["leaving", "staying"], await NamesAsync(api));

        await api.SendAsync(HttpMethod.Delete, $"{Pods}/leaving");
        await server.Cluster.RestAsync();

        Assert.Equal(expected, await NamesAsync(api));
        var slice = (await api.GetAsync($"{Slices}?labelSelector=kubernetes.io/service-name=front"))["items"]![0]!;
        Assert.Equal(8080, slice["ports"]![0]!["port"].AsInt());
        var staying = slice["endpoints"]!.AsArray().Single(endpoint => (string?)endpoint!["targetRef"]!["name"] == "staying")!;
        Assert.Equal((string?)(await api.GetAsync($"{Pods}/staying"))["status"]!["podIP"], (string?)staying["addresses"]![0]);

        await api.SendAsync(HttpMethod.Delete, $"{Services}/front");
        await server.Cluster.RestAsync();
        Assert.Empty((await api.GetAsync(Slices))["items"]!.AsArray());
    }

    private static async Task<IEnumerable<string?>> NamesAsync(ApiClient api)
    {
        var endpoints = (await api.GetAsync($"{Slices}/front"))["endpoints"]!.AsArray();
        return endpoints.Select(endpoint => (string?)endpoint!["targetRef"]!["name"]).Order();
    }

    private static string? Name(JsonObject pod) => (string?)pod["metadata"]!["name"];

    private static string Pod(string name, string app) => $$"""
        {"metadata": {"name": "{{name}}", "labels": {"app": "{{app}}"} },
          "spec": {"containers": [{"name": "web", "image": "web:1", "ports": [{"name": "web", "containerPort": 8080}]}]} }
        """;
}
