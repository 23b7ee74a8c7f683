using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Options;
using Paxos.Node.Settings;

namespace Paxos.Node.Connections;

/// <summary>
/// The sockets of the client ports. One batch answers many requests at once, and a packet for each response would cost more than the
/// responses. So the thread that writes a response does not send it; the sending thread sends all that are ready together.
/// </summary>
internal sealed class ClientPortTransport(
    NodeOptions options, ClientConnections connections, IOptionsFactory<SocketTransportOptions> socketOptions, ILoggerFactory loggers)
    : IConnectionListenerFactory, IConnectionListenerFactorySelector
{
    private const int TcpNotSentLowWater = 25; // TCP_NOTSENT_LOWAT
    private const int UnsentBytesMax = 32 << 10;

    private readonly SocketTransportFactory sockets = new(Options.Create(CreateOptions(socketOptions)), loggers);

    public bool CanBind(EndPoint endpoint) =>
        options.Listeners.Any(listener => listener.EndPoint.Equals(endpoint) && listener.Serves(PortServices.Clients));

    public async ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
        connections.Add(await sockets.BindAsync(endpoint, cancellationToken));

    // The factory's options have the web server's memory pool. With `new` ones each request under way would allocate fresh memory.
    private static SocketTransportOptions CreateOptions(IOptionsFactory<SocketTransportOptions> factory)
    {
        var created = factory.Create(Options.DefaultName);
        created.UnsafePreferInlineScheduling = false;

        // What a connection has read ahead is outside the budget of requests. The web server's default is 1 MiB.
        created.MaxReadBufferSize = 64 << 10;
        created.MaxWriteBufferSize = NodePorts.SendAheadBytes;
        created.CreateBoundListenSocket = CreateSocket;
        return created;
    }

    // The kernel would take megabytes for each caller that does not read, and count them against the container. Connections inherit this.
    private static Socket CreateSocket(EndPoint endpoint)
    {
        var socket = SocketTransportOptions.CreateDefaultBoundListenSocket(endpoint);
        try
        {
            socket.SetRawSocketOption((int)ProtocolType.Tcp, TcpNotSentLowWater, BitConverter.GetBytes(UnsentBytesMax));
        }
        catch (SocketException)
        {
            // A Unix socket has a small buffer anyway, and a sandbox may not know the option.
        }

        return socket;
    }
}
