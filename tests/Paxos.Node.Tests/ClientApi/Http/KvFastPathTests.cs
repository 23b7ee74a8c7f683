using System.Buffers.Binary;
using System.IO.Compression;
using System.Net;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;

namespace Paxos.Node.Tests.ClientApi.Http;

/// <summary>Calls written byte by byte: a caller must not be able to tell whether the fast path or gRPC's handler has responded.</summary>
public sealed class KvFastPathTests
{
    private const string KeepAlive = "Lease/LeaseKeepAlive";
    private const string Usual = "application/grpc";

    // gRPC's handler takes any suffix, and the fast path does not.
    private const string Unusual = "application/grpc+other";

    private static readonly byte[] Put = new PutRequest { Key = EtcdPort.Bytes("k"), Value = EtcdPort.Bytes("v") }.ToByteArray();

    public static TheoryData<string, bool> Cases { get; } = new()
    {
        { "whole", true }, { "compressed", true }, { "long", true }, { "empty", false }, { "no key", false }, { "no lease", false },
        { "cut prefix", false }, { "cut message", false }, { "two messages", false }, { "no protobuf", false }, { "huge length", false },
        { "unknown flag", false }, { "damaged compression", false }, { "length above 2 GiB", false },
    };

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task Both_ways_give_the_same_response_and_store_the_same(string name, bool isStored)
    {
        await using var fast = await EtcdPort.StartAsync();
        await using var ordinary = await EtcdPort.StartAsync();

        var answer = await CallAsync(fast, Usual, BodyOf(name), partBytes: name == "long" ? 5_000 : 3);

        Assert.Equal(await CallAsync(ordinary, Unusual, BodyOf(name), partBytes: int.MaxValue), answer);
        Assert.Equal(isStored, answer.Status == "0");
        Assert.NotEqual("2", answer.Status);
        Assert.Equal(isStored ? 1 : 0, (await fast.Kv.RangeAsync(new RangeRequest { Key = EtcdPort.Bytes("k") })).Count);
    }

    [Theory]
    [InlineData("KV/RangeStream")]
    [InlineData("Watch/Watch")]
    [InlineData("Lease/LeaseGrant")]
    [InlineData("Cluster/MemberUpdate")]
    public async Task Every_kind_of_call_refuses_an_unreadable_request_as_invalid(string method)
    {
        await using var port = await EtcdPort.StartAsync();

        foreach (var name in new[] { "no protobuf", "unknown flag", "damaged compression", "length above 2 GiB" })
        {
            var answer = await CallAsync(port, Usual, BodyOf(name), int.MaxValue, method);

            Assert.Equal((name, "3"), (name, answer.Status));
            Assert.Contains(method.Split('/')[1], answer.Message, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(4_000)]
    [InlineData(32_700)]
    [InlineData(32_768)]
    [InlineData(1_000_000)]
    public async Task Values_of_any_length_come_back_whole(int length)
    {
        await using var port = await EtcdPort.StartAsync();
        var value = new byte[length];
        new Random(length).NextBytes(value);

        await port.Kv.PutAsync(new PutRequest { Key = EtcdPort.Bytes("k"), Value = ByteString.CopyFrom(value) });

        Assert.Equal(value, (await port.Kv.RangeAsync(new RangeRequest { Key = EtcdPort.Bytes("k") })).Kvs[0].Value.ToByteArray());
    }

    [Fact]
    public async Task Calls_and_their_failures_are_counted_once()
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });

        await Assert.ThrowsAsync<RpcException>(() => port.PutAsync(string.Empty, "v"));
        await port.PutAsync("k", "v");

        var lines = (await http.GetStringAsync(new Uri($"{port.Address}/metrics"))).Split('\n');
        Assert.EndsWith(" 2", Find("grpc_server_started_total"), StringComparison.Ordinal);
        Assert.EndsWith(" 1", Find("grpc_code=\"OK\""), StringComparison.Ordinal);
        Assert.EndsWith(" 1", Find("grpc_code=\"InvalidArgument\""), StringComparison.Ordinal);

        string Find(string text) => Assert.Single(lines, line =>
            line.Contains(text, StringComparison.Ordinal) && line.Contains("grpc_method=\"Put\"", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("", "0")]
    [InlineData("00000000020807", "0")]
    [InlineData("00000000020807" + "0000000000" + "00000000020808", "0")]
    [InlineData("000000", "13")]
    [InlineData("00000000020807" + "000000000208", "13")]
    [InlineData("01000000020807", "13")]
    [InlineData("02000000020807", "3")]
    [InlineData("00000000020807" + "0000000002FFFF", "3")]
    [InlineData("007FFFFFFF", "8")]
    public async Task Both_ways_give_renewals_the_same_responses_and_status_code(string hex, string status)
    {
        await using var port = await EtcdPort.StartAsync();
        await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { ID = 7, TTL = 600 });

        var fast = await CallAsync(port, Usual, Convert.FromHexString(hex), partBytes: 3, KeepAlive);
        var ordinary = await CallAsync(port, Unusual, Convert.FromHexString(hex), int.MaxValue, KeepAlive);

        Assert.Equal((status, status, ordinary.Body), (ordinary.Status, fast.Status, fast.Body));

        // Only the error texts differ, which shows that the fast path was taken.
        Assert.Equal(status == "0", fast.Message == ordinary.Message);
    }

