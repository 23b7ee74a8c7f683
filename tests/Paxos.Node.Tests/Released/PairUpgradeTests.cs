using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Released;

/// <summary>The last release brings a pair into a state. After the upgrade nothing is lost, and the status names the way on.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class PairUpgradeTests : IAsyncLifetime
{
    private const string FailOver = "replica promote --force --failover --yes";

    private SampleSite East { get; } = new();

    private SampleSite West { get; } = new();

    private SampleSite North { get; } = new();

    public async Task InitializeAsync()
    {
        East.Node.Program = West.Node.Program = North.Node.Program = await Releases.BuildNodeAsync(Releases.Last);
        await East.StartAsync();
        await East.RunAsync("put colour green");
        await West.ReplicateAsync(East);
        await West.Cluster.UntilAsync(
            "both know of each other", async () => (await West.RunAsync("replica status")).Contains("LINEAGE", StringComparison.Ordinal));
    }

    public async Task DisposeAsync()
    {
        await North.DisposeAsync();
        await West.DisposeAsync();
        await East.DisposeAsync();
    }

    [LongFact]
    public async Task A_primary_whose_standby_was_removed_does_not_begin_to_wait()
    {
        await West.Node.KillAsync();

        await UpgradeAsync(East, East);

        await East.RunAsync("put colour red");
    }

    [LongFact]
    public async Task A_primary_without_the_setting_records_its_standby_and_then_waits_for_it()
    {
        await UpgradePairAsync();

        await West.Node.KillAsync();
        await UpgradeAsync(East);

        await East.UntilStateAsync("AwaitingPartner");
    }

    [LongFact]
    public async Task A_primary_that_waits_goes_on_waiting_and_loses_to_its_successor()
    {
        await East.Node.KillAsync();
        await West.RunAsync(FailOver);
        await West.Node.KillAsync();
        await East.StartWithSourceAsync(West.Endpoint);
        await East.UntilStateAsync("AwaitingPartner");

        await UpgradeAsync(East);
        await East.UntilStateAsync("AwaitingPartner");
        await UpgradeAsync(West);

        await RejoinAsync(East, West, "Superseded");
    }

    // That release has let the cluster that booted first win over the higher term.
    [LongFact]
    public async Task A_primary_to_which_the_higher_term_has_given_way_goes_on()
    {
        await East.Node.KillAsync();
        await West.RunAsync(FailOver);
        await West.Node.KillAsync();
        await East.StartWithSourceAsync(West.Endpoint);
        await East.UntilStateAsync("AwaitingPartner");
        await East.RunAsync(FailOver);
        await East.Node.KillAsync();
        await West.StartAsync();
        await West.RunAsync("put colour red");
        await East.StartAsync();
        await East.UntilStateAsync("Superseded");

        await UpgradeAsync(West, East);

        await RejoinAsync(East, West, "Superseded");
    }

    [LongFact]
    public async Task An_exercise_stops_and_becomes_the_standby_again()
    {
        await DetachAsync();
        await West.RunAsync("put colour exercise");

        await UpgradeAsync(West, East);

        await West.UntilStateAsync("AwaitingPartner");
        Assert.Equal("exercise\n", await West.RunAsync("get colour --consistency=s --print-value-only"));
        await RejoinAsync(West, East, "AwaitingPartner");
    }

    [LongTheory]
    [InlineData(true, "is itself a replica")]
    [InlineData(false, "replica forget")]
    public async Task A_third_cluster_keeps_its_data_and_says_why_it_is_refused(bool isChain, string reason)
    {
        await North.ReplicateAsync(isChain ? West : East);
        await North.Node.KillAsync();

        await UpgradePairAsync();
        await UpgradeAsync(North);

        await North.UntilStateAsync("SourceRefuses");
        var status = await CommandLine.RunAsync([$"--endpoints={North.Endpoint}", "replica", "status"]);
        Assert.Contains(reason, status.Output, StringComparison.Ordinal);
        Assert.Equal("green\n", await North.RunAsync("get colour --consistency=s --print-value-only"));
        await AssertFollowsAsync(West, East);
    }

    private static async Task UpgradeAsync(params SampleSite[] sites)
    {
        foreach (var site in sites)
        {
            if (site.Node.IsRunning)
            {
                await site.Node.KillAsync();
            }

            site.Node.Program = NodeUnderTest.Path;
            await site.StartAsync();
            await site.Cluster.UntilClusterVersionAsync("0.9");
        }
    }

    private static async Task RejoinAsync(SampleSite site, SampleSite primary, string state)
    {
        await site.UntilStateAsync(state);
        await primary.Cluster.UntilAsync("the new copy begins", async () =>
            (await CommandLine.RunAsync([$"--endpoints={site.Endpoint}", "replica", "reinit", "--yes"])).ExitCode == 0);
        await AssertFollowsAsync(site, primary);
    }

    private static async Task AssertFollowsAsync(SampleSite standby, SampleSite primary)
    {
        await primary.RunAsync("put after upgrade");
        Assert.Equal("upgrade\n", await standby.RunAsync("get after --print-value-only"));
        Assert.Equal(await primary.DigestAsync(), await standby.DigestAsync());
    }

    private async Task UpgradePairAsync()
    {
        await UpgradeAsync(East, West);
        await East.Cluster.UntilAsync(
            "the standby is recorded", async () => (await East.RunAsync("replica status")).Contains("PARTNER", StringComparison.Ordinal));
    }

    // Today's paxosctl cannot ask for it. Force alone has meant an exercise beside a source that responds.
    private async Task DetachAsync() =>
        await new Protos.Replica.ReplicaClient(West.Cluster.Clients[0].Channel).PromoteAsync(new() { Force = true });
}
