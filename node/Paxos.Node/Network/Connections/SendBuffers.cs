using System.IO.Pipelines;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// The sizes of a connection's send buffers. Large buffers make large responses about a tenth faster, but would add up to hundreds of
/// megabytes for a few thousand callers. It is a feature of the connection.
/// </summary>
/// <param name="AheadBytes">Buffered bytes at which a writer blocks, at each stage before the socket.</param>
/// <param name="RecordBytes">
/// The TLS record size. OpenSSL keeps two buffers of the largest record for as long as a connection lasts.
/// </param>
/// <param name="UnsentBytes">
/// The limit on unsent bytes in the kernel, which would otherwise buffer megabytes and charge them to the container.
/// </param>
internal sealed record SendBuffers(int AheadBytes, int RecordBytes, int UnsentBytes)
{
    private const int TcpNotSentLowWater = 25; // TCP_NOTSENT_LOWAT

    public static SendBuffers Large { get; } = new(64 << 10, 16 << 10, 1 << 20);

    public static SendBuffers Small { get; } = new(6 << 10, 8 << 10, 32 << 10);

    /// <summary>For the plaintext that waits to be encrypted.</summary>
    public PipeOptions Plaintext { get; } = new(
        pauseWriterThreshold: AheadBytes,
        resumeWriterThreshold: AheadBytes / 2,
        minimumSegmentSize: RecordBytes,
        useSynchronizationContext: false);

    public void ApplyTo(ConnectionContext connection)
    {
        connection.Features.Set(this);
        try
        {
            // A Unix socket has a small buffer anyway.
            if (connection.Features.Get<IConnectionSocketFeature>()?.Socket is { ProtocolType: ProtocolType.Tcp } socket)
            {
                socket.SetRawSocketOption((int)ProtocolType.Tcp, TcpNotSentLowWater, BitConverter.GetBytes(UnsentBytes));
            }
        }
        catch (Exception failure) when (failure is SocketException or ObjectDisposedException)
        {
            // The caller has gone already, or a sandbox does not know the option.
        }
    }
}
