using Paxos.Node.Tests.Processes;
using Paxos.Node.Tests.Processes.SmallRequests;
using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Node.Tests.Released;

/// <summary>Members of 0.8.0 keep the results of a whole batch, so a log of small transactions can end them at every start.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class DeadlyLogTests(ITestOutputHelper output)
{
    private const string LastThatKeepsAllResults = "0.8.0";

    [Theory]
    [InlineData("swap-gets", 150)]
    [LongInlineData("swap", 1_200)]
    public async Task A_log_that_ends_the_members_of_its_release_opens_within_the_same_memory(string kind, int callerCount)
    {
        await using var nodes = new LimitedNodes(Layout.Combined, await Releases.BuildNodeAsync(LastThatKeepsAllResults));
        var store = new DrawnStore(TestRun.Seed, nodes.Cluster.Clients);
        var phase = Phase.Parse($"{kind}:json:polite:{callerCount}", TestRun.Seed);
        Assert.True(await nodes.RestartAsync());
        await Trial.FillAsync(store, phase);

        // Which calls share a batch is a matter of chance.
        await Wait.UntilAsync("the log ends a member at its start", () => IsLogDeadlyAsync(nodes, store, phase), TimeLimits.Procedure);
        output.WriteLine(string.Join('\n', nodes.Ended));
        Assert.Contains(nodes.Ended, end => end.Contains("Out of memory", StringComparison.Ordinal));
        nodes.Use(NodeUnderTest.Path);

        Assert.True(await nodes.RestartAsync(), string.Join('\n', nodes.Ended));
        await store.CheckAsync();
        Assert.Empty(nodes.Ended);
    }

    private static async Task<bool> IsLogDeadlyAsync(LimitedNodes nodes, DrawnStore store, Phase phase)
    {
        using var callers = new Callers(phase, "deadly", store, nodes.Cluster.Clients);
        await callers.ConnectAsync();
        await callers.RunAsync(nodes.Cluster);
        return nodes.Ended.Count > 0 && !await nodes.RestartAsync();
    }
}
