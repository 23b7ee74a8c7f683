using System.Runtime.Versioning;
using System.Text.Json.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm.Tests.Cli;

/// <summary>Which changes of the version <c>swarm upgrade</c> makes, on a fake engine.</summary>
[SupportedOSPlatform("linux")]
[Trait("Area", "slow")]
public sealed class ClusterVersionTests : IDisposable
{
    private readonly FakeDocker docker = new();

    public void Dispose() => docker.Dispose();

    [Theory]
    [InlineData("0.9.0", "0.9", "0.8.0", "cluster version is 0.9")]
    [InlineData("latest", "0.9", "0.8.0", "cluster version is 0.9")]
    [InlineData("0.9.0", "", "0.8.0", "none reports the cluster version")]
    [InlineData("0.8.0", "0.7", "0.7.0", "0.8.0 and later")]
    public async Task A_version_that_cannot_run_is_refused_before_a_node_stops(
        string running, string clusterVersion, string target, string words)
    {
        await using var client = await FakeClientNode.StartAsync();
        client.ClusterVersion = clusterVersion;
        docker.Run(FakeDocker.Documented(client.Port), image: $"paxos-node:{running}");

        var outcome = await UpgradeAsync(target);

        AssertRefused(outcome, target, words);
    }

    [Theory]
    [InlineData("0.9.0", "0.8", "0.8.0")]
    [InlineData("0.9.1", "", "0.9.0")]
    [InlineData("0.8.0", "", "0.9.0")]
    public async Task A_version_that_knows_the_cluster_version_is_installed(string running, string clusterVersion, string target)
    {
        await using var client = await FakeClientNode.StartAsync();
        client.ClusterVersion = clusterVersion;
        docker.Run(FakeDocker.Documented(client.Port), image: $"paxos-node:{running}");

        var outcome = await UpgradeAsync(target);

        Assert.Equal((0, 10), (outcome.ExitCode, docker.Updated.Count));
    }

    [Fact]
    public async Task A_half_finished_upgrade_is_reverted_though_no_node_reports_a_version()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port), image: "paxos-node:0.8.0");
        docker.ChangeImage("learner1", "paxos-node:0.8.0", "paxos-node:0.9.0");

        var outcome = await UpgradeAsync("0.8.0");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Equal(["learner1"], docker.Updated);
    }

    [Theory]
    [InlineData("upgrade --image paxos-node:0.8.0")]
    [InlineData("upgrade --image paxos-node:0.9.0")]
    [InlineData("deploy -f")]
    public async Task A_stack_with_a_node_that_is_too_old_is_left_untouched(string command)
    {
        docker.Run(FakeDocker.Documented(6001));
        docker.ChangeImage("learner1", "paxos-node:0.8.0", "paxos-node:0.7.0");
        string[] file = command.EndsWith("-f", StringComparison.Ordinal) ? [docker.WriteResource(6001)] : [];

        var outcome = await CommandLine.RunAsync(docker.Program, "", ["swarm", .. command.Split(' '), .. file]);

        AssertRefused(outcome, "learner1", "0.7.0", "0.8.0 first");
        Assert.Empty(docker.Deployments);
    }

    // The node behind --endpoints may belong to another cluster.
    [Theory]
    [InlineData(true, "cluster version is 0.9")]
    [InlineData(false, "no node of the stack runs on this host")]
    public async Task A_stack_without_a_published_port_is_asked_through_a_container(bool hasContainer, string words)
    {
        await using var client = await FakeClientNode.StartAsync();
        await using var other = await FakeClientNode.StartAsync();
        client.ClusterVersion = "0.9";
        other.ClusterVersion = "0.8";
        docker.Run(FakeDocker.Documented(client.Port, spec => spec with { Version = "0.9.0", Publish = new PublishSpec() }));
        docker.Write("container", hasContainer ? $"{client.Port}\n" : "");

        var outcome = await UpgradeAsync("0.8.0", "--endpoints", $"127.0.0.1:{other.Port}");

        AssertRefused(outcome, "0.8.0", words);
    }

    [Theory]
    [InlineData("0.8")]
    [InlineData(null)]
    public async Task The_list_of_nodes_has_the_cluster_version_if_it_is_known(string? version)
    {
        await using var client = await FakeClientNode.StartAsync();
        client.ClusterVersion = version ?? "";

        var text = await CommandLine.RunAsync(null, "", "nodes", "--endpoints", $"127.0.0.1:{client.Port}");
        var json = await CommandLine.RunAsync(null, "", "nodes", "--endpoints", $"127.0.0.1:{client.Port}", "-o", "json");

        Assert.Equal(version is null ? [] : [$"Cluster version: {version}"], text.Output.TrimEnd().Split('\n').Skip(4));
        Assert.Equal(version, (string?)JsonNode.Parse(json.Output)!["clusterVersion"]);
    }

    private void AssertRefused(Outcome outcome, params string[] words)
    {
        Assert.Equal(1, outcome.ExitCode);
        Assert.All(words, word => Assert.Contains(word, outcome.Error, StringComparison.Ordinal));
        Assert.Empty(docker.Updated);
    }

    private Task<Outcome> UpgradeAsync(string version, params string[] options) =>
        CommandLine.RunAsync(docker.Program, "", ["swarm", "upgrade", "--image", $"paxos-node:{version}", .. options]);
}
