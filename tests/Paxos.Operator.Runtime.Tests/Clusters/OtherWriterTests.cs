using System.Text.Json.Nodes;
using Paxos.ApiServer.Resources;

namespace Paxos.Operator.Runtime.Tests.Clusters;

/// <summary>An operator among others who write: webhooks, people with kubectl, another operator.</summary>
public sealed class OtherWriterTests
{
    private const string Sample = "documented.yaml";
    private const string Name = "paxos";

    [Fact]
    public async Task Webhooks_that_add_and_change_things_neither_keep_the_operator_busy_nor_stop_an_upgrade()
    {
        await using var simulation = await SimulatedKubernetes.StartAsync();
        simulation.Server.Writer.AddWebhook(Inject);
        simulation.Apply(Sample);
        await simulation.StartOperatorAsync();
        await simulation.UntilAsync(Name, IsReady);

        simulation.Apply(Sample, spec => spec with { Version = "0.2.0" });
        await simulation.UntilAsync(Name, resource => IsReady(resource) && Current(resource) == "0.2.0");
        Assert.All(simulation.Images, image => Assert.EndsWith(":0.2.0", image, StringComparison.Ordinal));
        Assert.Equal(10, simulation.Nodes.Stopped.Count);

        // The six workloads are tried again, ever more seldom; within five minutes from here on that is a few times.
        simulation.Server.Faults.ForgetRequests();
        await simulation.PassesAsync(15);
        Assert.InRange(
            simulation.Server.Faults.Requests.Count(request => request is { IsWrite: true, Resource: "statefulsets.apps" }), 0, 30);
        await simulation.UntilAsync(Name, resource => Advice(resource).Contains("a webhook does it", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_field_that_a_user_adds_with_kubectl_stays_and_causes_no_write()
    {
        await using var simulation = await ReadyAsync();
        await simulation.PassesAsync(2);
        simulation.Server.Faults.ForgetRequests();

        simulation.Change(BuiltIns.StatefulSet, "paxos-client", "kubectl-set", """
            {"spec": {"template": {"spec": {"containers": [{"name": "node", "env": [{"name": "HTTP_PROXY", "value": "http://proxy"}]}]}}}}
            """);
        await simulation.PassesAsync(10);

        Assert.DoesNotContain(simulation.Server.Faults.Requests, request => request.IsWrite);
        Assert.Contains(
            "HTTP_PROXY", simulation.FindObject(BuiltIns.StatefulSet, "paxos-client")!.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_pod_that_changed_since_it_was_read_is_deleted_in_the_next_pass_without_a_warning()
    {
        await using var simulation = await ReadyAsync();
        simulation.Server.Faults.Answer(request => request is { Verb: "delete", Resource: "pods" }, 409, times: 3);

        simulation.Apply(Sample, spec => spec with { Version = "0.2.0" });
        await simulation.UntilAsync(Name, resource => IsReady(resource) && Current(resource) == "0.2.0");

        Assert.False(simulation.HasEvent("ActionFailed"));
    }

    [Fact]
    public async Task Of_two_operators_the_first_manages_the_cluster_and_the_second_takes_over_when_it_has_stopped()
    {
        await using var simulation = await SimulatedKubernetes.StartAsync();
        simulation.Apply(Sample);
        await simulation.StartOperatorAsync("first");
        await simulation.UntilAsync(Name, IsReady);
        Assert.Equal("first/paxos-operator", KeptBy(simulation.Find(Name)!));

        // The clock stands still meanwhile: it would fly past the time for an answer, and the network does not.
        await simulation.StartOperatorAsync("second");
        await simulation.UntilObservedAsync(Name, resource => KeptBy(resource) == "first/paxos-operator (asked by second/paxos-operator)");
        simulation.Apply(Sample, spec => spec with { Version = "0.2.0" });
        await simulation.UntilObservedAsync(Name, resource => KeptBy(resource) == "first/paxos-operator" && Current(resource) == "0.2.0");

        await simulation.StopOperatorAsync("first");
        await simulation.UntilAsync(Name, resource =>
            KeptBy(resource) == "second/paxos-operator" && IsReady(resource) && Current(resource) == "0.2.0");
        Assert.Equal(10, simulation.Nodes.Stopped.Count);

        await simulation.StartOperatorAsync("first");
        await simulation.UntilObservedAsync(Name, resource => KeptBy(resource) == "second/paxos-operator (asked by first/paxos-operator)");
    }

    // What a service mesh and a platform that sets its own requests do, to workloads and to pods.
    private static void Inject(ResourceType type, JsonObject value)
    {
        var template = type == BuiltIns.StatefulSet ? value["spec"]!["template"] : type == BuiltIns.Pod ? value : null;
        if (template?["spec"]!["containers"] is JsonArray containers)
        {
            containers[0]!["resources"] = JsonNode.Parse("""{"requests": {"cpu": "777m"}}""");
            if (containers.All(one => (string?)one!["name"] != "sidecar"))
            {
                containers.Add(JsonNode.Parse("""{"name": "sidecar", "image": "mesh/proxy:1"}"""));
            }
        }
    }

    private static async Task<SimulatedKubernetes> ReadyAsync()
    {
        var simulation = await SimulatedKubernetes.StartAsync();
        simulation.Apply(Sample);
        await simulation.StartOperatorAsync();
        await simulation.UntilAsync(Name, IsReady);
        return simulation;
    }

    private static bool IsReady(JsonObject resource) => SimulatedKubernetes.Is(resource, "Ready");

    private static string? Current(JsonObject resource) => (string?)resource["status"]?["version"]?["target"];

    private static string? KeptBy(JsonObject resource) => (string?)resource["status"]?["keptBy"];

    private static string Advice(JsonObject resource) => (string?)(resource["status"]?["conditions"] as JsonArray ?? [])
        .FirstOrDefault(one => (string?)one!["type"] == "Advice")?["message"] ?? "";
}
