using Paxos.Etcd.Tests.Commands;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>Replicating a real etcd, and switching from it.</summary>
public sealed class EtcdSourceTests
{
    [Fact]
    public async Task Keys_leases_and_users_move_over_tls()
    {
        await using var etcd = new EtcdSite(hasTls: true);
        await using var replica = new PaxosSite(hasTls: true);
        await etcd.StartAsync();
        var lease = await etcd.GrantAsync(600);
        await etcd.RunAsync("put app/a 1", "put app/a 2", "put gone 1", "del gone", $"put app/held 1 --lease {lease}");
        await etcd.RunAsync("user add app:old", "role add app", "role grant-permission app readwrite app/ --prefix");
        await etcd.EnableUsersAsync();
        await etcd.RunAsync("user grant-role app app", "user add replicator:copy", "user grant-role replicator root");
        replica.SetSourceLogin("replicator", "copy");

        await replica.ReplicateAsync(etcd, certificate: "replicator");
        Assert.Equal(0, (await etcd.TryAsync("txn", "\nput app/b 1\ndel app/a\n\n\n")).ExitCode);

        await replica.AssertEqualsAsync(etcd);
        Assert.Equal("1", await replica.GetAsync("app/a --rev 2 --user app:old"));
        await replica.AssertRefusesAsync("put app/c 1", $"read-only replica of {etcd.Urls}");

        var unused = await etcd.GrantAsync(700);
        Assert.Equal(0, (await etcd.TryAsync("user passwd app --interactive=false", "new\n")).ExitCode);
        var last = await etcd.DumpAsync();
        await replica.RunAsync("replica fence --yes");
        await etcd.KillAsync();
        await replica.RunAsync("replica promote --yes");

        Assert.Equal(last, await replica.DumpAsync());
        Assert.Matches(@"TTL\(600s\).*app/held", await replica.RunAsync($"lease timetolive {lease} --keys"));
        Assert.Matches(@"TTL\(700s\)", await replica.RunAsync($"lease timetolive {unused}"));
        await replica.RunAsync("put app/c 1 --user app:new");
        await replica.AssertRefusesAsync("put other 1 --user app:new", "permission denied");
        await replica.AssertRefusesAsync("replica status --user app:new", "permission denied");
    }

    [LongFact]
    public async Task A_replica_serves_watches_and_linearizable_reads_and_refuses_changes()
    {
        await using var etcd = new EtcdSite();
        await using var replica = new PaxosSite(nodes: 3);
        await etcd.StartAsync();
        await etcd.RunAsync("put count 0");
        await replica.ReplicateAsync(etcd);
        await using var watch = new RunningCommand(replica.Urls, "watch count --rev 2");
        Assert.Equal("PUT count 0", await watch.Output.ReadAsync(3));

        for (var count = 1; count <= 30; count++)
        {
            await etcd.RunAsync($"put count {count}");
            Assert.Equal($"count {count}", await RunningCommand.OutputOfAsync(replica.Urls.Split(',')[count % 3], "get count"));
            Assert.Equal($"PUT count {count}", await watch.Output.ReadAsync(3));
        }

        await etcd.RunAsync($"put count leased --lease {await etcd.GrantAsync(3)}");
        Assert.Equal("PUT count leased DELETE count", await watch.Output.ReadAsync(5));
        var lease = await etcd.GrantAsync(600);
        await etcd.RunAsync($"put held 1 --lease {lease}");
        string[] changes =
        [
            "put a 1", "del held", "write a", "lease grant 5", $"lease keep-alive --once {lease}", $"lease revoke {lease}", "user add a:b",
            "quota set a 1MiB", "lock a",
        ];
        foreach (var change in changes)
        {
            await replica.AssertRefusesAsync(change, "read-only replica");
        }

        await replica.RunAsync("compaction 10");
        await etcd.RunAsync("compaction 20");
        await Wait.UntilAsync(
            "the source's compaction arrives",
            async () => (await replica.TryAsync("get count --rev 19")).Error.Contains("compacted", StringComparison.Ordinal),
            interval: TimeSpan.FromMilliseconds(250));
        await replica.AssertEqualsAsync(etcd);
    }

    [LongFact]
    public async Task Users_that_are_enabled_later_arrive_and_a_fence_logs_in_midway()
    {
        await using var etcd = new EtcdSite();
        await using var replica = new PaxosSite();
        await etcd.StartAsync();
        replica.SetSourceLogin("root", "top");
        await replica.ReplicateAsync(etcd);
        await etcd.RunAsync("user add app:secret");
        await replica.UntilSucceedsAsync("user get app");

        await etcd.EnableUsersAsync();
        await replica.RunAsync("replica fence --yes --user root:top");

        await replica.AssertRefusesAsync("replica status", "give --user");
    }

