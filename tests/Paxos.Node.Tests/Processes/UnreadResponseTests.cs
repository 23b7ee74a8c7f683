using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;
using Xunit.Abstractions;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;

namespace Paxos.Node.Tests.Processes;

/// <summary>Callers that do not read their responses keep no modest caller from a small node.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class UnreadResponseTests(ITestOutputHelper output) : IAsyncLifetime, IAsyncDisposable
{
    private readonly ProcessCluster cluster =
        new(NodeUnderTest.Path, new ClusterShape(1, 1, 1, 1), "memoryMebibytes: 256", "pageShowKeys: true");

    private readonly List<Socket> paused = [];

    private KV.KVClient Kv => new(cluster.Clients[0].Channel);

    private int ClientPort => cluster["client1"].ClientPort!.Value;

    public Task InitializeAsync()
    {
        cluster.StartMissing();
        return cluster.UntilReadyAsync();
    }

    public ValueTask DisposeAsync()
    {
        paused.ForEach(socket => socket.Dispose());
        return cluster.DisposeAsync();
    }

    Task IAsyncLifetime.DisposeAsync() => DisposeAsync().AsTask();

    [Fact]
    public async Task Ten_times_more_readers_than_fit_are_refused_with_the_limit_and_a_smaller_list_is_served()
    {
        const int Readers = 250;
        await FillAsync('a', count: 10, bytes: 1_000_000);
        await FillAsync('m', count: 5, bytes: 100_000);

        var heads = await Task.WhenAll(Enumerable.Range(0, Readers).Select(_ => PauseAsync(ClientPort, "/v3/kv/range", Body('a'))));
        var clock = Stopwatch.StartNew();
        var refusal = await Assert.ThrowsAsync<RpcException>(() => Kv.RangeAsync(Range('a')).ResponseAsync);
        var refusedAfter = clock.Elapsed;
        var modest = await Kv.RangeAsync(Range('m'));

        output.WriteLine($"{string.Join(", ", heads.CountBy(head => head))}; the next after {refusedAfter}: {refusal.Status}");
        Assert.InRange(heads.Count(head => head == 503), Readers * 9 / 10, Readers - 1);
        Assert.Equal(StatusCode.Unavailable, refusal.StatusCode);
        Assert.Matches("16 MiB.*--memory-mebibytes", refusal.Status.Detail);
        Assert.Equal(5, modest.Kvs.Count);
    }

    [Fact]
    public async Task Deletions_whose_callers_pause_hold_up_no_other_write()
    {
        foreach (var prefix in "abc")
        {
            await FillAsync(prefix, count: 10, bytes: 1_000_000);
            Assert.Equal(200, await PauseAsync(ClientPort, "/v3/kv/deleterange", Body(prefix, ",\"prev_kv\":true")));
        }

        await FillAsync('d', count: 3, bytes: 1_000_000);
        var before = await Kv.RangeAsync(Range('d'));
        RequestOp[] small = [new() { RequestPut = new() { Key = Bytes("x"), PrevKv = true } }, new() { RequestRange = Range('x') }];
        var deletion = new RequestOp { RequestDeleteRange = new() { Key = Bytes("d"), RangeEnd = Bytes("e"), PrevKv = true } };

        var lists = await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => Kv.TxnAsync(new() { Success = { small } }).ResponseAsync));
        var large = await Kv.TxnAsync(new() { Success = { small, deletion } });

        Assert.All(lists, list => Assert.Single(list.Responses[1].ResponseRange.Kvs));
        Assert.Equal((50, 51), (large.Responses[0].ResponsePut.PrevKv.Version, large.Responses[1].ResponseRange.Kvs.Single().Version));
        Assert.Equal(before.Kvs, large.Responses[2].ResponseDeleteRange.PrevKvs);
    }

    [Fact]
    public async Task The_page_shows_keys_however_many_of_its_readers_pause()
    {
        for (var version = 0; version < 100; version++)
        {
            await FillAsync('a', count: 1, bytes: 100_000);
        }

        for (var reader = 0; reader < 160; reader++)
        {
            Assert.Equal(200, await PauseAsync(cluster["client1"].WebPort, "/api/versions", $$"""{"key":"{{Bytes("a0").ToBase64()}}"}"""));
        }
    }

    private static RangeRequest Range(char prefix) => new() { Key = Bytes($"{prefix}"), RangeEnd = Bytes($"{(char)(prefix + 1)}") };

    private static string Body(char prefix, string more = "") =>
        $$"""{"key":"{{Range(prefix).Key.ToBase64()}}","range_end":"{{Range(prefix).RangeEnd.ToBase64()}}"{{more}}}""";

    private async Task FillAsync(char prefix, int count, int bytes)
    {
        for (var number = 0; number < count; number++)
        {
            await Kv.PutAsync(new() { Key = Bytes($"{prefix}{number}"), Value = ByteString.CopyFrom(new byte[bytes]) });
        }
    }

    // Reads only the status code. With small segments the kernel buffers little of the rest.
    private async Task<int> PauseAsync(int port, string path, string body)
    {
        const int MaximumSegmentSize = 2;
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { ReceiveBufferSize = 4 << 10 };
        paused.Add(socket);
        socket.SetRawSocketOption((int)ProtocolType.Tcp, MaximumSegmentSize, BitConverter.GetBytes(1_000));
        await socket.ConnectAsync(IPAddress.Loopback, port);
        await using var stream = new NetworkStream(socket);
        await stream.WriteAsync(Encoding.ASCII.GetBytes(
            $"POST {path} HTTP/1.1\r\nHost: localhost\r\nPaxos-Page: 1\r\nContent-Length: {body.Length}\r\n\r\n{body}"));
        var head = new byte["HTTP/1.1 200".Length];
        await stream.ReadExactlyAsync(head).AsTask().WaitAsync(TimeLimits.Response);
        return int.Parse(head.AsSpan(^3), provider: null);
    }
}
