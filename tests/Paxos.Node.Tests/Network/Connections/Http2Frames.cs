using System.Text;

namespace Paxos.Node.Tests.Network.Connections;

/// <summary>Raw frames, for what a client library does not let a test send or time (RFC 9113, section 4).</summary>
internal static class Http2Frames
{
    public const byte Headers = 0x1;
    public const byte Ping = 0x6;
    public const byte Window = 0x8;

    /// <summary>The preface, with empty settings.</summary>
    public static byte[] Preface => [.. "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8, .. Frame(0x4, 0, 0, [])];

    /// <summary>The headers of a gRPC call (RFC 7541, section 6.2.1 and appendix A).</summary>
    public static byte[] Call(byte stream, string host, string path = "/etcdserverpb.KV/Range", bool isTls = false)
    {
        var scheme = (byte)(isTls ? 0x87 : 0x86);
        byte[] fields = [0x83, scheme, .. Literal(0x41, host), .. Literal(0x44, path), .. Literal(0x5f, "application/grpc")];
        return Frame(Headers, 0x4, stream, fields);
    }

    public static byte[] EmptyMessage(byte stream) => Frame(0x0, 0x1, stream, new byte[5]);

    /// <summary>Bytes of a body that goes on.</summary>
    public static byte[] Part(byte stream, byte[] bytes) => Frame(0x0, 0, stream, bytes);

    public static byte[] Cancel(byte stream) => Frame(0x3, 0, stream, [0, 0, 0, 0x8]);

    public static byte[] Frame(byte type, byte flags, byte stream, byte[] payload) =>
        [0, 0, (byte)payload.Length, type, flags, 0, 0, 0, stream, .. payload];

    /// <summary>Reads frames until one matches by its type and stream, and returns its type.</summary>
    public static async Task<byte> ReadUntilAsync(Stream connection, Func<byte, byte, bool> matches)
    {
        var head = new byte[9];
        do
        {
            await connection.ReadExactlyAsync(head);
            await connection.ReadExactlyAsync(new byte[(head[0] << 16) | (head[1] << 8) | head[2]]);
        }
        while (!matches(head[3], head[8]));

        return head[3];
    }

    private static byte[] Literal(byte name, string value) => [name, (byte)value.Length, .. Encoding.ASCII.GetBytes(value)];
}
