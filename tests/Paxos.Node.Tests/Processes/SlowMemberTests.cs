using System.Text.RegularExpressions;
using Paxos.Node.Tests.Cli;
using Paxos.Processes;
using Paxos.Processes.Slowness;

namespace Paxos.Node.Tests.Processes;

/// <summary>What real nodes report about a slow disk and a slow link, and what a far leader does.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class SlowMemberTests
{
    [LongFact]
    public async Task The_slow_disk_and_the_slow_link_are_named_until_the_slowness_ends()
    {
        await using var slow = new SlowCluster(NodeUnderTest.Path, new SlowSetup(IsCombined: true));
        var cluster = slow.Cluster;
        var slowDisk = cluster.Nodes[^1];
        slowDisk.SyncDelay = TimeSpan.FromMilliseconds(150);
        await slow.StartAsync();
        var far = await slow.FindFollowingClientAsync();

        slow.Links.SetFar(far, TimeSpan.FromMilliseconds(200));

        const string Slow = @"\d{3,}ms";
        await UntilShownAsync(
            cluster,
            $@"(?m)^{slowDisk.Name} .* {Slow} +\S+$",
            $"(?m)^{far.Name} .* {Slow}$",
            $@"slow disk on .*{slowDisk.Name} \(sync ",
            "slow links? .*to the leader",
            "is being extended automatically; set election-minimum-milliseconds to ");
        await cluster.UntilAsync("the log warns", () => Task.FromResult(Regex.IsMatch(far.Log, "warn: .*The cluster .*; slow ")));

        slow.Links.SetFar(far, TimeSpan.Zero);

        await UntilShownAsync(cluster, $@"(?m)^{far.Name} .* (-|\d\d?(\.\d+)?ms)$", "The cluster serves(?!.*(slow link|extended))");
    }

    [LongFact]
    public async Task A_far_leader_gives_way_and_says_why()
    {
        await using var slow = new SlowCluster(NodeUnderTest.Path, new SlowSetup(IsCombined: true));
        await slow.StartAsync();
        var far = await slow.Cluster.LeaderAsync();

        slow.Links.SetFar(far, TimeSpan.FromMilliseconds(200));

        await slow.Cluster.UntilAsync("another member leads", async () => await slow.Cluster.LeaderAsync() != far);
        await slow.Cluster.UntilAsync("the log says why", () => Task.FromResult(Regex.IsMatch(far.Log, @"of acceptors in \d{3} ms")));
    }

    // An acceptor has a sync time only while there are writes.
    private static async Task UntilShownAsync(ProcessCluster cluster, params string[] patterns)
    {
        var shown = "";
        await Wait.UntilAsync(
            $"paxosctl nodes shows {string.Join(" and ", patterns)}",
            async () =>
            {
                await CommandLine.RunAsync(["--endpoints", cluster.Clients[0].Endpoint, "put", "key", "value"]);
                shown = (await CommandLine.RunAsync(["--endpoints", cluster.Clients[0].Endpoint, "nodes"])).Output;
                return patterns.All(pattern => Regex.IsMatch(shown, pattern));
            },
            interval: TimeSpan.FromMilliseconds(100),
            evidence: async () => $"{shown}\n{await cluster.EvidenceAsync()}");
    }
}
