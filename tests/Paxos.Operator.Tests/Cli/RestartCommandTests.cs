using System.Globalization;
using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;
using Paxos.Deployment.Reading;
using Paxos.Operator.Tests.Planning;

namespace Paxos.Operator.Tests.Cli;

/// <summary><c>operator restart</c> against an API server.</summary>
[Trait("Area", "kubernetes")]
public sealed class RestartCommandTests
{
    [Theory]
    [InlineData(null, "paxos.dev/restartedAt", "restart the 10 nodes of 'paxos'")]
    [InlineData("acceptors", "paxos.dev/restartedAt.acceptor", "restart the 3 acceptors of 'paxos'")]
    [InlineData("client", "paxos.dev/restartedAt.client", "restart the 2 clients of 'paxos'")]
    public async Task The_resource_asks_for_it_by_the_servers_clock(string? role, string annotation, string expected)
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());

        var run = await RunAsync(staged, role is null ? [] : ["--role", role]);

        Assert.Equal((0, ""), (run.ExitCode, run.Error));
        Assert.Contains(expected, run.Output, StringComparison.Ordinal);
        var stored = await staged.Api.GetAsync(Kind.Cluster, StagedCluster.Name);

        // The client's clock shows the world's time, which is long ago.
        var asked = DateTimeOffset.Parse((string)stored["metadata"]!["annotations"]![annotation]!, CultureInfo.InvariantCulture);
        Assert.InRange(asked, DateTimeOffset.Parse(staged.CreatedAt, CultureInfo.InvariantCulture), DateTimeOffset.UtcNow);
        Assert.Equal("1", stored["metadata"]!["generation"]!.ToString());
        Assert.Contains(annotation, ApiReader.Read(JsonNode.Parse(stored.ToJsonString())!.AsObject()).Cluster.Metadata.Annotations.Keys);
    }

    [Fact]
    public async Task Programs_get_one_object()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());

        var answer = JsonNode.Parse((await RunAsync(staged, "-o", "json")).Output)!;

        Assert.Equal(["name", "namespace", "role", "nodes", "restartedAt"], answer.AsObject().Select(field => field.Key));
        Assert.Equal(("paxos", 10), ((string?)answer["name"], (int)answer["nodes"]!));
    }

    [Fact]
    public async Task A_paused_cluster_says_that_it_waits()
    {
        var world = SimulatedClusters.Settled();
        world.Edit(spec => spec with { Paused = true });
        await using var staged = await StagedCluster.CreateAsync(world);

        Assert.Contains("nothing restarts until it is false", (await RunAsync(staged)).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_cannot_be_done_ends_as_with_the_other_verbs()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());

        var role = await RunAsync(staged, "--role", "voters");
        var missing = await CommandLine.RunAsync(staged, "operator", "restart", "paxo", "-n", staged.Namespace);
        staged.Proxy.Faults.Answer(request => request.Verb == "patch", 403);
        var forbidden = await RunAsync(staged);
        staged.Proxy.IsAway = true;
        var away = await RunAsync(staged);

        Assert.Equal((2, 1, 1, 3), (role.ExitCode, missing.ExitCode, forbidden.ExitCode, away.ExitCode));
        Assert.Contains("--role must be acceptors, proposers, learners or clients. It is 'voters'.", role.Error, StringComparison.Ordinal);
        Assert.Contains("There is no PaxosCluster 'paxo'", missing.Error, StringComparison.Ordinal);
        Assert.Contains("denies permission to change the PaxosCluster 'paxos'", forbidden.Error, StringComparison.Ordinal);
    }

    private static Task<CommandLine> RunAsync(StagedCluster staged, params string[] more) =>
        CommandLine.RunAsync(staged, ["operator", "restart", "paxos", "-n", staged.Namespace, .. more]);
}
