using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes.Load;
using Xunit.Abstractions;
using static Paxos.Operator.EndToEnd.Tests.Clusters.SwitchoverManual;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>Prints how long a switchover pauses writes, beside the last release. It judges the histories, and no time.</summary>
public sealed class SwitchoverPauseTests(ITestOutputHelper output) : ExclusiveHostsTests
{
    private const string Released = "0.8.0";
    private const int Rounds = 8;

    [LocalFact(isLong: true)]
    public async Task This_version_and_the_last_release_switch_back_and_forth_in_turn()
    {
        await using var other = await HostsTestbed.CreateAsync(isExclusive: false);
        await RealHosts.AddImageAsync($"{Versions.Repository}:{Released}", await Programs.ReleasedAsync(Released, "native"), "paxos-node");
        await other.ReplaceOperatorAsync(await Programs.ReleasedAsync(Released, "operator"));
        var pairs = await Task.WhenAll(CreatePairAsync(other, Versions with { First = Released }), CreatePairAsync(Hosts, Versions));
        await using var before = await Workload.StartAsUserAsync(pairs[0][0], "pause", "app", sharing: Sharing.Replica);
        await using var now = await Workload.StartAsUserAsync(pairs[1][0], "pause", "app", sharing: Sharing.Replica);

        foreach (var standby in Enumerable.Range(1, Rounds).Select(round => round % 2))
        {
            var released = await before.MeasureGapAsync(() => pairs[0][standby].SwitchAsync("True", "SwitchoverComplete"));
            var present = await now.MeasureGapAsync(() => pairs[1][standby].SwitchAsync("True", "SwitchoverComplete"));
            output.WriteLine($"To {pairs[0][standby].Name}: {present.TotalSeconds:0.00} s; {Released}: {released.TotalSeconds:0.00} s.");
        }

        output.WriteLine($"{await now.FinishAsync()}\n{Released}: {await before.FinishAsync()}");
    }

    private static async Task<TestCluster[]> CreatePairAsync(HostsTestbed testbed, NodeVersions versions)
    {
        var primary = new TestCluster(testbed, "orders");
        var standby = new TestCluster(testbed, "orders2");
        await primary.ApplyAsync(versions, Combined, Users);
        await primary.UntilReadyAsync();
        await standby.ApplyAsync(versions, Separate, Users, Block("inheritFrom"));
        await standby.UntilConditionAsync("ReplicaHealthy", "True", "Streaming");
        await primary.ApplyAsync(versions, Combined, Users, Block("orders2-client"));
        await primary.UntilReadyAsync();
        return [primary, standby];
    }
}
