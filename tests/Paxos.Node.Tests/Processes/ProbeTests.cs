using System.Text.RegularExpressions;
using Paxos.Node.Tests.Cli;
using Paxos.Processes;
using Paxos.Processes.Slowness;

namespace Paxos.Node.Tests.Processes;

/// <summary>What the probes of three real members say, beside what calls show.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class ProbeTests
{
    [Fact]
    public async Task A_blank_member_is_healthy_and_becomes_ready_only_when_another_may_lose_its_disk()
    {
        await using var members = new SlowCluster(NodeUnderTest.Path, new SlowSetup(IsCombined: true));
        await members.StartAsync();
        var cluster = members.Cluster;
        using var probes = new ClientProbes(cluster.Nodes[2]);

        await probes.Node.StartBlankAsync();

        await cluster.UntilAsync("the blank member is healthy", () => probes.PassesAsync("/health"));
        Assert.True(await probes.PassesAsync("/livez"));
        Assert.False(await probes.PassesAsync("/readyz"));
        Assert.NotNull(await probes.Node.ObstacleAsync());

        await CommandLine.RunAsync("--endpoints", cluster.Clients[0].Endpoint, "acceptors", "replace", probes.Node.Name);
        await cluster.UntilAsync("it is ready", () => probes.PassesAsync("/readyz"));
        await cluster.Nodes[1].StartBlankAsync();
        await cluster.UntilAsync("a put succeeds", async () => (await probes.CallAsync("put")).IsOk);
    }

    [Fact]
    public async Task An_idle_member_that_cannot_serve_says_so_everywhere_and_recovers_without_a_call()
    {
        await using var members = new SlowCluster(NodeUnderTest.Path, new SlowSetup(IsCombined: true));
        await members.StartAsync();
        var cluster = members.Cluster;
        using var probes = new ClientProbes(cluster.Nodes[0]);
        var others = cluster.Nodes.Skip(1).ToList();

        others.ForEach(node => node.Pause());

        await cluster.UntilAsync("calls that require a leader are refused", async () =>
            (await probes.CallAsync("range", requiresLeader: true)).Text.Contains("no leader", StringComparison.Ordinal));
        Assert.DoesNotContain(await probes.ReadRoutingAsync(), surface => surface.Value);
        Assert.False(await probes.PassesAsync("/readyz/writable"));
        Assert.NotNull(await probes.Node.ObstacleAsync());
        Assert.True(await probes.PassesAsync("/livez"));

        others.ForEach(node => node.Resume());

        await cluster.UntilReadyAsync();
        await cluster.UntilAsync("all surfaces pass", async () => !(await probes.ReadRoutingAsync()).ContainsValue(false));
        await cluster.UntilAsync("both changes are events", async () =>
            (await CommandLine.RunAsync("--endpoints", cluster.Clients[0].Endpoint, "events")).Output is var events
            && Regex.IsMatch(events, $"{probes.Node.Name}( is|.* are) not ready")
            && Regex.IsMatch(events, $"{probes.Node.Name}( is|.* are) ready again"));
    }
}