    [Fact]
    public async Task A_user_that_is_added_to_a_fenced_etcd_stops_the_replica_and_is_not_copied()
    {
        await using var etcd = new EtcdSite();
        await using var replica = new PaxosSite();
        await etcd.StartAsync();
        await replica.ReplicateAsync(etcd);
        await replica.RunAsync("replica fence --yes");

        await etcd.RunAsync("user add intruder:secret");

        await etcd.UntilSucceedsAsync("put a 1");
        await Wait.UntilAsync(
            "the replica stops",
            async () => (await replica.TryAsync("replica status")).Output.Contains("changed during a fence", StringComparison.Ordinal));
        await replica.AssertRefusesAsync("user get intruder", "user name not found");
    }

    // This is why etcd must be stopped before the promotion.
    [LongFact]
    public async Task The_alarm_stops_writes_and_expiry_but_not_reads_watches_renewals_or_changes_of_users()
    {
        await using var etcd = new EtcdSite();
        await using var replica = new PaxosSite();
        await etcd.StartAsync();
        var lease = await etcd.GrantAsync(600);
        await etcd.RunAsync($"put held 1 --lease {lease}");
        await replica.ReplicateAsync(etcd);
        var expiring = await etcd.GrantAsync(8);
        await etcd.RunAsync($"put expiring 1 --lease {expiring}");

        await replica.RunAsync("replica fence --yes");

        Assert.Matches("CORRUPT", await etcd.RunAsync("alarm list"));
        foreach (var write in new[] { "put a 1", "del held", "lease grant 5", $"lease revoke {lease}", "compaction 2" })
        {
            await etcd.AssertRefusesAsync(write, "corrupt cluster");
        }

        await Wait.UntilAsync(
            "the lease is overdue",
            async () => (await etcd.RunAsync($"lease timetolive {expiring} -w json")).Contains("\"ttl\":-", StringComparison.Ordinal),
            interval: TimeSpan.FromMilliseconds(250));
        Assert.Equal("1", await etcd.GetAsync("expiring"));
        Assert.Equal("PUT\nheld\n1", await etcd.RunAsync("first 3 watch held --rev 2"));
        Assert.Matches(@"TTL\(600\)", await etcd.RunAsync($"lease keep-alive --once {lease}"));
        using var http = new HttpClient(TestHandler.Create(tls: null));
        using var health = await http.GetAsync(new Uri($"{etcd.Urls}/health"));
        Assert.False(health.IsSuccessStatusCode);
        await etcd.KillAsync();
        await etcd.StartAsync();
        await etcd.AssertRefusesAsync("put a 1", "corrupt cluster");

        // This ends the fence.
        await etcd.RunAsync("user add late:secret");
        await etcd.UntilSucceedsAsync("put a 1");
    }

    [LongFact]
    public async Task A_fence_can_be_undone_and_no_promotion_succeeds_while_a_member_of_etcd_runs()
    {
        await using var etcd = new EtcdSite(members: 3);
        await using var replica = new PaxosSite();
        await etcd.StartAsync();
        await replica.ReplicateAsync(etcd);
        await replica.RunAsync("replica fence", "replica promote --force --failover");
        await etcd.RunAsync("put after plans");
        await replica.AssertRefusesAsync("replica promote --yes", "fence");

        await replica.RunAsync("replica fence --yes", "replica fence --yes");
        await etcd.KillAsync();
        await etcd.StartAsync();
        await replica.RunAsync("replica fence --undo --yes", "replica fence --undo --yes");
        await etcd.RunAsync("put after undo");
        await replica.AssertEqualsAsync(etcd);

        await replica.RunAsync("replica status --wait 50s", "replica fence --yes");
        await replica.AssertRefusesAsync("replica promote --yes", "(?i)stop");
        await etcd.KillAsync(0, 1);
        await replica.AssertRefusesAsync("replica promote --yes", $"{etcd.Ports[2]}");
        await etcd.KillAsync();
        await replica.RunAsync("replica promote", "replica promote --yes", "replica promote --yes", "put after promotion");

        await etcd.StartAsync();
        await replica.RestartAsync();
        await replica.RunAsync("put after restart");
        await replica.AssertRefusesAsync("replica fence --undo --yes", "replica");
        await replica.AssertRefusesAsync("replica reinit --yes", "replica");
        await etcd.AssertRefusesAsync("put a 1", "corrupt cluster");
    }

    [LongFact]
    public async Task A_write_after_the_alarm_was_disarmed_by_hand_is_not_lost()
    {
        await using var etcd = new EtcdSite();
        await using var replica = new PaxosSite();
        await etcd.StartAsync();
        await replica.ReplicateAsync(etcd);
        await replica.RunAsync("replica fence --yes");

        await etcd.RunAsync("alarm disarm", "put late 1");

        await replica.UntilSucceedsAsync("get late --rev 2 --consistency s");
        await replica.AssertEqualsAsync(etcd);
    }

    [LongFact]
    public async Task Members_with_the_command_line_of_etcd_replicate_by_a_variable()
    {
        await using var etcd = new EtcdSite();
        await using var replica = new EtcdSite(members: 3, command: ["env", $"PAXOS_REPLICA_OF={etcd.Urls}", .. EtcdMember.NodeCommand]);
        await etcd.StartAsync();
        await etcd.RunAsync("put colour green");

        await replica.StartAsync();
        await replica.RunAsync("replica status --wait 50s");

        await replica.AssertEqualsAsync(etcd);
    }
}
