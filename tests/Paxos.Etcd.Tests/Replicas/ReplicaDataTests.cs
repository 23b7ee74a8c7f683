using System.Globalization;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>What a copy costs the source, and how a replica tells that it has the source's data.</summary>
public sealed class ReplicaDataTests : ReplicaOfEtcd
{
    [LongTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Large_values_behind_small_keys_do_not_swell_etcd(bool isCompacted)
    {
        await Source.KillAsync();
        await Source.StartAsync("--snapshot-count=5");
        await FillAsync(mebibytes: 100);
        await FillSmallAsync(keys: 2_100);
        await Source.RunAsync($"compaction {(isCompacted ? await Source.RevisionAsync() : 1)}");
        await Source.KillAsync();
        await Source.StartAsync();
        var before = ReadHeapMebibytes();

        await Replica.ReplicateAsync(Source);
        await Replica.RunAsync("replica compare");

        // Go returns freed memory only slowly, so this is about the peak.
        Assert.InRange(ReadHeapMebibytes(), 0, before + 100);
    }

    [LongFact]
    public async Task A_quota_that_is_too_small_is_named_before_any_key_is_copied()
    {
        await FillSmallAsync(keys: 10_000);
        await Source.RunAsync($"compaction {await Source.RevisionAsync()}");
        Replica.Variables["PAXOS_QUOTA_MEBIBYTES"] = "2";
        Replica.SetSource(Source);

        await Replica.StartAsync();

        var status = await Replica.UntilStateAsync("NoSpace");
        Assert.Equal(0, (int)status["keys"]!);
        Assert.Matches("quota-mebibytes to 4 ", $"{status["sentence"]}");
        Replica.Variables["PAXOS_QUOTA_MEBIBYTES"] = "4";
        await Replica.RestartAsync();
        await Replica.RunAsync("replica status --wait 50s", "replica compare");
    }

    [Fact]
    public async Task Nothing_is_taken_from_a_restored_source_whose_last_revision_is_equal()
    {
        await Source.RunAsync("role add kept", "put heartbeat alive");
        await Replica.ReplicateAsync(Source);
        var before = await Replica.DumpAsync();

        await RewriteSourceAsync([], ["put colour red", "put heartbeat alive", "put heartbeat alive"]);

        await Replica.UntilStateAsync("SourceRestored");
        Assert.Equal((before, "kept"), (await Replica.DumpAsync("--consistency s"), await Replica.RunAsync("role list")));
        await Replica.AssertRefusesAsync("replica compare", "colour");
        Assert.DoesNotContain("colour", await Replica.EvidenceAsync(), StringComparison.Ordinal);
    }

    [LongTheory]
    [InlineData("0")]
    [InlineData("100")]
    public async Task An_old_difference_is_found_after_a_break_or_on_request(string dailyMebibytes)
    {
        string[] same = [.. Enumerable.Range(0, 20).Select(number => $"put same{number} 1")];
        await Source.RunAsync(same);
        Replica.Variables["PAXOS_REPLICA_COMPARE_MEBIBYTES"] = dailyMebibytes;
        await Replica.ReplicateAsync(Source);

        await RewriteSourceAsync([], ["put another key", .. same]);

        await Replica.UntilStateAsync(dailyMebibytes == "0" ? "Streaming" : "Diverged");
        await Replica.AssertRefusesAsync("replica compare", "another");
        await Replica.UntilStateAsync("Diverged");
    }

    [LongFact]
    public async Task Only_root_compares_or_resynchronizes()
    {
        await Source.EnableUsersAsync();
        await Source.RunAsync("user add ann:secret");
        Replica.SetSourceLogin("root", "top");
        await Replica.ReplicateAsync(Source);
        using var anybody = new StoreClient("127.0.0.1", Replica.Ports[0], TimeLimits.Response);
        var service = new Node.Protos.Replica.ReplicaClient(anybody.Channel);
        var login = await new Auth.AuthClient(anybody.Channel).AuthenticateAsync(new() { Name = "ann", Password = "secret" });
        Metadata ann = [new("token", login.Token)];

        var compare = await Assert.ThrowsAsync<RpcException>(async () => await service.CompareAsync(new(), ann));
        var resync = await Assert.ThrowsAsync<RpcException>(async () => await service.ResynchronizeAsync(new(), ann));

        Assert.Equal((StatusCode.PermissionDenied, StatusCode.PermissionDenied), (compare.StatusCode, resync.StatusCode));
        await Replica.RunAsync("replica compare");
    }

    [LongFact]
    public async Task The_standby_of_a_successor_follows_every_order_of_changes_of_one_key_in_a_revision()
    {
        await using var last = new PaxosSite();
        await Replica.ReplicateAsync(Source);
        var put = Put("k");
        var delete = new RequestOp { RequestDeleteRange = new() { Key = put.RequestPut.Key, RangeEnd = ByteString.CopyFrom(0) } };

        await TransactAsync([[put, delete], [delete, put], [delete, put], [put], [put, delete], [put], [delete, put, delete], [put]]);

        await Replica.AssertEqualsAsync(Source);
        await Replica.RunAsync("replica fence --yes");
        await Source.KillAsync();
        await Replica.RunAsync("replica promote --yes");
        await last.ReplicateAsync(Replica);
        await last.AssertEqualsAsync(Replica);
        Assert.Equal(await Replica.DumpAsync("--rev 4"), await last.DumpAsync("--rev 4"));
    }

    private static RequestOp Put(string key) => new() { RequestPut = new() { Key = ByteString.CopyFromUtf8(key) } };

    private Task FillSmallAsync(int keys) => TransactAsync(Enumerable.Range(0, keys).Select(number => Put($"a/{number}")).Chunk(100));

    private async Task TransactAsync(IEnumerable<RequestOp[]> transactions)
    {
        using var client = new StoreClient("127.0.0.1", Source.Ports[0], TimeLimits.Response);
        foreach (var steps in transactions)
        {
            await new KV.KVClient(client.Channel).TxnAsync(new() { Success = { steps } }, deadline: DateTime.UtcNow + TimeLimits.Response);
        }
    }

    private long ReadHeapMebibytes()
    {
        var line = File.ReadLines($"/proc/{Source.ProcessId}/status").Single(it => it.StartsWith("RssAnon:", StringComparison.Ordinal));
        return long.Parse(line["RssAnon:".Length..^"kB".Length], CultureInfo.InvariantCulture) >> 10;
    }
}
