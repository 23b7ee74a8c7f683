using System.Buffers.Binary;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Microsoft.AspNetCore.Connections;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// Reports to a caller why its connection is refused. That takes a handshake, and a gRPC client connects again at once after it. So only
/// a few callers in each second get the reason; the others' connections are closed, which makes them back off.
/// </summary>
internal sealed class ConnectionRefusals
{
    private const int ConcurrentRepliesMax = 32;

    private static readonly TimeSpan ReplyWindow = TimeSpan.FromSeconds(2);

    private int repliesInFlight;

    /// <summary>Connection middleware after TLS, which responds to the connections that are refused.</summary>
    public static ConnectionDelegate Wrap(ConnectionDelegate next) => connection =>
        connection.Features.Get<Refusal>() is { } refusal ? SendReasonAsync(connection, refusal.Reason) : next(connection);

    /// <param name="next">The remaining middleware: TLS, and then <see cref="Wrap"/>, which sends the reason.</param>
    public async Task RefuseAsync(ConnectionContext connection, string reason, ConnectionDelegate next)
    {
        var reply = Task.CompletedTask;
        if (Interlocked.Increment(ref repliesInFlight) <= ConcurrentRepliesMax)
        {
            connection.Features.Set(new Refusal(reason));
            reply = next(connection);
            await Task.Delay(ReplyWindow);
        }

        Interlocked.Decrement(ref repliesInFlight);
        connection.Abort(new ConnectionAbortedException(reason));
        await reply;
    }

    private static async Task SendReasonAsync(ConnectionContext connection, string reason)
    {
        if (await HttpVersionRouter.BeginsWithPrefaceAsync(connection) is { } isHttp2)
        {
            await connection.Transport.Output.WriteAsync(isHttp2 ? FormatGoAway(reason) : FormatUnavailable(reason));
        }
    }

    // Empty SETTINGS, and a GOAWAY without an error before the first stream: clients repeat their calls elsewhere (RFC 9113, section 6.8).
    private static byte[] FormatGoAway(string reason)
    {
        byte[] payload = [.. new byte[8], .. Encoding.ASCII.GetBytes(reason)];
        return [.. FormatFrameHeader(type: 4, length: 0), .. FormatFrameHeader(type: 7, payload.Length), .. payload];
    }

    private static byte[] FormatFrameHeader(byte type, int length)
    {
        var header = new byte[9];
        BinaryPrimitives.WriteInt32BigEndian(header, (length << 8) | type);
        return header;
    }

    private static byte[] FormatUnavailable(string reason)
    {
        var text = JsonEncodedText.Encode(reason, JavaScriptEncoder.UnsafeRelaxedJsonEscaping);
        var body = $$"""{"error":"{{text}}","code":{{(int)Grpc.Core.StatusCode.Unavailable}},"message":"{{text}}"}""";
        return Encoding.ASCII.GetBytes("HTTP/1.1 503 Service Unavailable\r\nContent-Type: application/json\r\nConnection: close\r\n"
            + $"Content-Length: {body.Length}\r\n\r\n{body}");
    }

    private sealed record Refusal(string Reason);
}
