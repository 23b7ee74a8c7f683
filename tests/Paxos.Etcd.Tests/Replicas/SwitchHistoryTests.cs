using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Paxos.Linearizability.Etcd;
using Paxos.Node.Protos;
using Paxos.Processes;
using Paxos.Processes.Load;
using Paxos.Store;
using Xunit.Abstractions;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>The recorded workload calls both clusters, or HAProxy in front of them, throughout a switch.</summary>
public sealed class SwitchHistoryTests(ITestOutputHelper output)
{
    [LongTheory]
    [InlineData(null)]
    [InlineData(Stage.Checking)]
    [InlineData(Stage.Fencing)]
    public async Task A_switch_from_etcd_is_linearizable(Stage? killAt)
    {
        await using var etcd = new EtcdSite();
        await using var replica = new PaxosSite(nodes: 3);
        await etcd.StartAsync();
        await replica.ReplicateAsync(etcd);

        await CheckAsync([etcd, replica], () => SwitchAsync(etcd, replica, killAt));
    }

    [LongFact]
    public async Task Switches_between_two_clusters_are_linearizable()
    {
        await using var east = new PaxosSite(nodes: 3);
        await using var west = new PaxosSite(nodes: 3);
        await east.StartAsync();
        await west.ReplicateAsync(east);

        await CheckAsync(
            [east, west],
            () => west.RunAsync("replica fence --yes", "replica fence --undo --yes"),
            () => SwitchAsync(east, west, killAt: null),
            () => SwitchAsync(west, east, Stage.Checking),
            () => SwitchAsync(east, west, Stage.Fencing),
            () => SwitchAsync(west, east, Stage.Fenced));
    }

    [Theory]
    [InlineData(1, 2)]
    [LongInlineData(3, 10)]
    public async Task Switches_behind_HAProxy_are_linearizable(int nodes, int switches)
    {
        await using PaxosSite east = new(nodes), west = new(nodes);
        await east.StartAsync();
        await west.ReplicateAsync(east);
        await using var balancer = new LoadBalancer(east, west);
        using var route = new RoamingRoute(balancer);

        await CheckAsync(route, compacted: [east, west], Enumerable.Range(0, switches).Select<int, Func<Task>>(number => async () =>
        {
            var standby = number % 2 == 0 ? west : east;
            await standby.UntilStateAsync("Streaming");
            await standby.RunAsync("replica switchover --yes");
        }));
    }

    // A compaction that overtakes a replica costs it its history, which the load's watches need.
    private static async Task<long> ReadCompactionLimitAsync(Site[] sites)
    {
        var ranges = await Task.WhenAll(sites.Select(site => site.RunAsync("get none --consistency s -w json")));
        return ranges.Min(range => (long)JsonNode.Parse(range)!["header"]!["revision"]!) - 1;
    }

    // A standby may be compacted by itself, so the old primary acknowledges compactions until its connections are closed.
    private static void DoubtCompactions(CallRecorder recorder, TimeSpan since)
    {
        foreach (var call in recorder.Calls.Where(it => it.Result is CompactedResult && CallRecorder.Time(it.ReturnedAt) >= since))
        {
            recorder.Doubt(call);
        }
    }

    private async Task CheckAsync(Site[] sites, params Func<Task>[] steps)
    {
        using var route = new RoamingRoute(sites);
        await CheckAsync(route, compacted: [], steps);
    }

