using System.Buffers.Binary;
using System.Net.Sockets;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>What callers that send too much do to a node and to each other.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class OverloadTests
{
    [Fact]
    public async Task Put_of_another_caller_and_deletion_of_the_same_pass_a_flood()
    {
        const int Flood = 1_000;

        // The flood fits the write credit that a client node has before its first check of the store's size, which a paused learner
        // would hold up. Writes beyond that credit would not reach the queue that is tested here.
        const int ValueBytes = 3_600;
        await using var cluster = await StartAsync();
        using var other = cluster.Clients[0].Another(ProcessCluster.Timeout);
        var flooder = new KV.KVClient(cluster.Clients[0].Channel);
        var polite = new KV.KVClient(other.Channel);

        var before = (await polite.PutAsync(Put("old", 1))).Header.Revision;

        cluster["learner1"].Pause();
        var flood = Enumerable.Range(0, Flood).Select(index => FailureOfAsync(flooder.PutAsync(Put($"{index}", ValueBytes)))).ToArray();
        await UntilWritesWaitAsync(cluster, Flood);
        var put = polite.PutAsync(Put("polite", 10));
        var deletion = flooder.DeleteRangeAsync(new DeleteRangeRequest { Key = ByteString.CopyFromUtf8("old") });
        await UntilWritesWaitAsync(cluster, Flood + 2);
        cluster["learner1"].Resume();

        Assert.InRange((await put).Header.Revision - before, 1, Flood / 10);
        Assert.InRange((await deletion).Header.Revision - before, 1, Flood / 10);
        await Task.WhenAll(flood);
    }

    [Fact]
    [Trait("Rule", "S7")]
    public async Task Summary_names_the_caller_of_costly_writes()
    {
        await using var cluster = await StartAsync();
        var keys = new KV.KVClient(cluster.Clients[0].Channel);
        await FillQueueAsync(keys);
        var node = new Protos.ClientNode.ClientNodeClient(cluster.Clients[0].Channel);

        var named = cluster.UntilAsync("the caller is named", async () => (await node.StatusAsync(new())).Service.Sentence.Contains(
            "costly writes from 127.0.0.1 delay other writes at client1", StringComparison.Ordinal));
        await Task.WhenAll(Enumerable.Range(0, 8).Select(async _ =>
        {
            while (!named.IsCompleted)
            {
                await FailureOfAsync(keys.TxnAsync(Enqueue("q")));
            }
        }));

        await named;
    }

    [Theory]
    [Trait("Rule", "S7")]
    [InlineData(null)]
    [InlineData("learner1")]
    [LongInlineData("proposer1")]
    public async Task Lease_and_lock_pass_the_workers_of_a_queue_that_was_empty_when_it_was_last_polled(string? ofLastRelease)
    {
        const int Workers = 400;
        await using var cluster = await StartAsync(ofLastRelease, settings: []);
        using var other = cluster.Clients[0].Another(ProcessCluster.Timeout);
        var keys = new KV.KVClient(cluster.Clients[0].Channel);
        var leases = new Lease.LeaseClient(other.Channel);
        await keys.TxnAsync(Enqueue("q"));
        await FillQueueAsync(keys);
        var lease = await leases.LeaseGrantAsync(new LeaseGrantRequest { TTL = 3_600 });
        using var renewals = leases.LeaseKeepAlive();

        // The calls gather while nothing is applied. Each worker's write then takes one revision.
        cluster["learner1"].Pause();
        var workers = Enumerable.Range(0, Workers).Select(_ => FailureOfAsync(keys.TxnAsync(Enqueue("q")))).ToArray();
        await UntilWritesWaitAsync(cluster, Workers);
        await renewals.RequestStream.WriteAsync(new LeaseKeepAliveRequest { ID = lease.ID });
        var locking = new KV.KVClient(other.Channel).TxnAsync(Enqueue("lock"));
        await UntilWritesWaitAsync(cluster, Workers + 2);
        cluster["learner1"].Resume();

        Assert.True(await renewals.ResponseStream.MoveNext());
        Assert.InRange(renewals.ResponseStream.Current.Header.Revision - lease.Header.Revision, 0, Workers / 10);
        Assert.InRange((await locking).Header.Revision - lease.Header.Revision, 1, Workers / 10);
        await Task.WhenAll(workers);
        Assert.InRange((await leases.LeaseTimeToLiveAsync(new LeaseTimeToLiveRequest { ID = lease.ID })).TTL, 3_000, 3_600);
    }

    [Fact]
    public async Task Hundreds_of_renewals_on_one_stream_do_not_wait_for_each_others_commits()
    {
        const int Renewals = 500;
        await using var cluster = await StartAsync();
        var leases = new Lease.LeaseClient(cluster.Clients[0].Channel);
        var lease = await leases.LeaseGrantAsync(new LeaseGrantRequest { TTL = 3_600 });
        using var stream = leases.LeaseKeepAlive();

        cluster["learner1"].Pause();
        for (var sent = 0; sent < Renewals; sent++)
        {
            await stream.RequestStream.WriteAsync(new LeaseKeepAliveRequest { ID = lease.ID });
        }

        await cluster.UntilAsync("all are pending", async () => (await cluster.LookAsync(cluster["client1"])).PendingRequests >= Renewals);
        cluster["learner1"].Resume();
        await stream.RequestStream.CompleteAsync();

        Assert.Equal(Renewals, await stream.ResponseStream.ReadAllAsync().CountAsync(response => response.TTL == lease.TTL));
    }

    [Fact]
    public async Task Client_node_survives_many_times_its_memory_in_requests_and_stores_none_that_it_refuses()
    {
        await using var cluster = await StartAsync("memoryMebibytes: 256");
        var connections = Enumerable.Range(0, 100).Select(_ => cluster.Clients[0].Another(ProcessCluster.Timeout)).ToList();
        var keys = new KV.KVClient(cluster.Clients[0].Channel);
        var before = (await keys.PutAsync(Put("key", 1))).Header.Revision;
        var put = Put("key", 1_400_000);

        // The large value is in the branch that is not taken, or the store would be the limit.
        var flood = Task.WhenAll(connections.SelectMany(connection =>
            Enumerable.Range(0, 5).Select(_ => FailureOfAsync(new KV.KVClient(connection.Channel).TxnAsync(Unless(put))))));
        var refusals = (await flood).OfType<RpcException>().ToArray();
        connections.ForEach(connection => connection.Dispose());

        Assert.True(cluster["client1"].IsRunning, cluster["client1"].LogTail(20));
        Assert.InRange(refusals.Length, 1, 499);
        Assert.All(refusals, refusal =>
        {
            Assert.Equal("etcdserver: too many requests", refusal.Status.Detail);
            Assert.Matches("; send (fewer|it faster)", refusal.Trailers.GetValue(GrpcHeaders.ServiceTrailer));
        });
        Assert.Equal(500 - refusals.Length, (await keys.RangeAsync(new RangeRequest { Key = put.Key })).Header.Revision - before);
    }

    [Fact]
    public async Task Applications_get_small_windows_and_other_nodes_large_ones()
    {
        await using var cluster = await StartAsync();

        Assert.Equal(NodePorts.CallWindowBytes, await ReadWindowAsync(cluster.Clients[0].Endpoint));
        Assert.Equal(NodePorts.PeerWindowBytes, await ReadWindowAsync(cluster["client1"].PeerAddress));
        Assert.Equal(NodePorts.PeerWindowBytes, await ReadWindowAsync(cluster["acceptor1"].PeerAddress));
    }

    private static Task<ProcessCluster> StartAsync(params string[] settings) => StartAsync(ofLastRelease: null, settings);

    private static async Task<ProcessCluster> StartAsync(string? ofLastRelease, string[] settings)
    {
        var released = ofLastRelease is null ? null : await Releases.BuildNodeAsync(Releases.Last);
        var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 1, 1, 1), settings);
        if (released is not null)
        {
            cluster[ofLastRelease!].Program = released;
        }

        try
        {
            cluster.StartMissing();
            await cluster.UntilReadyAsync();
            return cluster;
        }
        catch (TimeoutException)
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    private static Task UntilWritesWaitAsync(ProcessCluster cluster, int count) =>
        cluster.UntilAsync($"{count} writes wait", async () => (await cluster.LookAsync(cluster["client1"])).PendingRequests >= count);

    private static Task<TxnResponse[]> FillQueueAsync(KV.KVClient keys)
    {
        var puts = Enumerable.Range(0, 40_000).Select(number => new RequestOp { RequestPut = Put($"q/{number}", 1) });
        return Task.WhenAll(puts.Chunk(125).Select(part => keys.TxnAsync(new() { Success = { part } }).ResponseAsync));
    }

    // Puts a key, and gets the oldest key of its prefix.
    private static TxnRequest Enqueue(string name)
    {
        var oldest = new RangeRequest
        {
            Key = ByteString.CopyFromUtf8($"{name}/"),
            RangeEnd = ByteString.CopyFromUtf8($"{name}0"),
            Limit = 1,
            SortTarget = RangeRequest.Types.SortTarget.Create,
        };
        return new() { Success = { new RequestOp { RequestPut = Put($"{name}/new", 1) }, new RequestOp { RequestRange = oldest } } };
    }

    private static PutRequest Put(string key, int bytes) =>
        new() { Key = ByteString.CopyFromUtf8(key), Value = ByteString.CopyFrom(new byte[bytes]) };

    private static TxnRequest Unless(PutRequest large) =>
        new() { Success = { new RequestOp { RequestPut = Put("key", 1) } }, Failure = { new RequestOp { RequestPut = large } } };

    private static async Task<RpcException?> FailureOfAsync<T>(AsyncUnaryCall<T> call) =>
        (RpcException?)await Record.ExceptionAsync(() => call.ResponseAsync);

    // SETTINGS_INITIAL_WINDOW_SIZE in the server's first frame (RFC 9113, section 6.5).
    private static async Task<int> ReadWindowAsync(string address)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(System.Net.IPEndPoint.Parse(address));
        var stream = client.GetStream();
        var header = new byte[9];
        await stream.WriteAsync("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8.ToArray());
        await stream.ReadExactlyAsync(header);
        var settings = new byte[header[2]];
        await stream.ReadExactlyAsync(settings);
        return BinaryPrimitives.ReadInt32BigEndian(settings.Chunk(6).Single(setting => setting[1] == 4).AsSpan(2));
    }
}
