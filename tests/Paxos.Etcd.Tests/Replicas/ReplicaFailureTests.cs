using Google.Protobuf;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>Each failure has a state with the next step, keeps the last good data, and ends by that step.</summary>
public sealed class ReplicaFailureTests(ITestOutputHelper output) : ReplicaOfEtcd
{
    [LongFact]
    public async Task An_unreachable_source_fails_only_linearizable_reads()
    {
        await Replica.ReplicateAsync(Source);

        await Source.KillAsync();

        await AssertStateAsync("SourceUnreachable", Source.Urls);
        await Replica.AssertRefusesAsync("get colour --timeout 10s", "source");
        await Replica.Cluster.UntilAsync("the outage is an event", async () =>
            (await Replica.RunAsync("events")).Contains("SourceUnreachable", StringComparison.Ordinal));
        await Source.StartAsync();
        await AssertRecoversAsync();
    }

    [LongFact]
    public async Task A_replica_without_a_copy_serves_no_keys_and_cannot_be_forced()
    {
        await Source.KillAsync();
        Replica.SetSource(Source);

        await Replica.StartAsync();

        await Replica.AssertRefusesAsync("put colour red", "replica");
        await Replica.AssertRefusesAsync("get colour --consistency s --timeout 10s", "(?i)cop");
        await Replica.UntilStateAsync("SourceUnreachable");
        await Replica.AssertRefusesAsync("replica promote --force --failover --yes", "(?i)cop");
        await Source.StartAsync();
        await AssertRecoversAsync();
    }

    [LongFact]
    public async Task A_source_that_compacted_past_the_replica_is_copied_again()
    {
        await Source.RunAsync("put gone 1");
        await Replica.ReplicateAsync(Source);
        await Replica.KillAsync();

        await Source.RunAsync("del gone", "put colour red", "put colour blue", "compaction 6");
        await Replica.StartAsync();

        await Replica.UntilStateAsync("SourceCompacted");
        await Replica.RunAsync("replica reinit", $"snapshot save {Source.Folder}/last-good.db");
        await AssertStateAsync("SourceCompacted", "reinit");
        await Replica.RunAsync("replica reinit --yes");
        await AssertRecoversAsync();
        await Replica.AssertRefusesAsync("watch gone --rev 4", "compacted");
    }

    [LongTheory]
    [InlineData(0)]
    [InlineData(3)]
    public async Task A_restored_source_is_noticed_also_after_it_has_overtaken_the_replica(int writes)
    {
        await Source.RunAsync("put lost 1");
        await Replica.ReplicateAsync(Source);

        await RewriteSourceAsync([], ["put colour green", .. Enumerable.Repeat("put colour red", writes)]);

        await AssertStateAsync("SourceRestored", "reinit");
        if (writes == 0)
        {
            await Replica.AssertRefusesAsync("replica reinit --yes", "revision");
            await Source.RunAsync("put a 1", "put a 2", "put a 3");
        }

        await Replica.RunAsync("replica reinit --yes");
        await AssertRecoversAsync();
    }

    [LongFact]
    public async Task Another_cluster_at_the_address_is_not_followed_until_reinit()
    {
        await Replica.ReplicateAsync(Source);

        await RewriteSourceAsync(["--initial-cluster-token=other"], ["put colour green", "put colour red", "put colour blue"]);

        await AssertStateAsync("SourceReplaced", "reinit");
        await Replica.RunAsync("replica reinit --yes");
        await AssertRecoversAsync();
    }

    // The last revisions are the same in both histories, so only a comparison can find the difference.
    [LongFact]
    public async Task Stores_that_differ_are_not_fenced_and_are_promoted_only_by_force()
    {
        string[] same = [.. Enumerable.Range(0, 20).Select(number => $"put same{number} 1")];
        await Source.RunAsync(same);
        Replica.Variables["PAXOS_REPLICA_COMPARE_MEBIBYTES"] = "0";
        await Replica.ReplicateAsync(Source);
        await RewriteSourceAsync([], ["put colour red", .. same]);
        await Replica.TryAsync("replica status --wait 50s");

        await Replica.AssertRefusesAsync("replica fence --yes", "differ");

        await AssertStateAsync("Diverged", "reinit");
        await Source.RunAsync("put still writable");
        await Replica.RunAsync("replica promote --force --failover --yes", "put a 1");
    }

    [LongFact]
    public async Task A_wrong_password_and_a_missing_role_are_corrected_without_a_restart()
    {
        await Source.EnableUsersAsync();
        await Source.RunAsync("user add replicator:copy", "user grant-role replicator root");
        Replica.SetSource(Source);
        Replica.SetSourceLogin("replicator", "copy ");
        Replica.Login = Source.Login;
        await Replica.StartAsync();
        Assert.Matches("replica-password-file.*white space", $"{(await Replica.UntilStateAsync("SourceDenied"))["sentence"]}");
        Replica.SetSourceLogin("replicator", "copy");
        await Replica.UntilStateAsync("Streaming");

        await Source.RunAsync("user revoke-role replicator root");

        await AssertStateAsync("SourceDenied", "root");
        await Source.RunAsync("user grant-role replicator root");
        await AssertRecoversAsync();
    }

