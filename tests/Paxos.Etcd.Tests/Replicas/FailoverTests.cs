using Paxos.Etcd.Tests.Commands;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>Who is the primary after <c>promote --force</c>, with real nodes.</summary>
public sealed class FailoverTests
{
    private const string FailOver = "replica promote --force --failover --yes";

    [Fact]
    public async Task An_abandoned_failover_does_not_stop_the_primary_later()
    {
        await using PaxosSite east = new(), west = new();
        await StartPairAsync(east, west);
        await east.KillAsync();
        await west.RunAsync(FailOver, "put colour unused");
        await west.KillAsync();

        east.SetSource(west);
        await east.StartAsync();
        await east.UntilStateAsync("AwaitingPartner");
        await east.AssertRefusesAsync("put colour red --timeout 1s", "was down");
        await WritableTests.AssertFailsAsync(east, "AwaitingPartner");
        Assert.Equal("green", await east.GetAsync("colour --consistency s"));
        await east.RunAsync(FailOver, "put colour red");
        await west.StartAsync();

        await west.AssertRefusesAsync("put colour late", "replica");
        Assert.Matches("last 1 revisions exist only here", await west.RunAsync("replica reinit"));
        await west.RunAsync("replica reinit --yes");
        await west.AssertEqualsAsync(east);
    }

    [Fact]
    public async Task An_exercise_ends_as_a_standby_of_a_source_that_has_not_changed()
    {
        await using PaxosSite east = new(), west = new();
        await StartPairAsync(east, west);

        await west.RunAsync("replica promote --force --detach --yes", "put colour exercise");
        await WritableTests.AssertFailsAsync(west, "Detached");
        await using var watch = new RunningCommand(west.Urls, $"watch colour --rev {await west.RevisionAsync()}");
        Assert.Equal("PUT colour exercise", await watch.Output.ReadAsync(3));
        await west.RunAsync("replica reinit --yes");

        await west.AssertEqualsAsync(east);
        await using var later = new RunningCommand(west.Urls, $"watch colour --rev {await west.RevisionAsync() + 1}");
        await east.RunAsync("put colour red");
        Assert.Equal("PUT colour red", await later.Output.ReadAsync(3));
    }

    [LongFact]
    public async Task Only_a_stop_of_all_nodes_makes_a_primary_wait_and_the_settings_end_that()
    {
        await using PaxosSite east = new(nodes: 3), west = new();
        await StartPairAsync(east, west);
        await west.KillAsync();
        east.SetSource(west);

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
        east.Variables.Remove("PAXOS_REPLICA_OF");
        await east.RestartAsync();
        await east.UntilSucceedsAsync("put colour alone");
    }

    [LongFact]
    public async Task Force_alone_detaches_beside_a_source_and_fails_over_after_its_silence()
    {
        await using PaxosSite east = new(), west = new();
        await StartPairAsync(east, west);

        await west.RunAsync("replica promote --force --yes");
        await west.UntilStateAsync("Detached");
        await west.RunAsync("replica reinit --yes");
        await east.KillAsync();
        Assert.Matches("This is a failover", await west.RunAsync("replica promote --force --yes"));

        // It has no replica-of, so it must be told.
        await east.StartAsync();
        await east.UntilStateAsync("Superseded");
    }

    [LongFact]
    public async Task HAProxy_follows_a_disaster_and_a_failback_and_ignores_an_exercise()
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
        await UntilIntroducedAsync(west);

        await east.KillAsync();
        await west.RunAsync(FailOver);
        await WriteAsync("disaster", west);
        await east.StartAsync();
        await east.AssertRefusesAsync("put late 1", "replica");
        await WriteAsync("returned", west);

        await east.RunAsync("replica reinit --yes", "replica switchover --yes");
        await WriteAsync("failback", east);

        await west.RunAsync("replica status --wait 50s", "replica promote --force --detach --yes", "put exercise 1");
        await WriteAsync("exercise", east);
        await west.RunAsync("replica reinit --yes");
        await west.AssertEqualsAsync(east);
        Assert.Matches("Start(?s:.*)Failover(?s:.*)Switchover", await west.RunAsync("replica status"));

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
        await UntilIntroducedAsync(standby);
    }

    // A blank primary records no standby, so the first term begins only at the standby's next probe after the first write.
    private static Task UntilIntroducedAsync(PaxosSite standby) =>
        Wait.UntilAsync("both know of each other", async () => (await standby.RunAsync("replica status")).Contains("LINEAGE"));
}