    private async Task CheckAsync(IRoute route, Site[] compacted, IEnumerable<Func<Task>> steps)
    {
        await using var load = ClientLoad.Start(
            "switch", [route], writers: 3, readers: 2, TimeSpan.FromMilliseconds(20), (ulong)TestRun.Seed, Sharing.Replica);
        if (compacted is not [])
        {
            load.AddCompactor(() => ReadCompactionLimitAsync(compacted));
        }

        await load.UntilAcknowledgedAsync(100, load.Now);
        await using var contenders = new LockContenders(load, route);
        await UntilProgressAsync();

        foreach (var step in steps)
        {
            var start = load.Now;
            await step();
            await load.UntilAcknowledgedAsync(1, load.Now);
            DoubtCompactions(load.Recorder, start);
            await UntilProgressAsync();
            output.WriteLine($"Writes paused for {Audit.LongestGap(load, start, load.Now).TotalSeconds:F1} s.");
        }

        await contenders.FinishAsync();
        var verdict = await Audit.CheckAsync(load, route, compacted is [] ? WatchPromise.Basic : WatchPromise.Monotonic);
        var turns = contenders.Turns;
        output.WriteLine($"{Audit.Describe(load)}; {CountCompactions()} compactions, {turns.Count} turns at the lock");
        output.WriteLine(string.Join('\n', load.Recorder.Failures));
        Assert.True(verdict.IsLinearizable, verdict.ToString());
        Assert.Empty(contenders.Overlaps);

        int CountCompactions() => load.Recorder.Calls.Count(call => call.Result is CompactedResult);

        async Task UntilProgressAsync()
        {
            var compactions = CountCompactions();
            var before = contenders.Turns.Count;
            await load.UntilAcknowledgedAsync(100, load.Now);
            await Wait.UntilAsync("the lock passes on", () => contenders.Turns.Count >= before + 2);
            await Wait.UntilAsync("the store is compacted", () => compacted is [] || CountCompactions() > compactions);
        }
    }

    private async Task SwitchAsync(Site source, PaxosSite replica, Stage? killAt)
    {
        await replica.UntilStateAsync("Streaming");
        if (killAt is { } stage)
        {
            await InterruptFenceAsync(source, replica, stage);
        }

        await replica.RunAsync("replica fence --yes");
        if (source is EtcdSite etcd)
        {
            await etcd.KillAsync();
        }

        var leader = await replica.Cluster.LeaderAsync();
        await Task.WhenAll(replica.RunAsync("replica promote --yes"), killAt is null ? Task.CompletedTask : leader.KillAsync());
        await replica.StartAsync();
    }

    // Kills paxosctl, the feeder and the leader of a source of ours, as soon as the fence has reached a stage.
    private async Task InterruptFenceAsync(Site source, PaxosSite replica, Stage stage)
    {
        var client = new Replica.ReplicaClient(replica.Cluster.Clients[0].Channel);
        var sourceLeader = source is PaxosSite ours ? await ours.Cluster.LeaderAsync() : null;
        var info = new ReplicaInfo();
        using var paxosctl = NodeRun.Start(new(
            Path.Combine(AppContext.BaseDirectory, "paxosctl"),
            ["--endpoints", replica.Urls, "--timeout=60s", "replica", "fence", "--yes"]));
        try
        {
            await Wait.UntilAsync(
                $"the fence reaches {stage}",
                async () => (await ReadAsync()).Stage >= stage,
                interval: TimeSpan.FromMilliseconds(5),
                evidence: async () => $"{info}{await replica.EvidenceAsync()}");
            replica.Cluster[info.Feeder].Kill();
            sourceLeader?.Kill();
        }
        finally
        {
            paxosctl.Kill();
        }

        output.WriteLine($"Killed the feeder {info.Feeder} at the stage {info.Stage}.");
        var feeder = replica.Cluster[info.Feeder];
        await feeder.UntilEndedAsync();
        await replica.Cluster.UntilAsync("the fence is completed or abandoned", async () =>
            (await replica.TryAsync("replica status")) is { ExitCode: 0 } status
            && Regex.IsMatch(status.Output, "^STATE +(Streaming|Fenced)"));
        await Task.WhenAll(replica.StartAsync(), (source as PaxosSite)?.StartAsync() ?? Task.CompletedTask);

        async Task<ReplicaInfo> ReadAsync() => info = await client.GetStatusAsync(new(), deadline: DateTime.UtcNow + TimeLimits.Response);
    }
}
