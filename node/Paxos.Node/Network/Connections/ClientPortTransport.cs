using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Options;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Memory;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// Kestrel's socket transport for the client ports. It differs from that of the other ports in two ways. Responses are not sent inline by
/// the thread that writes them: one commit completes many requests, and a separate sender can put their responses into one packet. And only
/// a limited number of connections get large send buffers, which bounds memory when there are many clients.
/// </summary>
internal sealed class ClientPortTransport(
    NodeOptions options,
    ClientConnections connections,
    MemoryShares shares,
    IOptionsFactory<SocketTransportOptions> socketOptions,
    ILoggerFactory loggers) : IConnectionListenerFactory, IConnectionListenerFactorySelector
{
    // One connection per 8 MiB of the memory limit may have large send buffers; further connections get small buffers.
    private const int MemoryBytesPerPermit = 8 << 20;

    private long largeBufferPermits = shares.LimitBytes / MemoryBytesPerPermit;

    public bool CanBind(EndPoint endpoint) =>
        options.Listeners.Any(listener => listener.EndPoint.Equals(endpoint) && listener.Serves(PortServices.Clients));

    // Kestrel fixes the buffer size per listener, so two listeners share the socket: one for large buffers and one for small.
    public async ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        Socket? socket = null;
        return connections.Add(new Listener(this, await BindWithAsync(SendBuffers.Large), await BindWithAsync(SendBuffers.Small)));

        ValueTask<IConnectionListener> BindWithAsync(SendBuffers buffers)
        {
            // The factory's options have the web server's memory pool. With `new` ones each request would allocate fresh memory.
            var transportOptions = socketOptions.Create(Options.DefaultName);
            transportOptions.UnsafePreferInlineScheduling = false;
            transportOptions.CreateBoundListenSocket = address => socket ??= SocketTransportOptions.CreateDefaultBoundListenSocket(address);
            transportOptions.MaxWriteBufferSize = buffers.AheadBytes;

            // What a connection has read ahead is outside the budget of requests. The web server's default is 1 MiB.
            transportOptions.MaxReadBufferSize = 64 << 10;
            return new SocketTransportFactory(Options.Create(transportOptions), loggers).BindAsync(endpoint, cancellationToken);
        }
    }

    private sealed class Listener(ClientPortTransport transport, IConnectionListener large, IConnectionListener small) : IConnectionListener
    {
        public EndPoint EndPoint => large.EndPoint;

        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default)
        {
            var isLarge = Interlocked.Read(ref transport.largeBufferPermits) > 0;
            if (await (isLarge ? large : small).AcceptAsync(cancellationToken) is not { } connection)
            {
                return null;
            }

            (isLarge ? SendBuffers.Large : SendBuffers.Small).ApplyTo(connection);
            if (isLarge)
            {
                Interlocked.Decrement(ref transport.largeBufferPermits);
                connection.ConnectionClosed.Register(() => Interlocked.Increment(ref transport.largeBufferPermits));
            }

            return connection;
        }

        public ValueTask UnbindAsync(CancellationToken cancellationToken = default) => large.UnbindAsync(cancellationToken);

        public async ValueTask DisposeAsync()
        {
            await large.DisposeAsync();
            await small.DisposeAsync();
        }
    }
}