    [LongFact]
    public async Task A_source_with_an_untrusted_certificate_is_not_copied()
    {
        await using var secured = new EtcdSite(hasTls: true);
        await secured.StartAsync();
        Replica.SetSource(secured);
        Replica.Variables["PAXOS_REPLICA_CA_FILE"] = secured.Tls!.Files.NodesAuthority.TrustFile;

        await Replica.StartAsync();

        Assert.Matches("certificate", $"{(await Replica.UntilStateAsync("SourceDenied"))["sentence"]}");
    }

    [LongTheory]
    [InlineData("PAXOS_QUOTA_MEBIBYTES", "2", "NoSpace", "quota")]
    [InlineData("PAXOS_MAX_REQUEST_BYTES", "100000", "TooLarge", "max-request-bytes")]
    [InlineData("PAXOS_MEMORY_MEBIBYTES", "128", "NoSpace", "memory")]
    public async Task A_source_that_outgrows_a_limit_is_followed_once_that_is_raised(string limit, string value, string state, string step)
    {
        Replica.Variables[limit] = value;
        await Replica.ReplicateAsync(Source);

        await (step == "memory" ? FillKeysAsync(mebibytes: 48) : FillAsync(mebibytes: 8));

        await AssertStateAsync(state, step);
        await Source.RunAsync("del large/ --prefix");
        Replica.Variables.Remove(limit);
        await Replica.RestartAsync();
        await Replica.RunAsync("alarm disarm");
        await AssertRecoversAsync();
    }

    [LongFact]
    public async Task A_value_that_no_setting_admits_holds_back_no_earlier_revision()
    {
        await Source.KillAsync();
        await Source.StartAsync("--max-request-bytes=8000000");
        await Replica.ReplicateAsync(Source);
        await Replica.KillAsync();
        await Source.RunAsync("put last good");
        using var client = new StoreClient("127.0.0.1", Source.Ports[0], TimeLimits.Response);
        var put = new PutRequest { Key = ByteString.CopyFromUtf8("huge"), Value = ByteString.CopyFrom(new byte[5_000_000]) };
        await new KV.KVClient(client.Channel).PutAsync(put, deadline: DateTime.UtcNow + TimeLimits.Response);

        await Replica.StartAsync();

        await AssertStateAsync("TooLarge", "reinit");
        Assert.Equal("good", await Replica.GetAsync("last --consistency s"));
        await Source.RunAsync("put other key", "put huge small");
        await Replica.RunAsync("replica reinit --yes");
        await AssertRecoversAsync();
    }

    [LongFact]
    public async Task A_store_with_data_ignores_the_setting()
    {
        await Replica.StartAsync();
        await Replica.RunAsync("put colour green");
        await Source.RunAsync("put colour red");

        Replica.SetSource(Source);
        await Replica.RestartAsync();

        await AssertStateAsync("Ignored", "replica-of");
        await Replica.AssertRefusesAsync("replica reinit --yes", "replica");
        await Replica.RunAsync("put still writable");
    }

    [LongFact]
    public async Task A_cluster_that_names_itself_follows_the_corrected_setting()
    {
        Replica.SetSource(Replica);

        await Replica.StartAsync();

        Assert.Matches("replica-of", $"{(await Replica.UntilStateAsync("SourceIsSelf"))["sentence"]}");
        Replica.SetSource(Source);
        await Replica.RestartAsync();
        await AssertRecoversAsync();
    }

    private async Task AssertStateAsync(string state, string step)
    {
        var status = await Replica.UntilStateAsync(state);
        output.WriteLine((await Replica.TryAsync("replica status")).Output);
        Assert.False((bool)status["healthy"]!);
        Assert.Matches(step, $"{status["sentence"]}");
        Assert.Equal("green", await Replica.GetAsync("colour --consistency s"));
        Assert.Equal(1, (await Replica.TryAsync("replica fence --yes")).ExitCode);
        Assert.Equal(1, (await Replica.TryAsync("replica promote --yes")).ExitCode);
        Assert.Null(await Replica.Cluster.Nodes[0].ObstacleAsync());
    }

    private async Task AssertRecoversAsync()
    {
        await Source.RunAsync("put after recovery");
        await Replica.UntilStateAsync("Streaming");
        await Replica.AssertEqualsAsync(Source);
    }

    // Keys must fit in memory, unlike large values.
    private async Task FillKeysAsync(int mebibytes)
    {
        using var client = new StoreClient("127.0.0.1", Source.Ports[0], TimeLimits.Response);
        var keys = Enumerable.Range(0, mebibytes << 10).Select(number => ByteString.CopyFromUtf8($"large/{number}".PadRight(1024, 'x')));
        foreach (var batch in keys.Chunk(128))
        {
            var request = new TxnRequest { Success = { batch.Select(key => new RequestOp { RequestPut = new() { Key = key } }) } };
            await new KV.KVClient(client.Channel).TxnAsync(request, deadline: DateTime.UtcNow + TimeLimits.Response);
        }
    }
}
