using Google.Protobuf;
using Grpc.Core;
using Microsoft.Extensions.DependencyInjection;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>The store does not fill up with its own history.</summary>
public sealed class StoreCompactorTests
{
    private static readonly PutRequest Large = new() { Key = EtcdPort.Bytes("one"), Value = ByteString.CopyFrom(new byte[300_000]) };

    [Fact]
    public async Task Repeated_writes_to_one_key_never_fill_the_store()
    {
        await using var port = await EtcdPort.StartAsync(quotaMebibytes: 1);

        // Several times the quota, so that the node has had time for its check.
        for (var round = 0; round < 3; round++)
        {
            for (var put = 0; put < 10; put++)
            {
                await port.Kv.PutAsync(Large);
            }

            await Wait.UntilAsync("the store shrinks", async () => (await port.Maintenance.StatusAsync(new())).DbSize < 1 << 20);
        }

        Assert.Empty((await port.Maintenance.AlarmAsync(new AlarmRequest())).Alarms);
        var old = await Assert.ThrowsAsync<RpcException>(async () => await port.Kv.RangeAsync(
            new RangeRequest { Key = Large.Key, Revision = 2 }));
        Assert.Equal("etcdserver: mvcc: required revision has been compacted", old.Status.Detail);
    }

    [Fact]
    public async Task Keys_that_fill_most_of_the_quota_do_not_cost_the_history()
    {
        await using var port = await EtcdPort.StartAsync(quotaMebibytes: 1);
        port.Reports.Current = port.Reports.Current with { Leader = "client1" };
        await port.Kv.PutAsync(new PutRequest { Key = Large.Key, Value = ByteString.CopyFrom(new byte[950_000]) });
        var checks = 0;
        port.Role.Instead = (_, operation) =>
        {
            Interlocked.Add(ref checks, operation is StatisticsOperation { OmitsHistory: false } ? 1 : 0);
            return null;
        };

        await Wait.UntilAsync("the compactor has checked three times", async () =>
        {
            await port.PutAsync("small", "1");
            return Volatile.Read(ref checks) >= 3;
        });

        Assert.Equal(0, port.Role.CompactRevision);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(8)]
    public async Task Only_the_writes_that_fit_into_the_quota_are_taken(int atOnce)
    {
        await using var port = await EtcdPort.StartAsync(quotaMebibytes: 1);
        var failures = new List<Exception?>();

        foreach (var keys in Enumerable.Range(0, 8).Chunk(atOnce))
        {
            failures.AddRange(await Task.WhenAll(keys.Select(key => Record.ExceptionAsync(
                () => port.Kv.PutAsync(new PutRequest(Large) { Key = EtcdPort.Bytes($"{key}") }).ResponseAsync))));
        }

        Assert.Equal(3, failures.Count(failure => failure is null));
        Assert.All(failures.OfType<RpcException>(), refusal =>
            Assert.EndsWith("raise quota-mebibytes", refusal.Trailers.GetValue("paxos-service"), StringComparison.Ordinal));
        Assert.Single((await port.Maintenance.AlarmAsync(new AlarmRequest())).Alarms);
    }

    [Fact]
    public async Task A_put_that_keeps_a_small_value_fits_into_a_small_quota()
    {
        await using var port = await EtcdPort.StartAsync(quotaMebibytes: 1);
        await port.PutAsync("one", "small");

        await port.Kv.PutAsync(new PutRequest { Key = Large.Key, IgnoreValue = true });

        Assert.Equal(0, port.Role.CompactRevision);
    }

    [Fact]
    public async Task Without_compaction_a_full_store_raises_the_alarm()
    {
        await using var port = await EtcdPort.StartAsync(1, "--quota-compaction", "false");

        var status = await port.UntilRefusedAsync(Large);

        Assert.Equal("etcdserver: mvcc: database space exceeded", status.Detail);
        Assert.Single((await port.Kv.RangeAsync(new RangeRequest { Key = Large.Key, Revision = 2 })).Kvs);
    }

    [Fact]
    [Trait("Area", "slow")]
    public async Task History_that_exceeds_the_settings_is_compacted_automatically()
    {
        await using var port = await EtcdPort.StartAsync(0, "--auto-compaction-retention", "1s");
        await port.PutAsync("a", "1");
        await port.PutAsync("a", "2");

        await Wait.UntilAsync("revision 3 is compacted", async () =>
        {
            await port.PutAsync("b", "goes on");
            return port.Role.CompactRevision >= 3;
        });

        Assert.Equal("2", (await port.Kv.RangeAsync(new RangeRequest { Key = EtcdPort.Bytes("a") })).Kvs[0].Value.ToStringUtf8());
    }

    // etcd gives a request seven seconds, whatever its caller's deadline, because other members may be able to respond.
    [Fact]
    public async Task No_call_takes_longer_than_seven_seconds()
    {
        await using var port = await EtcdPort.StartAsync();
        port.Services.GetRequiredService<NodeGate>().Observe(isReady: false);
        var given = new List<long>();
        port.Role.Instead = (request, _) =>
        {
            given.Add(request.DeadlineMilliseconds);
            return new ClientResponse(request.RequestId, ClientResponseKind.ResultUnknown, default, "no quorum");
        };
        var late = DateTime.UtcNow.AddSeconds(40);
        var name = EtcdPort.Bytes("n");
        Func<Task>[] calls =
        [
            async () => await port.Kv.PutAsync(Large, deadline: late),
            async () => await port.Kv.RangeAsync(new RangeRequest { Key = name }, deadline: late),
            async () => await port.Kv.TxnAsync(new TxnRequest(), deadline: late),
            async () => await port.Kv.CompactAsync(new CompactionRequest { Revision = 1 }, deadline: late),
            async () => await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { TTL = 5 }, deadline: late),
            async () => await port.Lease.LeaseRevokeAsync(new LeaseRevokeRequest { ID = 5 }, deadline: late),
            async () => await new Protos.Etcd.Lock.LockClient(port.Channel).LockAsync(new LockRequest { Name = name }, deadline: late),
            async () => await new Election.ElectionClient(port.Channel).CampaignAsync(new CampaignRequest { Name = name }, deadline: late),
        ];

        foreach (var call in calls)
        {
            await Assert.ThrowsAsync<RpcException>(call);
        }

        Assert.Equal(calls.Length, given.Count);
        Assert.All(given, milliseconds => Assert.InRange(milliseconds, 1, 7_000));
    }
}
