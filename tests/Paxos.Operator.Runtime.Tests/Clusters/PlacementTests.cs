using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;

namespace Paxos.Operator.Runtime.Tests.Clusters;

/// <summary>Where the real scheduler puts nodes whose volumes stay on their first host.</summary>
[Trait("Area", "kubernetes")]
public sealed class PlacementTests
{
    private const string Successor = "paxos-acceptor12-0";

    [Fact]
    public async Task One_host_takes_every_node_at_once_and_a_second_host_keeps_none_from_its_volume()
    {
        await using var simulation = await SimulatedKubernetes.StartAsync(hosts: 2);
        await CordonAsync(simulation, HostName(simulation, 2), isCordoned: true);
        await simulation.Api.UntilAsync(Kind.Node, HostName(simulation, 2), IsTaintedAsCordoned);

        var status = (await FormAsync(simulation))["status"]!;

        Assert.Equal(0, (int)status["acceptors"]!["faultTolerance"]!);
        Assert.StartsWith("serves, none may fail: ", (string?)status["service"], StringComparison.Ordinal);
        Assert.Empty(simulation.Nodes.Stopped);
        await CordonAsync(simulation, HostName(simulation, 2), isCordoned: false);
        await simulation.Api.UntilAsync(Kind.Node, HostName(simulation, 2), host => host["spec"]!["taints"] is null);
        await RestartAsync(simulation, "paxos-acceptor1-0");
        await RestartAsync(simulation, "paxos-learner-1");
    }

    [Fact]
    public async Task An_acceptor_waits_for_a_host_that_is_full_for_a_moment()
    {
        await using var simulation = await StartWithFullHostAsync();

        await SetRoomAsync(simulation, pods: 110);
        var status = (await simulation.UntilAsync(resource => resource.Is("Ready")))["status"]!;

        Assert.Equal((1, "serves, and 1 may fail"), ((int)status["acceptors"]!["faultTolerance"]!, (string?)status["service"]));
    }

    [Fact]
    public async Task After_three_minutes_without_room_acceptors_share_a_host_and_the_status_says_so()
    {
        await using var simulation = await StartWithFullHostAsync();

        simulation.Skip(TimeSpan.FromMinutes(3));
        var resource = await simulation.UntilAsync(resource => resource.Is("Ready"));

        Assert.Equal(0, (int)resource["status"]!["acceptors"]!["faultTolerance"]!);
        Assert.Equal("HostShared", (string?)resource.Condition("Advice")!["reason"]);
        Assert.Empty(simulation.Nodes.Stopped);
    }

    [Theory]
    [InlineData("paxos-acceptor2-0")]
    [InlineData("paxos-learner-1")]
    public async Task The_cordoned_host_of_a_volume_is_named_as_the_way_out(string pod)
    {
        await using var simulation = await SimulatedKubernetes.StartAsync(hosts: 3);
        await FormAsync(simulation);
        var host = HostOf(await simulation.Api.GetAsync(Kind.Pod, pod))!;

        await CordonAsync(simulation, host, isCordoned: true);
        await simulation.Api.DeleteAsync(Kind.Pod, pod);
        await simulation.UntilAsync(resource => Says(resource, $"kubectl uncordon {host}."));

        await CordonAsync(simulation, host, isCordoned: false);
        await simulation.UntilAsync(resource => resource.Is("Ready"));
    }

    [Fact]
    public async Task A_successor_takes_no_host_of_an_acceptor_during_an_update_and_goes_to_the_one_that_is_uncordoned()
    {
        await using var simulation = await StartWithWaitingSuccessorAsync();

        // The operator asks for the acceptors only a leader with an address. The simulated nodes respond without a connection.
        await simulation.Api.MergeAsync(Kind.Pod, "paxos-proposer-1/status", """{"status": {"podIP": "127.213.7.3"}}""");
        var held = simulation.UntilObservedAsync(resource => Says(resource, "could take that of acceptor1"));
        await simulation.ApplyAsync("0.8.1");
        await simulation.RunUntilAsync(held);
        await simulation.RunUntilAsync(simulation.Api.UntilAsync(
            Kind.Pod, "paxos-proposer-2", pod => pod.ToJsonString().Contains(":0.8.1", StringComparison.Ordinal)));

        Assert.DoesNotContain(simulation.Nodes.Stopped, pod => pod.Contains("acceptor", StringComparison.Ordinal));
        await CordonAsync(simulation, HostName(simulation, 4), isCordoned: false);
        var placed = await simulation.Api.UntilAsync(Kind.Pod, Successor, pod => HostOf(pod) is not null);
        Assert.Equal(HostName(simulation, 4), HostOf(placed));

        // GKE Autopilot refuses this field below 500m of CPU.
        Assert.Null(placed["spec"]!["affinity"]!["podAntiAffinity"]!["requiredDuringSchedulingIgnoredDuringExecution"]);
    }

