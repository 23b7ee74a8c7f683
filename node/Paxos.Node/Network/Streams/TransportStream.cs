using System.Buffers;
using System.IO.Pipelines;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Security.Authentication;
using System.Security.Cryptography;

namespace Paxos.Node.Network.Streams;

/// <summary>A connection's pipes as the stream that TLS runs on. Disposing it leaves them open.</summary>
internal sealed class TransportStream(IDuplexPipe transport) : DuplexStream
{
    /// <summary>Whether an exception was caused by the remote side or the network.</summary>
    public static bool IsBroken(Exception failure) => failure is IOException or SocketException or OperationCanceledException
        or AuthenticationException or CryptographicException or InvalidOperationException;

    /// <summary>While set, writes are buffered, as with TCP_CORK. The first write after it is cleared flushes them.</summary>
    public bool IsCorked { get; set; }

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var received = (await transport.Input.ReadAsync(cancellationToken)).Buffer;
        var length = (int)Math.Min(received.Length, buffer.Length);
        received = received.Slice(0, length);
        received.CopyTo(buffer.Span);
        transport.Input.AdvanceTo(received.End);
        return length;
    }

    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (IsCorked)
        {
            transport.Output.Write(buffer.Span);
        }
        else if ((await transport.Output.WriteAsync(buffer, cancellationToken)).IsCompleted)
        {
            throw new IOException("The connection is closed.");
        }
    }

    // SslStream writes a failed handshake's alert synchronously. The alert is flushed when the connection closes.
    public override void Write(byte[] buffer, int offset, int count) => transport.Output.Write(buffer.AsSpan(offset, count));
}
