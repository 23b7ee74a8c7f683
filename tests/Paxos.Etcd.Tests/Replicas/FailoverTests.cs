namespace Paxos.Etcd.Tests.Replicas;

/// <summary>Who is the primary after <c>promote --force</c>, with real nodes.</summary>
public sealed class FailoverTests
{
    private const string FailOver = "replica promote --force --failover --yes";

    [Theory]
    [InlineData(FailOver)]
    [InlineData("replica forget --yes")]
    public async Task An_abandoned_failover_loses_although_it_boots_first(string abandon)
    {
        await using PaxosSite east = new(), west = new();
        await StartPairAsync(east, west);
        await east.KillAsync();
        await west.RunAsync(FailOver, "put colour unused");
        var unused = await west.RevisionAsync();
        await west.KillAsync();

        await east.StartAsync();
        await east.AssertRefusesAsync("put colour red", "was down");
        await WritableTests.AssertFailsAsync(east, "AwaitingPartner");
        Assert.Equal("green", await east.GetAsync("colour --consistency s"));
        await east.RunAsync(abandon, "put colour red");
        await east.KillAsync();
        await west.StartAsync();
        await west.AssertRefusesAsync("put colour early", "was down");
        east.SetSource(west);
        await east.StartAsync();

        Assert.Matches("with 1 that exist only here", $"{(await west.UntilStateAsync("Superseded"))["sentence"]}");
        await east.UntilSucceedsAsync("put colour blue");
        await Wait.UntilAsync("the winner's revision is above both", async () => await east.RevisionAsync() > unused + 1);
        await west.RunAsync("replica reinit --yes");
        await west.AssertEqualsAsync(east);
    }

    // The standby cannot call between the primary's first write and its end.
    [Fact]
    public async Task A_primary_that_was_blank_when_its_standby_came_waits_after_a_failover()
    {
        await using PaxosSite east = new(), west = new();
        await east.StartAsync();
        await west.ReplicateAsync(east);
        await west.KillAsync();
        await east.RunAsync("put first write");
        await east.KillAsync();
        await west.StartAsync();
        await west.RunAsync(FailOver, "put colour red");
        await west.KillAsync();

        await east.StartAsync();

        await east.AssertRefusesAsync("put colour stale", "was down");
        await east.AssertRefusesAsync("get first", "was down");
    }

    [Fact]
    public async Task A_new_pair_has_a_primary_also_with_users_and_an_emptied_standby()
    {
        await using PaxosSite east = new(), west = new();
        await east.StartAsync();
        west.SetSourceLogin("root", "top");
        await west.ReplicateAsync(east);
        east.SetSource(west);
        east.SetSourceLogin("root", "top");
        await east.RestartAsync();
        await east.EnableUsersAsync();

        await Task.WhenAll(east.KillAsync(), west.KillAsync());
        Directory.Delete(west.Cluster.Nodes[0].DataFolder, recursive: true);
        await east.StartAsync();
        await west.ReplicateAsync(east);

        await east.RunAsync("put colour green");
        await west.AssertEqualsAsync(east);
    }

    [Fact]
    public async Task A_second_standby_a_chain_and_force_beside_the_primary_are_refused()
    {
        await using PaxosSite east = new(), west = new(), north = new();
        await StartPairAsync(east, west);
        await west.AssertRefusesAsync(FailOver, "is a primary, and responds.*replica switchover");

        north.SetSource(west);
        await north.StartAsync();
        Assert.Matches("is itself a replica", $"{(await north.UntilStateAsync("SourceRefuses"))["sentence"]}");
        north.SetSource(east);
        await north.RestartAsync();
        Assert.Matches("can have only one", $"{(await north.UntilStateAsync("SourceRefuses"))["sentence"]}");

        await west.KillAsync();
        await east.RunAsync("replica forget --yes");
        await north.UntilStateAsync("Streaming");
        await west.StartAsync();
        await west.UntilStateAsync("SourceRefuses");
        Assert.Equal("green", await west.GetAsync("colour --consistency s"));
    }

