using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Messages;
using Paxos.Store;
using Lock = Paxos.Node.Protos.Etcd.Lock;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>The services Election and Lock, which share the queues of callers.</summary>
public sealed class WaiterQueueTests
{
    [Fact]
    public async Task A_lock_is_held_by_one_caller_at_a_time_in_the_order_of_their_calls()
    {
        await using var port = await EtcdPort.StartAsync();
        var locks = new Lock.LockClient(port.Channel);
        var name = EtcdPort.Bytes("l");
        foreach (var lease in new[] { 0x1a, 0x2b, 0x3c })
        {
            await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { ID = lease, TTL = 60 });
        }

        var first = await locks.LockAsync(new LockRequest { Name = name, Lease = 0x1a });
        var second = locks.LockAsync(new LockRequest { Name = name, Lease = 0x2b }).ResponseAsync;
        await port.UntilKeysAsync("l/", 2);
        var third = locks.LockAsync(new LockRequest { Name = name, Lease = 0x3c }).ResponseAsync;
        await port.UntilKeysAsync("l/", 3);
        await locks.UnlockAsync(new UnlockRequest { Key = first.Key });

        Assert.Equal("l/1a", first.Key.ToStringUtf8());
        Assert.Equal("l/2b", (await second).Key.ToStringUtf8());
        Assert.False(third.IsCompleted);
        await port.Lease.LeaseRevokeAsync(new LeaseRevokeRequest { ID = 0x2b });
        Assert.Equal("l/3c", (await third).Key.ToStringUtf8());
    }

    [Fact]
    public async Task A_caller_that_cancels_while_it_waits_for_a_lock_leaves_no_key()
    {
        await using var port = await EtcdPort.StartAsync();
        var locks = new Lock.LockClient(port.Channel);
        await locks.LockAsync(new LockRequest { Name = EtcdPort.Bytes("l") });
        using var cancellation = new CancellationTokenSource();
        var waiting = locks.LockAsync(new LockRequest { Name = EtcdPort.Bytes("l") }, cancellationToken: cancellation.Token).ResponseAsync;
        await port.UntilKeysAsync("l/", 2);

        await cancellation.CancelAsync();

        await Assert.ThrowsAsync<RpcException>(() => waiting);
        await port.UntilKeysAsync("l/", 1);
    }

    [Fact]
    public async Task A_failed_second_call_does_not_release_the_lock_of_the_first()
    {
        await using var port = await EtcdPort.StartAsync();
        var locks = new Lock.LockClient(port.Channel);
        await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { ID = 7, TTL = 60 });
        var request = new LockRequest { Name = EtcdPort.Bytes("l"), Lease = 7 };
        await locks.LockAsync(request);
        port.Role.Instead = (request, operation) => operation is RangeOperation
            ? new ClientResponse(request.RequestId, ClientResponseKind.Unavailable, default, "nobody answers")
            : null;

        await Assert.ThrowsAsync<RpcException>(async () => await locks.LockAsync(request));

        port.Role.Instead = null;
        await port.UntilKeysAsync("l/", 1);
    }

    // In etcd a candidate whose lease expired while it waited gets the response that it leads.
    [Fact]
    public async Task A_caller_whose_lease_expires_while_it_waits_gets_an_error()
    {
        await using var port = await EtcdPort.StartAsync();
        var elections = new Election.ElectionClient(port.Channel);
        var locks = new Lock.LockClient(port.Channel);
        var name = EtcdPort.Bytes("n");
        await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { ID = 7, TTL = 60 });
        var first = await elections.CampaignAsync(new CampaignRequest { Name = name, Value = EtcdPort.Bytes("one") });
        var candidate = elections.CampaignAsync(new CampaignRequest { Name = name, Lease = 7 }).ResponseAsync;
        await port.UntilKeysAsync("n/", 2);
        await port.Lease.LeaseRevokeAsync(new LeaseRevokeRequest { ID = 7 });
        await port.UntilKeysAsync("n/", 1);

        // The lease's id is in use again, and another caller has a key with the same name.
        await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { ID = 7, TTL = 60 });
        var other = locks.LockAsync(new LockRequest { Name = name, Lease = 7 }).ResponseAsync;
        await port.UntilKeysAsync("n/", 2);
        await elections.ResignAsync(new ResignRequest { Leader = first.Leader });

        var late = await Assert.ThrowsAsync<RpcException>(() => candidate);
        Assert.Equal((StatusCode.Unknown, "election: session is expired"), (late.StatusCode, late.Status.Detail));
        Assert.Equal("n/7", (await other).Key.ToStringUtf8());
        await port.UntilKeysAsync("n/", 1);
    }

    [Fact]
    public async Task A_leader_whose_lease_has_expired_can_neither_proclaim_nor_resign()
    {
        await using var port = await EtcdPort.StartAsync();
        var elections = new Election.ElectionClient(port.Channel);
        var leader = (await elections.CampaignAsync(new CampaignRequest { Name = EtcdPort.Bytes("e") })).Leader;
        await port.Lease.LeaseRevokeAsync(new LeaseRevokeRequest { ID = leader.Lease });

        foreach (var call in new Func<Task>[]
        {
            async () => await elections.ProclaimAsync(new ProclaimRequest { Leader = leader }),
            async () => await elections.ResignAsync(new ResignRequest { Leader = leader }),
        })
        {
            Assert.Equal("election: not leader", (await Assert.ThrowsAsync<RpcException>(call)).Status.Detail);
        }
    }

    // As in etcd, if the caller requires a leader, a long wait at a member that is cut off ends with an error.
    [Fact]
    [Trait("Area", "slow")]
    public async Task A_waiting_caller_that_requires_a_leader_gets_an_error_when_there_is_none()
    {
        await using var port = await EtcdPort.StartAsync();
        var elections = new Election.ElectionClient(port.Channel);
        var locks = new Lock.LockClient(port.Channel);
        var metadata = new Metadata { { "hasleader", "true" } };
        await locks.LockAsync(new LockRequest { Name = EtcdPort.Bytes("l") });
        await elections.CampaignAsync(new CampaignRequest { Name = EtcdPort.Bytes("e") });
        var locking = locks.LockAsync(new LockRequest { Name = EtcdPort.Bytes("l") }, metadata).ResponseAsync;
        var campaigning = elections.CampaignAsync(new CampaignRequest { Name = EtcdPort.Bytes("e") }, metadata).ResponseAsync;
        using var observing = elections.Observe(new LeaderRequest { Name = EtcdPort.Bytes("e") }, metadata);
        await NextAsync(observing);
        await port.UntilKeysAsync("l/", 2);
        await port.UntilKeysAsync("e/", 2);

        port.CutOff();

        foreach (var call in new Func<Task>[] { () => locking, () => campaigning, () => NextAsync(observing) })
        {
            var ended = await Assert.ThrowsAsync<RpcException>(call);
            Assert.Equal((StatusCode.Unavailable, "etcdserver: no leader"), (ended.StatusCode, ended.Status.Detail));
        }
    }

    [Fact]
    public async Task A_leader_is_observed_from_its_election_to_the_next_one()
    {
        await using var port = await EtcdPort.StartAsync();
        var elections = new Election.ElectionClient(port.Channel);
        var name = EtcdPort.Bytes("e");
        using var observing = elections.Observe(new LeaderRequest { Name = name });

        var first = await elections.CampaignAsync(new CampaignRequest { Name = name, Value = EtcdPort.Bytes("one") });
        var second = elections.CampaignAsync(new CampaignRequest { Name = name, Value = EtcdPort.Bytes("two") }).ResponseAsync;
        await port.UntilKeysAsync("e/", 2);
        var seen = new List<string> { await NextAsync(observing) };
        await elections.ProclaimAsync(new ProclaimRequest { Leader = first.Leader, Value = EtcdPort.Bytes("more") });
        seen.Add(await NextAsync(observing));
        var leader = await elections.LeaderAsync(new LeaderRequest { Name = name });
        await elections.ResignAsync(new ResignRequest { Leader = first.Leader });
        seen.Add(await NextAsync(observing));

        Assert.Equal(["one", "more", "two"], seen);
        Assert.Equal("more", leader.Kv.Value.ToStringUtf8());
        Assert.Equal(leader.Kv.Key, first.Leader.Key);
        Assert.NotEqual(first.Leader.Key, (await second).Leader.Key);
        var late = await Assert.ThrowsAsync<RpcException>(
            async () => await elections.ProclaimAsync(new ProclaimRequest { Leader = first.Leader }));
        Assert.Equal((StatusCode.Unknown, "election: not leader"), (late.StatusCode, late.Status.Detail));
    }

    private static async Task<string> NextAsync(AsyncServerStreamingCall<LeaderResponse> observing)
    {
        using var limit = new CancellationTokenSource(TimeLimits.Response);
        Assert.True(await observing.ResponseStream.MoveNext(limit.Token));
        return observing.ResponseStream.Current.Kv.Value.ToStringUtf8();
    }
}