    [Fact]
    [Trait("Area", "slow")]
    public async Task A_stream_of_renewals_may_idle_and_exceed_the_size_of_a_request()
    {
        await using var port = await EtcdPort.StartAsync(services => services.PostConfigure<KestrelServerOptions>(kestrel =>
        {
            kestrel.Limits.MaxRequestBodySize = 10;
            kestrel.Limits.MinRequestBodyDataRate = new MinDataRate(1_000, TimeSpan.FromSeconds(1.1));
        }));
        using var stream = port.Lease.LeaseKeepAlive();

        foreach (var seconds in new[] { 0, 3.5, 0 })
        {
            await Task.Delay(TimeSpan.FromSeconds(seconds));
            await stream.RequestStream.WriteAsync(new LeaseKeepAliveRequest { ID = 7 });
            Assert.True(await stream.ResponseStream.MoveNext());
        }
    }

    [Fact]
    public async Task The_server_closes_a_stream_of_renewals_at_its_deadline()
    {
        await using var port = await EtcdPort.StartAsync();
        using var limit = new CancellationTokenSource(TimeLimits.Process);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        http.DefaultRequestHeaders.Add("grpc-timeout", "200m");
        using var channel = GrpcChannel.ForAddress(port.Address, new GrpcChannelOptions { HttpClient = http });
        using var stream = new Lease.LeaseClient(channel).LeaseKeepAlive(cancellationToken: limit.Token);

        var failure = await Assert.ThrowsAsync<RpcException>(stream.ResponseStream.MoveNext);

        Assert.Equal(StatusCode.DeadlineExceeded, failure.StatusCode);
    }

    private static byte[] BodyOf(string name) => name switch
    {
        "whole" => Frame(Put),
        "compressed" => Frame(Compress(Put), flag: 1),
        "long" => Frame(new PutRequest { Key = EtcdPort.Bytes("k"), Value = ByteString.CopyFrom(new byte[100_000]) }.ToByteArray()),
        "empty" => [],
        "no key" => Frame([]),
        "no lease" => Frame(new PutRequest { Key = EtcdPort.Bytes("k"), Lease = 7 }.ToByteArray()),
        "cut prefix" => Frame(Put)[..3],
        "cut message" => Frame(Put)[..^1],
        "two messages" => [.. Frame(Put), .. Frame(Put)],
        "no protobuf" => Frame([0xff, 0xff]),
        "huge length" => [0, 0x7f, 0xff, 0xff, 0xff],
        "length above 2 GiB" => [0, 0xff, 0xff, 0xff, 0xff],
        "damaged compression" => Frame(Put, flag: 1),
        _ => Frame(Put, flag: 2),
    };

    private static byte[] Frame(byte[] message, byte flag = 0)
    {
        byte[] frame = [flag, 0, 0, 0, 0, .. message];
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), message.Length);
        return frame;
    }

    private static byte[] Compress(byte[] bytes)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest))
        {
            gzip.Write(bytes);
        }

        return packed.ToArray();
    }

    private static async Task<(string Status, string Message, string Body)> CallAsync(
        EtcdPort port, string contentType, byte[] body, int partBytes, string method = "KV/Put")
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var request = new HttpRequestMessage(HttpMethod.Post, $"{port.Address}/etcdserverpb.{method}")
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Content = new PartedContent(body, partBytes) { Headers = { { "content-type", contentType } } },
        };
        if (method != KeepAlive)
        {
            request.Headers.Add("grpc-encoding", "gzip");
        }

        using var response = await http.SendAsync(request);
        var headers = response.Headers.Concat(response.TrailingHeaders).ToDictionary(
            header => header.Key, header => header.Value.Single(), StringComparer.OrdinalIgnoreCase);
        return (
            headers["grpc-status"],
            headers.GetValueOrDefault("grpc-message", string.Empty),
            Convert.ToHexString(await response.Content.ReadAsByteArrayAsync()));
    }

    /// <summary>A body that is sent in several frames of HTTP/2.</summary>
    private sealed class PartedContent(byte[] body, int partBytes) : HttpContent
    {
        protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context)
        {
            foreach (var part in body.Chunk(partBytes))
            {
                await stream.WriteAsync(part);
                await stream.FlushAsync();
            }
        }

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }
}
