using Paxos.Processes;
using Paxos.Processes.Load;
using Paxos.Processes.Slowness;

namespace Paxos.Node.Tests.Processes;

/// <summary>The recorded workload on three real nodes that are far enough apart for the leader to forward its votes.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class DistantHistoryTests
{
    [Fact]
    public Task Across_regions_the_history_is_linearizable_under_kills() => RunAsync(roundTrip: 30, sync: 0, kills: 2);

    [LongFact]
    public async Task On_cloud_disks_the_history_is_linearizable_under_many_kills()
    {
        await RunAsync(roundTrip: 1, sync: 2, kills: 10);
        await RunAsync(roundTrip: 30, sync: 2, kills: 10);
    }

    private static async Task RunAsync(int roundTrip, int sync, int kills)
    {
        const int Writes = 150;
        var setup = new SlowSetup(IsCombined: true, HasTls: false, TimeSpan.FromMilliseconds(roundTrip), TimeSpan.FromMilliseconds(sync));
        await using var slow = new SlowCluster(NodeUnderTest.Path, setup);
        await slow.StartAsync();
        await using var load = ClientLoad.Start("far", slow.Cluster.Clients, writers: 6, readers: 6, TimeSpan.FromMilliseconds(5));

        for (var kill = 0; kill < kills; kill++)
        {
            await load.UntilAcknowledgedAsync(Writes, load.Now);
            var victim = await (kill % 2 == 0 ? slow.Cluster.LeaderAsync() : slow.FindFollowingClientAsync());
            await victim.KillAsync();
            await load.UntilAcknowledgedAsync(10, load.Now);
            await slow.StartAsync();
        }

        await load.UntilAcknowledgedAsync(Writes, load.Now);
        await load.StopAsync();
        using var auditor = slow.Cluster.Clients[0].Another(ProcessCluster.Timeout);
        var verdict = await Audit.CheckAsync(load, auditor);
        Assert.True(verdict.IsLinearizable, verdict.ToString());
    }
}
