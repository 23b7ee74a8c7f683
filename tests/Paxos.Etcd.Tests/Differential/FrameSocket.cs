using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>A WebSocket that shows each frame. The usual clients join the frames of a message.</summary>
internal sealed class FrameSocket : IDisposable
{
    private const byte Final = 0x80;
    private const byte Masked = 0x80;
    private const byte Text = 1;
    private const byte Ping = 9;
    private const byte Pong = 10;

    private readonly TcpClient client = new();
    private readonly CancellationTokenSource limit = new(TimeLimits.Process);

    public async Task OpenAsync(string endpoint, string path, string request)
    {
        await client.ConnectAsync(IPEndPoint.Parse(endpoint), limit.Token);
        var upgrade = $"GET /v3/{path} HTTP/1.1\r\nHost: {endpoint}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
            + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13\r\n\r\n";
        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(upgrade), limit.Token);
        for (var head = ""; !head.EndsWith("\r\n\r\n", StringComparison.Ordinal);)
        {
            head += Encoding.ASCII.GetString(await ReadAsync(1));
        }

        await SendAsync(Text, Encoding.ASCII.GetBytes(request));
    }

    public Task PingAsync() => SendAsync(Ping, []);

    /// <summary>The next frame that is no pong, and whether it is a whole text message.</summary>
    public async Task<(bool IsWhole, string Text)> ReceiveAsync()
    {
        var head = await ReadAsync(2);
        var payload = await ReadAsync(head[1] switch
        {
            126 => BinaryPrimitives.ReadUInt16BigEndian(await ReadAsync(2)),
            127 => BinaryPrimitives.ReadInt64BigEndian(await ReadAsync(8)),
            var length => length,
        });
        return head[0] == (Final | Pong) ? await ReceiveAsync() : (head[0] == (Final | Text), Encoding.UTF8.GetString(payload));
    }

    public void Dispose()
    {
        client.Dispose();
        limit.Dispose();
    }

    // A mask of zeros leaves the payload as it is. The payload must be shorter than 126 bytes.
    private async Task SendAsync(byte kind, byte[] payload)
    {
        byte[] frame = [(byte)(Final | kind), (byte)(Masked | payload.Length), 0, 0, 0, 0, .. payload];
        await client.GetStream().WriteAsync(frame, limit.Token);
    }

    private async Task<byte[]> ReadAsync(long count)
    {
        var bytes = new byte[count];
        await client.GetStream().ReadExactlyAsync(bytes, limit.Token);
        return bytes;
    }
}