    [Fact]
    public async Task A_restored_primary_takes_no_writes_beside_its_successor_and_becomes_the_standby()
    {
        await using PaxosSite east = new(), west = new();
        await StartPairAsync(east, west);
        await east.RunAsync($"snapshot save {east.Folder}/saved.db");
        await east.KillAsync();
        await west.RunAsync(FailOver, "put colour red");
        Directory.Delete(east.Cluster.Nodes[0].DataFolder, recursive: true);
        east.Variables["PAXOS_RESTORE_FROM"] = $"{east.Folder}/saved.db";
        await east.StartAsync();
        Assert.Matches("two primaries", $"{(await west.UntilStateAsync("Ignored"))["sentence"]}");

        east.SetSource(west);
        await east.RestartAsync();

        await east.UntilStateAsync("AwaitingPartner");
        await east.AssertRefusesAsync("put late 1", "primary");
        await WritableTests.AssertFailsAsync(east, "AwaitingPartner");
        await west.RunAsync("put colour blue");
        await east.RunAsync("replica reinit --yes");
        await east.AssertEqualsAsync(west);
    }

    [LongFact]
    public async Task Only_a_stop_of_all_nodes_makes_a_primary_wait_and_it_warns_of_that()
    {
        await using PaxosSite east = new(nodes: 3), west = new();
        await StartPairAsync(east, west);
        await west.KillAsync();
        Assert.Matches("replica forget", $"{(await east.UntilStateAsync("PartnerAway"))["sentence"]}");
        await Wait.UntilAsync(
            "the summary warns", async () => (await east.TryAsync("status")).Output.Contains("partner is away", StringComparison.Ordinal));

        foreach (var node in east.Cluster.Nodes)
        {
            await node.StopAsync();
            await east.StartAsync();
            await east.RunAsync("put colour rolling");
        }

        await east.RestartAsync();
        await east.UntilStateAsync("AwaitingPartner");
        await west.StartAsync();
        await east.UntilSucceedsAsync("put colour heard");
        await west.KillAsync();
        east.Variables["PAXOS_REPLICA_WAIT"] = "2s";
        await east.RestartAsync();
        await east.UntilSucceedsAsync("put colour bounded");
        east.Variables.Remove("PAXOS_REPLICA_WAIT");
        await east.RestartAsync();
        await east.UntilStateAsync("AwaitingPartner");
        await east.RunAsync("replica forget --yes");
        await east.RestartAsync();
        await east.RunAsync("put colour alone");
    }

    [LongFact]
    public async Task HAProxy_follows_a_disaster_a_failback_and_an_abandoned_failover()
    {
        await using PaxosSite east = new(nodes: 3, hasTls: true), west = new(nodes: 3, hasTls: true);
        west.ShareCertificatesOf(east);
        await east.StartAsync();
        await east.EnableUsersAsync();
        await west.ReplicateAsync(east);
        east.SetSource(west);
        await east.RestartAsync();
        await using var balancer = new LoadBalancer(east, west);
        await balancer.UntilLoggedAsync("west3 is DOWN");
        await WriteAsync("before", east);

        await east.KillAsync();
        await west.RunAsync(FailOver);
        await WriteAsync("disaster", west);
        await east.StartAsync();
        await east.AssertRefusesAsync("put late 1", "replica");
        await WriteAsync("returned", west);

        await east.RunAsync("replica reinit --yes", "replica switchover --yes");
        await WriteAsync("failback", east);

        await west.RunAsync("replica status --wait 50s");
        await east.KillAsync();
        await west.RunAsync(FailOver);
        await west.KillAsync();
        await east.StartAsync();
        await east.RunAsync(FailOver);
        await WriteAsync("abandoned", east);
        await east.KillAsync();
        await west.StartAsync();
        await west.AssertRefusesAsync("put early 1", "was down");
        await east.StartAsync();
        await WriteAsync("booted", east);
        await west.RunAsync("replica reinit --yes");
        await west.AssertEqualsAsync(east);
        Assert.Equal(9, (await west.RunAsync("get abandoned/ --prefix --print-value-only")).Split('\n').Length);
        Assert.Matches("Start(?s:.*)Failover(?s:.*)Switchover(?s:.*)Failover", await west.RunAsync("replica status"));

        async Task WriteAsync(string phase, Site primary)
        {
            for (var number = 0; number < 9; number++)
            {
                await balancer.UntilSucceedsAsync($"put {phase}/{number} 1");
            }

            Assert.Equal(9, (await primary.RunAsync($"get {phase}/ --prefix --print-value-only")).Split('\n').Length);
        }
    }

    private static async Task StartPairAsync(PaxosSite primary, PaxosSite standby)
    {
        await primary.StartAsync();
        await primary.RunAsync("put colour green");
        await standby.ReplicateAsync(primary);
    }
}