    [Fact]
    public async Task An_acceptor_whose_host_a_successor_has_taken_during_its_restart_still_returns_to_its_volume()
    {
        await using var simulation = await StartWithWaitingSuccessorAsync();
        var host = HostOf(await simulation.Api.GetAsync(Kind.Pod, "paxos-acceptor1-0"));

        await simulation.StopOperatorAsync();
        await simulation.Api.MergeAsync(Kind.StatefulSet, "paxos-acceptor1", """{"spec": {"replicas": 0}}""");
        await simulation.Api.UntilAsync(Kind.Pod, Successor, pod => HostOf(pod) == host);
        await simulation.Api.MergeAsync(Kind.StatefulSet, "paxos-acceptor1", """{"spec": {"replicas": 1}}""");

        Assert.Equal(host, HostOf(await simulation.Api.UntilAsync(Kind.Pod, "paxos-acceptor1-0", pod => pod.Is("Ready"))));
    }

    private static async Task<SimulatedKubernetes> StartWithFullHostAsync()
    {
        var simulation = await SimulatedKubernetes.StartAsync(hosts: 3);
        await SetRoomAsync(simulation, pods: 0);
        await BeginAsync(simulation);
        await simulation.RunUntilAsync(simulation.Api.UntilAsync(Kind.Pod, pods => pods.Any(IsKeptApart)
            && pods.Count(pod => pod.Name.Contains("acceptor", StringComparison.Ordinal) && HostOf(pod) is not null) == 2));
        return simulation;
    }

    private static async Task<SimulatedKubernetes> StartWithWaitingSuccessorAsync()
    {
        var simulation = await SimulatedKubernetes.StartAsync(hosts: 4);
        await CordonAsync(simulation, HostName(simulation, 4), isCordoned: true);
        await FormAsync(simulation);
        await simulation.Api.MergeAsync(Kind.Claim, "paxos-acceptor2-g1", """{"metadata": {"annotations": {"paxos.dev/move": "true"}}}""");
        await simulation.UntilAsync(resource => Says(resource, "kubectl uncordon HOST"));
        Assert.True(IsKeptApart(await simulation.Api.GetAsync(Kind.Pod, Successor)));
        return simulation;
    }

    private static async Task BeginAsync(SimulatedKubernetes simulation)
    {
        // New hosts are tainted until the controller manager has seen them.
        await simulation.Api.UntilAsync(Kind.Node, hosts => !hosts.Any(host =>
            host.Name.StartsWith(simulation.Api.Namespace, StringComparison.Ordinal)
            && host["spec"]!.ToJsonString().Contains("not-ready", StringComparison.Ordinal)));
        simulation.Nodes.Summary = new("Serves", 1, "serves, and 1 may fail");
        await simulation.ApplyAsync();
        await simulation.StartOperatorAsync();
    }

    private static async Task<JsonObject> FormAsync(SimulatedKubernetes simulation)
    {
        await BeginAsync(simulation);
        return await simulation.UntilAsync(resource => resource.Is("Ready"));
    }

    private static async Task RestartAsync(SimulatedKubernetes simulation, string name)
    {
        var former = await simulation.Api.DeleteAsync(Kind.Pod, name);
        await simulation.Api.UntilAsync(Kind.Pod, name, pod => pod.Uid != former.Uid && pod.Is("Ready"));
    }

    private static Task<JsonObject> CordonAsync(SimulatedKubernetes simulation, string host, bool isCordoned) =>
        simulation.Api.MergeAsync(Kind.Node, host, $$"""{"spec": {"unschedulable": {{(isCordoned ? "true" : "false")}} } }""");

    private static Task<JsonObject> SetRoomAsync(SimulatedKubernetes simulation, int pods) => simulation.Api.MergeAsync(
        Kind.Node, $"{HostName(simulation, 3)}/status", $$"""{"status": {"allocatable": {"pods": "{{pods}}"} } }""");

    private static string HostName(SimulatedKubernetes simulation, int number) => $"{simulation.Api.Namespace}-host{number}";

    private static string? HostOf(JsonObject pod) => (string?)pod["spec"]!["nodeName"];

    private static bool IsTaintedAsCordoned(JsonObject host) =>
        host["spec"]!.ToJsonString().Contains("node.kubernetes.io/unschedulable", StringComparison.Ordinal);

    private static bool IsKeptApart(JsonObject pod) =>
        ((string?)pod.Condition("PodScheduled")?["message"])?.Contains("topology spread", StringComparison.Ordinal) == true;

    private static bool Says(JsonObject resource, string words) => (resource["status"]?["conditions"] as JsonArray ?? [])
        .Any(condition => ((string)condition!["message"]!).Contains(words, StringComparison.Ordinal));
}
