namespace Paxos.Etcd.Tests.Replicas;

/// <summary>A standby heals after a compaction, unless it may have the better data.</summary>
public sealed class ResyncTests : ReplicaOfEtcd
{
    [Fact]
    public async Task A_replica_of_etcd_heals_on_request()
    {
        await Source.RunAsync("put gone 1", "put kept 1");
        await Replica.ReplicateAsync(Source);
        await Replica.KillAsync();
        var lease = await Source.GrantAsync(600);
        await CompactAfterAsync("del gone", "put colour red", $"put lock me --lease {lease}", "role add late");
        await Replica.UntilStateAsync("SourceCompacted");
        await Replica.RunAsync("replica resync");
        Assert.Equal("green", await Replica.GetAsync("colour --consistency s"));

        await Replica.RunAsync("replica resync --yes", "role get late");

        await Replica.RunAsync("replica status --wait 50s", "replica compare");
        await Replica.AssertRefusesAsync("watch gone --rev 5", "compacted");
        await Replica.AssertEqualsAsync(Source);
        Assert.Contains("lock", await Replica.RunAsync($"lease timetolive {lease} --keys"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_standby_whose_primary_has_run_on_heals_by_itself()
    {
        await using PaxosSite primary = new(), standby = new();
        await primary.StartAsync();
        await primary.RunAsync("put gone 1", "put kept 1");
        await standby.ReplicateAsync(primary);
        await standby.KillAsync();
        await primary.RunAsync("del gone", "put colour red", "put colour blue", "role add late");
        await primary.RunAsync($"compaction {await primary.RevisionAsync()}");

        await standby.StartAsync();

        await standby.UntilSucceedsAsync("role get late");
        await standby.RunAsync("replica status --wait 50s", "replica compare");
        await standby.AssertEqualsAsync(primary);
    }

    [LongFact]
    public async Task A_difference_that_does_not_fit_changes_nothing_until_there_is_room()
    {
        Replica.Variables["PAXOS_REPLICA_AUTO_RESYNC"] = "true";
        Replica.Variables["PAXOS_QUOTA_MEBIBYTES"] = "2";
        await Replica.ReplicateAsync(Source);
        var before = await Replica.DumpAsync();
        await Replica.KillAsync();
        await FillAsync(mebibytes: 3);

        await CompactAfterAsync("del colour");

        Assert.Matches("4 MiB.*quota-mebibytes", $"{(await Replica.UntilStateAsync("NoSpace"))["sentence"]}");
        Assert.Equal((before, ""), (await Replica.DumpAsync("--consistency s"), await Replica.RunAsync("alarm list")));
        await Replica.AssertRefusesAsync("replica resync --yes", "NoSpace");
        Replica.Variables.Remove("PAXOS_QUOTA_MEBIBYTES");
        await Replica.RestartAsync();
        await Replica.RunAsync("replica resync --yes");
        await Replica.RestartAsync();
        await Replica.AssertEqualsAsync(Source);
    }

    [LongFact]
    public async Task A_restored_etcd_that_looks_compacted_is_noticed_by_one_old_value()
    {
        string[] same = [.. Enumerable.Range(0, 20).Select(number => $"put same{number} 1")];
        await Source.RunAsync(same);
        await Replica.ReplicateAsync(Source);
        await RewriteSourceAsync([], ["put colour red", .. same, "put a 1", "put a 2", "put a 3", "compaction 25"]);
        await Replica.UntilStateAsync("SourceCompacted");

        await Replica.AssertRefusesAsync("replica resync --yes", "SourceRestored");

        await Replica.AssertRefusesAsync("replica compare", "colour");
        await Replica.RunAsync("replica promote --force --failover --yes");
        Assert.Equal("green", await Replica.GetAsync("colour"));
    }

    [LongFact]
    public async Task A_source_that_was_promoted_by_force_is_followed_only_on_request()
    {
        await using PaxosSite primary = new(), standby = new();
        await primary.StartAsync();
        await primary.RunAsync("put colour green");
        await standby.ReplicateAsync(primary);
        await standby.KillAsync();
        await primary.RestartAsync();

        await primary.RunAsync("replica promote --force --failover --yes", "put colour red");
        await standby.StartAsync();

        await standby.UntilRefusesAsync("replica status --wait 50s", "forced promotion");
        Assert.Equal("green", await standby.GetAsync("colour --consistency s"));
        await standby.RunAsync("replica resync --yes");
        await standby.AssertEqualsAsync(primary);
    }

    private async Task CompactAfterAsync(params string[] writes)
    {
        await Source.RunAsync(writes);
        await Source.RunAsync($"compaction {await Source.RevisionAsync()}");
        await Replica.StartAsync();
    }
}
