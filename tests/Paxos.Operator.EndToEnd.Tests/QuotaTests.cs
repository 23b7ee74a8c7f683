using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes;

namespace Paxos.Operator.EndToEnd.Tests;

public sealed class QuotaTests : RealHostsTests
{
    [LocalFact]
    public async Task Listed_quotas_are_kept_and_removed_and_one_that_was_set_by_hand_stays()
    {
        var orders = new TestCluster(Testbed, "orders");
        await orders.ApplyAsync($"{Manifests.Open("orders", Versions)}\n  quotas: [{{prefix: a/, size: 1Ki}}, {{prefix: b/, size: 1Mi}}]");
        await orders.UntilReadyAsync();
        var address = (await orders.PodsAsync()).First(pod => pod.Role == "client").Address;
        using var client = new StoreClient(address, 6001, StoreClient.LongTimeout);
        var usage = new Usage.UsageClient(client.Channel);
        await UntilAsync("a/=1024 b/=1048576");

        await Assert.ThrowsAsync<RpcException>(() => client.PutAsync("a/1", new string('v', 1_000)));
        Assert.False((await usage.SetQuotaAsync(new() { Quota = Quota("a/") })).Done);
        Assert.True((await usage.SetQuotaAsync(new() { Quota = Quota("c/") })).Done);
        await orders.PatchAsync("""{"quotas": [{"prefix": "a/", "size": "2Ki"}]}""");
        await UntilAsync("a/=2048 c/=9000");
        await orders.PatchAsync("""{"quotas": null}""");
        await UntilAsync("c/=9000");
        await orders.UntilEventAsync("Normal", "QuotasChanged", "remove the quota of a/");

        static Quota Quota(string prefix) => new() { Prefix = ByteString.CopyFromUtf8(prefix), LimitBytes = 9_000 };

        Task UntilAsync(string expected) => orders.EventuallyAsync($"the quotas are {expected}", async () => expected == string.Join(
            ' ', (await usage.ListQuotasAsync(new())).Quotas.Select(quota => $"{quota.Prefix.ToStringUtf8()}={quota.LimitBytes}")));
    }
}
