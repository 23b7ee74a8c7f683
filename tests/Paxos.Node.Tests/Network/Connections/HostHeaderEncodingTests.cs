using System.Net.Sockets;
using System.Text;
using Paxos.Node.Network.Connections;
using Paxos.Node.Tests.ClientApi.Etcd;

namespace Paxos.Node.Tests.Network.Connections;

public sealed class HostHeaderEncodingTests
{
    [Theory]
    [InlineData("localhost:6001", "localhost:6001")]
    [InlineData("http://a:1", "xxxxxxxxxx")]
    [InlineData("#initially=[a]", "xxxxxxxxxxxxxx")]
    public void A_valid_host_is_unchanged_and_an_invalid_one_becomes_a_placeholder(string given, string read)
    {
        var encoding = HostHeaderEncoding.ForHeader(":authority")!;

        Assert.Equal(read, encoding.GetString(Encoding.ASCII.GetBytes(given)));
        Assert.Null(HostHeaderEncoding.ForHeader("grpc-timeout"));
    }

    [Theory]
    [InlineData("http://localhost:6001")]
    [InlineData("#initially=[localhost:6001]")]
    public async Task A_request_is_served_with_any_host(string host)
    {
        await using var port = await EtcdPort.StartAsync();
        var address = new Uri(port.Address);
        using var client = new TcpClient(address.Host, address.Port);
        await using var stream = client.GetStream();
        byte[] request = [.. Http2Frames.Preface, .. Http2Frames.Call(1, host), .. Http2Frames.EmptyMessage(1)];

        await stream.WriteAsync(request);

        // Settings and windows come before the response; a rejection would be RST_STREAM.
        var first = await Http2Frames.ReadUntilAsync(stream, (type, call) => call == 1 && type != Http2Frames.Window);
        Assert.Equal(Http2Frames.Headers, first);
    }
}
