using System.Text.Json;
using Paxos.Node.Protos;

namespace Paxos.Node.Tests.Cli;

public sealed class NodeCommandTests
{
    [Fact]
    public async Task Responses_are_listed_newest_last()
    {
        await using var node = await FakeClientNode.StartAsync();

        var outcome = await CommandLine.RunAsync(node, "responses");

        Assert.Equal("TIME                       REQUEST        OUTCOME   REVISION   LATENCY", outcome.Lines[0]);
        Assert.Equal("2023-11-14T22:13:20.123Z   write          ok        2          1.5ms", outcome.Lines[1]);
        Assert.StartsWith("2023-11-14T22:13:21.000Z   read values/", outcome.Lines[2], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_shows_one_fact_a_line()
    {
        await using var node = await FakeClientNode.StartAsync();

        var outcome = await CommandLine.RunAsync(node, "status");

        Assert.Contains("LEADER     proposer2", outcome.Lines);
        Assert.Contains("SERVES     yes", outcome.Lines);
    }

    [Fact]
    public async Task Nodes_are_a_table_sorted_by_name()
    {
        await using var node = await FakeClientNode.StartAsync();

        var outcome = await CommandLine.RunAsync(node, "nodes");

        Assert.Equal(
            [
                "NAME        ROLE               STATUS   LEADER   BEHIND   AGE        ADDRESS          SYNC    RTT",
                "acceptor1   acceptor           Dead     -        -        away 26s   127.0.0.1:7004   -       -",
                "proposer1   proposer,learner   Alive    yes      12s      5m3s       127.0.0.1:7001   700ms   0.35ms",
            ],
            outcome.Lines);
    }

    [Fact]
    public async Task Wide_nodes_have_every_address()
    {
        await using var node = await FakeClientNode.StartAsync();

        var outcome = await CommandLine.RunAsync(node, "nodes", "-o", "wide");

        Assert.EndsWith(
            "ADDRESS          WEB              CLIENT   VERSION   SYNC    RTT", outcome.Lines[0], StringComparison.Ordinal);
        Assert.EndsWith("127.0.0.1:7001   127.0.0.1:8001   -        0.1.0     700ms   0.35ms", outcome.Lines[2], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nodes_as_json_have_their_roles_as_a_list()
    {
        await using var node = await FakeClientNode.StartAsync();

        var outcome = await CommandLine.RunAsync(node, "nodes", "-o", "json");

        var first = JsonDocument.Parse(outcome.Output).RootElement.GetProperty("nodes")[1];
        Assert.Equal(
            ["proposer", "learner"], first.GetProperty("roles").EnumerateArray().Select(role => role.GetString()));
        Assert.True(first.GetProperty("leader").GetBoolean());
        Assert.Equal((700, 0.35), (first.GetProperty("syncMs").GetDouble(), first.GetProperty("roundTripMs").GetDouble()));
    }

    [Theory]
    [InlineData("Serves", "serves, and 1 may fail", 0)]
    [InlineData("ReadsOnly", "serves reads only: the store is full (alarm NOSPACE)", 0)]
    [InlineData("DoesNotServe", "does not serve: no majority, 1 of 3 acceptors, 2 needed; start acceptor1 or acceptor2", 1)]
    public async Task Both_end_with_whether_the_cluster_serves(string state, string sentence, int exitCode)
    {
        await using var node = await FakeClientNode.StartAsync();
        node.Store.Service = new ServiceHealth { State = state, MayFail = 1, Sentence = sentence };

        var nodes = await CommandLine.RunAsync(node, "nodes");
        var status = await CommandLine.RunAsync(node, "status");
        var json = await CommandLine.RunAsync(node, "nodes", "-o", "json");

        Assert.Equal((exitCode, $"The cluster {sentence}."), (nodes.ExitCode, nodes.Lines[^1]));
        Assert.Equal((exitCode, $"The cluster {sentence}."), (status.ExitCode, status.Lines[^1]));
        var service = JsonDocument.Parse(json.Output).RootElement.GetProperty("service");
        Assert.Equal(
            (state, 1, sentence),
            (service.GetProperty("state").GetString(), service.GetProperty("mayFail").GetInt32(),
                service.GetProperty("sentence").GetString()));
    }

    [Theory]
    [InlineData("nodes")]
    [InlineData("status")]
    public async Task A_cluster_without_a_responding_node_is_reported(string command)
    {
        using var port = ReservedPort.Refusing();

        var outcome = await CommandLine.RunAsync("--endpoints", port.Endpoint, "--timeout", "2s", command);

        Assert.Equal(3, outcome.ExitCode);
        Assert.Contains("No node responds: ", outcome.Error, StringComparison.Ordinal);
    }
}
