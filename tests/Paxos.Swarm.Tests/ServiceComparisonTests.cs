using System.Text.Json.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm.Tests;

/// <summary>Compares with services that an engine 20.10 showed for the documented stack of version 0.1.0.</summary>
public sealed class ServiceComparisonTests
{
    /// <summary>The fields that differ in version 0.1.0.</summary>
    private static readonly string[] Since =
    [
        "PAXOS_AUTO_COMPACTION_MODE", "PAXOS_AUTO_COMPACTION_RETENTION", "PAXOS_QUOTA_COMPACTION", "Healthcheck.Interval",
        "LogDriver.Name", "LogDriver.Options.max-file", "LogDriver.Options.max-size",
    ];

    private readonly StackPlan stack = StackGenerator.Generate(Documented());

    [Theory]
    [InlineData(0, "acceptor1")]
    [InlineData(1, "client1", "PAXOS_ADVERTISE_CLIENT_URLS", "Networks.0.Aliases")]
    public void What_an_engine_keeps_of_a_stack_is_what_the_stack_says(int index, string node, params string[] more)
    {
        var differences = Compare(node, Running(index));

        Assert.Equal(Since.Concat(more).Order(), differences.Select(difference => difference.Field).Order());
        Assert.All(differences, difference => Assert.True(difference.Restarts));
    }

    public static TheoryData<string, string, string, bool> Changes => new()
    {
        { "TaskTemplate.Resources.Limits.MemoryBytes", "1", "Resources.Limits.MemoryBytes", true },
        { "TaskTemplate.Resources.Reservations.NanoCPUs", "1", "Resources.Reservations.NanoCPUs", true },
        { "TaskTemplate.ContainerSpec.Env", """["EXTRA=1"]""", "EXTRA", true },
        { "TaskTemplate.ContainerSpec.Labels.team", "\"storage\"", "Labels.team", true },
        { "TaskTemplate.ContainerSpec.Healthcheck.Timeout", "1", "Healthcheck.Timeout", true },
        { "TaskTemplate.ContainerSpec.User", "\"root\"", "User", true },
        { "TaskTemplate.ContainerSpec.Mounts", "[]", "Mounts./data.Type", true },
        { "TaskTemplate.Networks", "[]", "Networks.0.Aliases", true },
        { "EndpointSpec.Ports", "[]", "EndpointSpec.Ports.8000.PublishedPort", true },
        { "EndpointSpec.Mode", "\"vip\"", "EndpointSpec.Mode", true },
        { "TaskTemplate.Placement.Constraints", """["node.hostname == other"]""", "Placement.Constraints", false },
        { "UpdateConfig.Monitor", "1", "UpdateConfig.Monitor", false },
        { "Labels.team", "\"storage\"", "Labels.team", false },
        { "Mode.Replicated.Replicas", "0", "Mode.Replicated.Replicas", false },
    };

    [Theory]
    [MemberData(nameof(Changes))]
    public void Whatever_somebody_changed_is_found_and_whether_it_restarts_the_node(string path, string value, string field, bool restarts)
    {
        var running = Running(0);
        var names = path.Split('.');
        names[..^1].Aggregate(running, (node, name) => node[name]!)[names[^1]] = JsonNode.Parse(value);

        Assert.Contains(new ServiceDifference(field, restarts), Compare("acceptor1", running));
    }

    // A deployment of all such services at once would stop the store.
    [Fact]
    public void A_new_label_restarts_a_node_whose_variables_an_upgrade_has_shuffled()
    {
        var plan = stack.Services[0];
        var running = DockerServiceSpec.FromPlan(plan);
        var container = running["TaskTemplate"]!["ContainerSpec"]!;
        container["Env"] = new JsonArray([.. container["Env"]!.AsArray().Reverse().Select(variable => variable!.DeepClone())]);
        Assert.Empty(Compare(plan.Name, running));

        running["Labels"]!["team"] = "storage";

        Assert.Equal([new("Labels.team", Restarts: true)], Compare(plan.Name, running));
    }

    private static PaxosCluster Documented()
    {
        var cluster = new StackCase("documented").Read();
        return cluster with { Spec = cluster.Spec with { Version = "0.8.0", Page = new() } };
    }

    private IReadOnlyList<ServiceDifference> Compare(string node, JsonNode running) =>
        ServiceComparison.Compare(stack.Services.Single(service => service.Name == node), running);

    private static JsonNode Running(int index) => JsonNode.Parse(
        File.ReadAllText(Path.Combine(Repository.Root, "tests", "Paxos.Swarm.Tests", "Engine", "released.json"))
            .Replace("0.1.0", "0.8.0", StringComparison.Ordinal))![index]!;
}
