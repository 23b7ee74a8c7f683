using Google.Protobuf;
using Grpc.Core;
using Paxos.Etcd.Tests.Commands;
using Paxos.Etcd.Tests.Transcripts;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>Nobody waits silently for changes at a cluster that gets none any more.</summary>
public sealed class EndedWatchTests
{
    [Fact]
    public async Task A_stopped_replica_ends_and_refuses_watches_until_it_is_promoted()
    {
        await using var etcd = new EtcdSite();
        await using var replica = new PaxosSite(nodes: 3);
        await etcd.StartAsync();
        await etcd.RunAsync("put colour/1 green");
        await replica.ReplicateAsync(etcd);

        await AssertWatchesEndAsync(replica, "SourceRestored", async () =>
        {
            await etcd.KillAsync();
            Directory.Delete(etcd.DataFolder, recursive: true);
            await etcd.StartAsync();
        });

        await replica.RunAsync("replica promote --force --failover --yes");
        await Task.WhenAll(replica.Cluster.Clients.Select(async client =>
        {
            using var watch = new Watch.WatchClient(client.Channel).Watch(deadline: DateTime.UtcNow + TimeLimits.Process);
            await watch.RequestStream.WriteAsync(new() { CreateRequest = new() });
            Assert.True(await watch.ResponseStream.MoveNext());
            Assert.True(watch.ResponseStream.Current is { Created: true, Canceled: false });
        }));
    }

    [Fact]
    public async Task A_superseded_cluster_ends_and_refuses_watches_and_is_not_writable()
    {
        await using PaxosSite east = new(), west = new();
        await east.StartAsync();
        await east.RunAsync("put colour/1 green");
        await west.ReplicateAsync(east);

        await AssertWatchesEndAsync(east, "superseded", async () =>
        {
            // As behind a partition, it runs on with its watches.
            east.Cluster.Nodes[0].Pause();
            await west.RunAsync("replica promote --force --failover --yes");
            east.Cluster.Nodes[0].Resume();
        });

        await WritableTests.AssertFailsAsync(east, "Superseded");
    }

    private static async Task AssertWatchesEndAsync(PaxosSite site, string reason, Func<Task> stop)
    {
        await using var established = new RunningCommand(site.Urls, "watch colour/1 --rev 2");
        Assert.Equal("PUT colour/1 green", await established.Output.ReadAsync(3));
        using var observer = new Election.ElectionClient(site.Cluster.Clients[0].Channel)
            .Observe(new() { Name = ByteString.CopyFromUtf8("colour") }, deadline: DateTime.UtcNow + TimeLimits.Process);
        Assert.True(await observer.ResponseStream.MoveNext());
        var earlier = WatchByGoClientAsync();

        await stop();

        var failure = await Assert.ThrowsAsync<RpcException>(() => observer.ResponseStream.MoveNext());
        Assert.Equal(StatusCode.FailedPrecondition, failure.StatusCode);
        Assert.NotEqual(0, await established.ExitAsync());
        Assert.Matches(reason, await established.Error.ReadAsync());
        Assert.Matches(reason, (await earlier).Error);
        Assert.Matches(reason, (await WatchByGoClientAsync()).Error);
        Assert.Equal("green", await site.GetAsync("colour/1 --consistency s"));

        Task<Outcome> WatchByGoClientAsync() => new Etcdctl().RunAsync(["--endpoints", site.Urls, "watch", "a"], input: "", lines: null);
    }
}
