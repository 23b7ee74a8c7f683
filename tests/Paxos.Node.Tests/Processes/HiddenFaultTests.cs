using System.Diagnostics;
using Google.Protobuf;
using Grpc.Net.Client;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Processes;
using Lock = Paxos.Node.Protos.Etcd.Lock;

namespace Paxos.Node.Tests.Processes;

/// <summary>A node's crash is only a brief pause for etcd's clients, which retry no write.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class HiddenFaultTests(TenNodes ten)
{
    private const int Writes = 300;

    [Fact]
    public async Task Neither_a_lost_leader_nor_a_lost_learner_fails_a_write_or_makes_a_watch_miss_or_repeat_one()
    {
        var cluster = await ten.HealAsync();
        using var channel = GrpcChannel.ForAddress($"http://{cluster.Clients[0].Endpoint}");
        var kv = new KV.KVClient(channel);
        var prefix = $"hidden-{Guid.NewGuid():n}/";
        await using var caller = new WatchCaller(new Watch.WatchClient(channel), []);
        await caller.CreateAsync(prefix, $"{prefix}~");
        var watching = caller.EventsAsync(Writes);

        var expected = new List<string>();
        for (var number = 0; number < Writes; number++)
        {
            if (number == Writes / 3)
            {
                await (await cluster.LeaderAsync()).KillAsync();
            }
            else if (number == Writes * 2 / 3)
            {
                await cluster[(await cluster["client1"].LookAsync())!.Learner!].KillAsync();
            }

            var put = new PutRequest { Key = ByteString.CopyFromUtf8($"{prefix}{number}"), Value = ByteString.CopyFromUtf8("v") };
            var revision = (await kv.PutAsync(put)).Header.Revision;
            expected.Add($"{revision} {prefix}{number}");
        }

        Assert.Equal(expected, await watching);
        var all = await kv.RangeAsync(new RangeRequest
        {
            Key = ByteString.CopyFromUtf8(prefix),
            RangeEnd = ByteString.CopyFromUtf8($"{prefix}~"),
        });
        Assert.Equal(Writes, all.Count);
        Assert.All(all.Kvs, written => Assert.Equal(1, written.Version));
    }

    [Fact]
    public async Task Neither_a_lease_that_is_renewed_nor_a_lock_expires_with_the_leader()
    {
        const long timeToLiveSeconds = 2;

        // Of its own: a lock deletes its keys, and the audits of the shared cluster could not explain those revisions.
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(2, 3, 1, 1));
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        using var channel = GrpcChannel.ForAddress($"http://{cluster.Clients[0].Endpoint}");
        var leases = new Lease.LeaseClient(channel);
        var locks = new Lock.LockClient(channel);
        var name = ByteString.CopyFromUtf8($"hidden-{Guid.NewGuid():n}");
        var lease = (await leases.LeaseGrantAsync(new LeaseGrantRequest { TTL = timeToLiveSeconds })).ID;
        using var renewals = leases.LeaseKeepAlive();
        var held = await locks.LockAsync(new LockRequest { Name = name, Lease = lease });
        var next = locks.LockAsync(new LockRequest { Name = name }).ResponseAsync;

        await (await cluster.LeaderAsync()).KillAsync();
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < TimeSpan.FromSeconds(3 * timeToLiveSeconds))
        {
            await renewals.RequestStream.WriteAsync(new LeaseKeepAliveRequest { ID = lease });
            Assert.True(await renewals.ResponseStream.MoveNext(CancellationToken.None));
            Assert.Equal(timeToLiveSeconds, renewals.ResponseStream.Current.TTL);
        }

        Assert.False(next.IsCompleted);
        await locks.UnlockAsync(new UnlockRequest { Key = held.Key });
        Assert.NotEqual(held.Key, (await next).Key);
    }
}
