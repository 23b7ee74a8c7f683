using System.Net.Sockets;
using System.Text;
using Paxos.Node.Network.Connections;
using Paxos.Node.Tests.ClientApi.Etcd;

namespace Paxos.Node.Tests.Network.Connections;

public sealed class HostHeaderEncodingTests
{
    private const byte HeadersFrame = 0x1;
    private const byte WindowFrame = 0x8;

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

        await stream.WriteAsync(Request(host));

        Assert.Equal(HeadersFrame, await FirstFrameOfTheAnswerAsync(stream));
    }

    // The preface, empty settings, and a call with an empty message (RFC 9113, section 4; RFC 7541, section 6.2.1 and appendix A).
    private static byte[] Request(string host)
    {
        byte[] headers =
        [
            0x83, 0x86, .. Literal(0x41, host), .. Literal(0x44, "/etcdserverpb.KV/Range"), .. Literal(0x5f, "application/grpc"),
        ];
        return
        [
            .. "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8, .. Frame(0x4, 0, 0, []), .. Frame(HeadersFrame, 0x4, 1, headers),
            .. Frame(0x0, 0x1, 1, new byte[5]),
        ];
    }

    private static byte[] Literal(byte name, string value) => [name, (byte)value.Length, .. Encoding.ASCII.GetBytes(value)];

    private static byte[] Frame(byte type, byte flags, byte stream, byte[] payload) =>
        [0, 0, (byte)payload.Length, type, flags, 0, 0, 0, stream, .. payload];

    // Settings and windows come before it; a rejection would be RST_STREAM.
    private static async Task<byte> FirstFrameOfTheAnswerAsync(Stream stream)
    {
        var head = new byte[9];
        do
        {
            await stream.ReadExactlyAsync(head);
            await stream.ReadExactlyAsync(new byte[(head[0] << 16) | (head[1] << 8) | head[2]]);
        }
        while (head[8] != 1 || head[3] == WindowFrame);

        return head[3];
    }
}
