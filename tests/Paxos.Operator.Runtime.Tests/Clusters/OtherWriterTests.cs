using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;

namespace Paxos.Operator.Runtime.Tests.Clusters;

/// <summary>An operator among others who write: webhooks, people with kubectl, another operator.</summary>
[Trait("Area", "kubernetes")]
public sealed class OtherWriterTests
{
    [LongFact]
    public async Task Webhooks_that_add_and_change_things_neither_keep_the_operator_busy_nor_stop_an_upgrade()
    {
        await using var simulation = await SimulatedKubernetes.StartAsync();
        await using var webhook = await InjectingWebhook.StartAsync(simulation.Api);
        await simulation.ApplyAsync();
        await simulation.StartOperatorAsync();
        await simulation.UntilAsync(IsReady);

        await simulation.ApplyAsync("0.8.1");
        await simulation.UntilAsync(resource => IsReady(resource) && Current(resource) == "0.8.1");
        Assert.All(await simulation.ImagesAsync(), image => Assert.EndsWith(":0.8.1", image, StringComparison.Ordinal));
        Assert.Equal(10, simulation.Nodes.Stopped.Count);

        // Each of the six workloads is tried again after 5 s at the earliest, and each pause is twice the one before. How far the clock
        // moves during the passes depends on the machine, so the bound follows from it.
        var start = simulation.Clock.GetUtcNow();
        simulation.Faults.ForgetRequests();
        await simulation.PassesAsync(15);
        var writes = simulation.Faults.Requests.Count(request => request is { IsWrite: true, Resource: "statefulsets.apps" });
        var seconds = (simulation.Clock.GetUtcNow() - start).TotalSeconds;
        Assert.True(writes <= 6 * (1 + (int)Math.Log2(1 + (seconds / 5))), $"{writes} writes in {seconds:0} s");
        await simulation.UntilAsync(resource => Advice(resource).Contains("a webhook changes it", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_field_that_a_user_adds_with_kubectl_stays_and_causes_no_write()
    {
        await using var simulation = await ReadyAsync();
        await simulation.PassesAsync(2);
        simulation.Faults.ForgetRequests();

        var path = $"{Kind.StatefulSet.PathOf(simulation.Api.Namespace, "paxos-client")}?fieldManager=kubectl-set";
        await simulation.Api.SendAsync(HttpMethod.Patch, path, """
            {"spec": {"template": {"spec": {"containers": [{"name": "node", "env": [{"name": "HTTP_PROXY", "value": "http://proxy"}]}]}}}}
            """, "application/strategic-merge-patch+json");
        await simulation.PassesAsync(10);

        Assert.DoesNotContain(simulation.Faults.Requests, request => request.IsWrite);
        Assert.Contains(
            "HTTP_PROXY", (await simulation.Api.GetAsync(Kind.StatefulSet, "paxos-client")).ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_pod_that_changed_since_it_was_read_is_deleted_in_the_next_pass_without_a_warning()
    {
        await using var simulation = await ReadyAsync();
        simulation.Faults.Answer(request => request is { Verb: "delete", Resource: "pods" }, 409, times: 3);

        await simulation.ApplyAsync("0.8.1");
        await simulation.UntilAsync(resource => IsReady(resource) && Current(resource) == "0.8.1");

        Assert.DoesNotContain(await simulation.Api.ListAsync(Kind.Event), one => (string?)one["reason"] == "ActionFailed");
    }

    [Fact]
    public async Task Of_two_operators_the_first_manages_the_cluster_and_the_second_takes_over_when_it_has_stopped()
    {
        await using var simulation = await SimulatedKubernetes.StartAsync();
        await simulation.ApplyAsync();
        await simulation.StartOperatorAsync("first");
        Assert.Equal("first/paxos-operator", KeptBy(await simulation.UntilAsync(IsReady)));

        // The clock stands still meanwhile: it would fly past the time for an answer, and the network does not.
        await simulation.StartOperatorAsync("second");
        await simulation.UntilObservedAsync(resource => KeptBy(resource) == "first/paxos-operator (asked by second/paxos-operator)");
        await simulation.ApplyAsync("0.8.1");
        await simulation.UntilObservedAsync(resource => KeptBy(resource) == "first/paxos-operator" && Current(resource) == "0.8.1");

        await simulation.StopOperatorAsync("first");
        simulation.Hurry();
        await simulation.UntilAsync(resource =>
            KeptBy(resource) == "second/paxos-operator" && IsReady(resource) && Current(resource) == "0.8.1");
        Assert.Equal(10, simulation.Nodes.Stopped.Count);

        await simulation.StartOperatorAsync("first");
        await simulation.UntilObservedAsync(resource => KeptBy(resource) == "second/paxos-operator (asked by first/paxos-operator)");
    }

    // The worst moment: the first has just confirmed that it runs.
    [Fact]
    public async Task The_second_operator_asks_again_two_minutes_after_the_first_is_uninstalled_and_then_takes_over()
    {
        await using var simulation = await SimulatedKubernetes.StartAsync();
        await simulation.ApplyAsync();
        await simulation.StartOperatorAsync("first");
        await simulation.UntilAsync(IsReady);
        await simulation.StartOperatorAsync("second");
        await simulation.UntilObservedAsync(IsAsked);
        await simulation.UntilAsync(resource => KeptBy(resource) == "first/paxos-operator");
        await simulation.RunUntilAsync(simulation.Nodes.UntilProbedAsync(simulation.Nodes.Probes + 10));

        await simulation.StopOperatorAsync("first");
        await simulation.Api.DeleteAsync(Kind.Budget, "paxos-acceptor");
        simulation.Skip(TimeSpan.FromMinutes(2));
        await simulation.UntilAsync(IsAsked);
        Assert.Null(await simulation.Api.FindAsync(Kind.Budget, "paxos-acceptor"));
        simulation.Hurry();

        await simulation.UntilAsync(resource => KeptBy(resource) == "second/paxos-operator" && IsReady(resource));
        Assert.NotNull(await simulation.Api.FindAsync(Kind.Budget, "paxos-acceptor"));
        Assert.Empty(simulation.Nodes.Stopped);

        static bool IsAsked(JsonObject resource) => KeptBy(resource) == "first/paxos-operator (asked by second/paxos-operator)";
    }

    private static async Task<SimulatedKubernetes> ReadyAsync()
    {
        var simulation = await SimulatedKubernetes.StartAsync();
        await simulation.ApplyAsync();
        await simulation.StartOperatorAsync();
        await simulation.UntilAsync(IsReady);
        return simulation;
    }

    private static bool IsReady(JsonObject resource) => resource.Is("Ready");

    private static string? Current(JsonObject resource) => (string?)resource["status"]?["version"]?["target"];

    private static string? KeptBy(JsonObject resource) => (string?)resource["status"]?["keptBy"];

    private static string Advice(JsonObject resource) => (string?)(resource["status"]?["conditions"] as JsonArray ?? [])
        .FirstOrDefault(one => (string?)one!["type"] == "Advice")?["message"] ?? "";
}
