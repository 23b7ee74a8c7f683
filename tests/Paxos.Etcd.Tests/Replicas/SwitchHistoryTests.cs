using System.Text.RegularExpressions;
using Paxos.Node.Protos;
using Paxos.Processes;
using Paxos.Processes.Load;
using Xunit.Abstractions;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>The recorded workload calls both clusters throughout a switch, and is checked as one history.</summary>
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

    private async Task CheckAsync(Site[] sites, params Func<Task>[] steps)
    {
        using var route = new RoamingRoute(sites);
        await using var load = ClientLoad.Start(
            "switch", [route], writers: 3, readers: 2, TimeSpan.FromMilliseconds(20), (ulong)TestRun.Seed, Sharing.Replica);
        await load.UntilAcknowledgedAsync(100, load.Now);
        await using var contenders = new LockContenders(load, route);
        await UntilProgressAsync();

        foreach (var step in steps)
        {
            await step();
            await UntilProgressAsync();
        }

        await contenders.FinishAsync();
        var verdict = await Audit.CheckAsync(load, route);
        var turns = contenders.Turns;
        output.WriteLine($"{Audit.Describe(load)}; {turns.Count} turns at the lock\n{string.Join('\n', load.Recorder.Failures)}");
        Assert.True(verdict.IsLinearizable, verdict.ToString());
        Assert.DoesNotContain(turns.Zip(turns.Skip(1)), pair => pair.Second.From < pair.First.To);

        async Task UntilProgressAsync()
        {
            var before = contenders.Turns.Count;
            await load.UntilAcknowledgedAsync(100, load.Now);
            await Wait.UntilAsync("the lock passes on", () => contenders.Turns.Count >= before + 2);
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
