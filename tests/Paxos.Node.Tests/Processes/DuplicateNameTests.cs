using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class DuplicateNameTests(TenNodes ten)
{
    [Theory]
    [InlineData("proposer2")]
    [InlineData("acceptor2")]
    public async Task Two_nodes_with_the_same_name_are_reported_with_both_addresses_and_agreement_holds(string name)
    {
        var cluster = await ten.HealAsync();
        var original = cluster[name];
        var duplicate = cluster.DuplicateOf(original);
        await using var load = ten.StartLoad();
        await load.UntilAcknowledgedAsync(20, TimeSpan.Zero);

        duplicate.Start();
        try
        {
            await cluster.UntilAsync($"the conflict of two {name}s is reported", () => Task.FromResult(
                cluster.Nodes.Append(duplicate).Any(node => Reports(node, original, duplicate))));
            await cluster.UntilAsync($"the second {name} reports it itself", () => ReportsItselfAsync(duplicate, original));
            await load.UntilAcknowledgedAsync(100, load.Now);
            Assert.NotNull(await duplicate.ObstacleAsync());
        }
        finally
        {
            await duplicate.KillAsync();
        }

        // A node remembers the conflict for a minute; after a restart it does not know of it.
        await original.KillAsync();
        original.Start();
        await cluster.UntilReadyAsync();
        await ten.CheckAsync(load);
    }

    private static async Task<bool> ReportsItselfAsync(ClusterNode node, ClusterNode other) =>
        await node.LookAsync() is { Condition: "NameConflict" } facts
        && facts.Reason.Contains(other.PeerAddress, StringComparison.Ordinal);

    private static bool Reports(ClusterNode node, ClusterNode original, ClusterNode duplicate) =>
        node.Log.Split('\n').Any(line =>
        line.Contains(" crit: ", StringComparison.Ordinal)
        && line.Contains($"Two nodes are named {original.Name}", StringComparison.Ordinal)
        && line.Contains(original.PeerAddress, StringComparison.Ordinal)
        && line.Contains(duplicate.PeerAddress, StringComparison.Ordinal));
}
