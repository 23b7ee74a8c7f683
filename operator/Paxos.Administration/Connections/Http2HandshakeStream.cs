namespace Paxos.Administration.Connections;

/// <summary>
/// A connection on which the server has already responded. A proxy, such as the one behind a container's published port, accepts
/// connections even when nothing runs behind it. So a connection counts only after the server's preface, which follows the client's preface
/// (RFC 9113, section 3.4) and comes before any request: if that fails, no request was sent.
/// </summary>
internal sealed class Http2HandshakeStream(Stream connection, ReadOnlyMemory<byte> serverPreface) : UnseekableStream
{
    // Larger than any server's SETTINGS frame. Whatever follows is read later.
    private const int ServerPrefaceBytesMax = 512;
    private const int FrameHeaderBytes = 9;
    private const int FrameTypeOffset = 3;
    private const byte SettingsFrame = 4;

    private static readonly byte[] ClientPreface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8.ToArray();

    private int clientPrefaceBytesLeft = ClientPreface.Length;

    public override bool CanRead => true;

    public override bool CanWrite => true;

    /// <summary>Sends the client's preface and waits for the server's.</summary>
    /// <param name="connection">A new connection; the result owns it. After a failure the caller closes its socket.</param>
    /// <returns>Null if the server closed the connection instead.</returns>
    /// <exception cref="IOException">The server does not speak HTTP/2.</exception>
    public static async Task<Http2HandshakeStream?> OpenAsync(Stream connection, CancellationToken cancellationToken)
    {
        const byte TlsAlert = 21;
        var serverPreface = new byte[ServerPrefaceBytesMax];
        int length;
        try
        {
            await connection.WriteAsync(ClientPreface, cancellationToken);
            length = await connection.ReadAtLeastAsync(serverPreface, FrameHeaderBytes, throwOnEndOfStream: false, cancellationToken);
        }
        catch (IOException)
        {
            return null;
        }

        if (length == 0 || serverPreface[0] == TlsAlert)
        {
            return null;
        }

        if (length < FrameHeaderBytes || serverPreface[FrameTypeOffset] != SettingsFrame)
        {
            throw new IOException("it does not speak gRPC; is it a client port (6001, 6002)");
        }

        return new Http2HandshakeStream(connection, serverPreface.AsMemory(0, length));
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (serverPreface.IsEmpty)
        {
            return await connection.ReadAsync(buffer, cancellationToken);
        }

        var length = Math.Min(serverPreface.Length, buffer.Length);
        serverPreface[..length].CopyTo(buffer);
        serverPreface = serverPreface[length..];
        return length;
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        // Drop the preface that the HTTP client writes first, because OpenAsync has already sent it.
        var skipped = Math.Min(clientPrefaceBytesLeft, buffer.Length);
        clientPrefaceBytesLeft -= skipped;
        return connection.WriteAsync(buffer[skipped..], cancellationToken);
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => connection.FlushAsync(cancellationToken);

    public override void Flush() => connection.Flush();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            connection.Dispose();
        }

        base.Dispose(disposing);
    }
}
