using System.Net;
using Google.Protobuf;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;

namespace Paxos.Node.Tests.ClientApi.Http;

public sealed class TimeoutHeaderTests
{
    [Theory]
    [InlineData("0S", 1, "4")]
    [InlineData("1n", 1, "4")]
    [InlineData("1n", 100_000, "4")]
    [InlineData("soon", 1, "13")]
    [InlineData("5", 100_000, "13")]
    [InlineData("123456789S", 1, "13")]
    public async Task A_write_whose_time_is_up_or_malformed_is_not_done(string timeout, int valueBytes, string code)
    {
        await using var port = await EtcdPort.StartAsync();
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var put = new PutRequest { Key = EtcdPort.Bytes("a"), Value = ByteString.CopyFrom(new byte[valueBytes]) }.ToByteArray();
        using var request = new HttpRequestMessage(HttpMethod.Post, $"{port.Address}/etcdserverpb.KV/Put")
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Headers = { { "grpc-timeout", timeout } },
            Content = new ByteArrayContent([0, .. BitConverter.GetBytes(put.Length).Reverse(), .. put])
            {
                Headers = { ContentType = new("application/grpc") },
            },
        };

        using var response = await http.SendAsync(request);

        Assert.Equal(code, Assert.Single(response.Headers.GetValues("grpc-status")));
        Assert.Equal(0, (await port.Kv.RangeAsync(new() { Key = EtcdPort.Bytes("a") })).Count);
    }
}
