using System.Net;
using System.Net.Sockets;

namespace Paxos.Api.Network;

/// <summary>Opens connections without blocking the thread pool; see <see cref="HostResolver"/>.</summary>
public static class SocketDialler
{
    /// <summary>For <see cref="SocketsHttpHandler.ConnectCallback"/>.</summary>
    public static ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken) =>
        ConnectAsync(context.DnsEndPoint, localAddress: null, cancellationToken);

    /// <param name="target">A Unix socket, an address, or a name whose addresses are tried in turn.</param>
    /// <param name="localAddress">Where a TCP connection comes from; null lets the system choose.</param>
    /// <exception cref="SocketException">The name is unknown, or no address accepts the connection.</exception>
    public static async ValueTask<Stream> ConnectAsync(EndPoint target, IPAddress? localAddress, CancellationToken cancellationToken)
    {
        if (target is not DnsEndPoint named)
        {
            return await OpenAsync(target, localAddress, cancellationToken);
        }

        var addresses = await HostResolver.Default.ResolveAsync(named.Host, cancellationToken);
        return await ConnectAsync(addresses, named.Port, localAddress, cancellationToken);
    }

    /// <summary>Tries the addresses of a name in turn.</summary>
    /// <exception cref="SocketException">No address accepts the connection.</exception>
    public static async ValueTask<Stream> ConnectAsync(
        IPAddress[] addresses, int port, IPAddress? localAddress, CancellationToken cancellationToken)
    {
        SocketException? lastFailure = null;
        foreach (var address in addresses.Where(address => Socket.OSSupportsIPv6 || address.AddressFamily == AddressFamily.InterNetwork))
        {
            try
            {
                return await OpenAsync(new IPEndPoint(address, port), localAddress, cancellationToken);
            }
            catch (SocketException failure)
            {
                lastFailure = failure;
            }
        }

        throw lastFailure ?? new SocketException((int)SocketError.NoData);
    }

    private static async Task<Stream> OpenAsync(EndPoint target, IPAddress? localAddress, CancellationToken cancellationToken)
    {
        var socket = target is IPEndPoint
            ? new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true }
            : new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            if (target is IPEndPoint && localAddress is not null)
            {
                socket.Bind(new IPEndPoint(localAddress, 0));
            }

            await socket.ConnectAsync(target, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
