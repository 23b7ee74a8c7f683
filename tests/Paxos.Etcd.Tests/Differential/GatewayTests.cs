using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Paxos.Etcd.Tests.Servers;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>Compares the JSON gateway with a real etcd. PAXOS_SEED repeats a seed.</summary>
public sealed class GatewayTests
{
    private static readonly ByteString Key = ByteString.CopyFromUtf8("a");

    // etcd 3.4 refuses forms that later versions take, so it gets the same requests by gRPC.
    [Theory]
    [InlineData(1_000)]
    [LongInlineData(10_000)]
    public async Task Every_form_of_JSON_gets_etcds_answer(int requests)
    {
        await using var etcd = await EtcdServer.StartAsync();
        await using var server = await PaxosServer.StartAsync();
        using var reference = new EtcdConnection(etcd.Endpoint);
        var random = new Random(TestRun.Seed);
        using var subject = new JsonConnection(server.Endpoint, new JsonForms(random));
        var run = new DifferentialRun(TestRun.Seed, reference, subject);

        await run.RunAsync(requests, etcd.Endpoint, watches: null);

        // The keys and values of the random requests hardly need the letters in which the alphabets of base64 differ.
        for (var length = 0; length < 50 && run.Differences.Length == 0; length++)
        {
            var value = new byte[length];
            random.NextBytes(value);
            await run.SendAsync(new PutRequest { Key = Key, Value = ByteString.CopyFrom(value), PrevKv = true });
        }

        Assert.True(run.Differences.Length == 0, run.Differences);
    }

    // Vitastor's client takes each frame for one JSON document.
    [Fact]
    public async Task A_WebSocket_has_one_frame_for_each_response_like_etcds()
    {
        await using var etcd = await EtcdServer.StartAsync();
        await using var server = await Subject.StartAsync();

        Assert.Equal(await ListFramesAsync(etcd.Endpoint), await ListFramesAsync(server.Endpoint));
    }

    private static async Task<List<string>> ListFramesAsync(string endpoint)
    {
        using var connection = new EtcdConnection(endpoint);
        using var watch = new FrameSocket();
        await watch.OpenAsync(endpoint, "watch", """{"create_request":{"key":"YQ==","range_end":"AA==","prev_kv":true}}""");
        List<string> frames = [await DescribeNextAsync(watch)];
        foreach (var size in new[] { 0, 1_000, 5_900, 45_000, 50_000, 300_000, 1_400_000, 1_400_001, 1_400_002 })
        {
            var value = ByteString.CopyFrom(new byte[size]);
            await connection.CallAsync(new PutRequest { Key = ByteString.CopyFromUtf8($"a{size}"), Value = value });

            // The pong must not land inside the event's frame.
            await watch.PingAsync();
            frames.Add(await DescribeNextAsync(watch));
            using var range = new FrameSocket();
            await range.OpenAsync(endpoint, "kv/range", """{"key":"YQ==","range_end":"AA=="}""");
            frames.Add(await DescribeNextAsync(range));
        }

        await connection.CallAsync(new DeleteRangeRequest { Key = Key, RangeEnd = ByteString.CopyFrom(0) });
        return [.. frames, await DescribeNextAsync(watch)];
    }

    private static async Task<string> DescribeNextAsync(FrameSocket socket)
    {
        var (isWhole, text) = await socket.ReceiveAsync();
        Assert.True(isWhole, $"A frame of {text.Length} bytes is no whole message.");
        var json = JsonNode.Parse(text)!;
        var response = (json["result"] ?? json).AsObject();
        response.Remove("header");
        return Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(response.ToJsonString())));
    }
}
