using System.Net;
using System.Net.Sockets;

namespace Paxos.Api.Network;

/// <summary>
/// Opens connections, and gives every address of a name its chance, as in RFC 8305 ("Happy Eyeballs"). It never blocks the thread pool;
/// see <see cref="HostResolver"/>.
/// </summary>
public static class SocketDialler
{
    /// <summary>The addresses that one connection tries. The next connection begins with those that were left out.</summary>
    public const int AddressesMax = 16;

    /// <summary>The wait before the next address is tried in parallel. It allows for the few round trips of a connection setup.</summary>
    public static readonly TimeSpan AttemptDelay = TimeSpan.FromMilliseconds(250);

    private static readonly AddressOrder Order = new();

    /// <summary>For <see cref="SocketsHttpHandler.ConnectCallback"/>.</summary>
    public static ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken) =>
        ConnectAsync(context.DnsEndPoint, cancellationToken);

    /// <summary>
    /// Connects to the first address that accepts. If that one never sends a byte, the next connection tries it last.
    /// </summary>
    /// <exception cref="SocketException">The name is unknown, or no address accepts the connection.</exception>
    public static async ValueTask<Stream> ConnectAsync(DnsEndPoint target, CancellationToken cancellationToken) =>
        await ConnectAsync(await HostResolver.Default.ResolveAsync(target.Host, cancellationToken), target.Port, cancellationToken);

    /// <inheritdoc cref="ConnectAsync(DnsEndPoint, CancellationToken)"/>
    public static Task<Stream> ConnectAsync(IPAddress[] addresses, int port, CancellationToken cancellationToken) => ConnectAsync<Stream>(
        addresses,
        port,
        async (target, token) => new WatchedStream(await OpenSocketAsync(target, localAddress: null, token), () => Order.OnFailed(target)),
        cancellationToken);

    /// <summary>
    /// Returns the first connection that <paramref name="openAsync"/> completes, and closes the others. With the handshakes in there, an
    /// address that accepts and stays silent, or is somebody else, loses to the right one.
    /// </summary>
    /// <exception cref="SocketException">No address accepts. If one does and its handshake fails, that failure is thrown.</exception>
    public static async Task<T> ConnectAsync<T>(
        IPAddress[] addresses, int port, Func<IPEndPoint, CancellationToken, Task<T>> openAsync, CancellationToken cancellationToken)
        where T : IDisposable
    {
        var usable = addresses.Where(address => Socket.OSSupportsIPv6 || address.AddressFamily == AddressFamily.InterNetwork);
        var targets = Order.Sort(usable, port).Take(AddressesMax).ToList();
        if (targets.Count == 0)
        {
            throw new SocketException((int)SocketError.NoData);
        }

        return await Hedging.FirstConnectionAsync(
            targets, AttemptAsync, AttemptDelay, (_, failure) => failure is not (SocketException or OperationCanceledException),
            cancellationToken);

        async Task<T> AttemptAsync(IPEndPoint target, CancellationToken token)
        {
            token.ThrowIfCancellationRequested();
            try
            {
                return await openAsync(target, token);
            }
            catch
            {
                // An address that has lost the race counts too, so that a silent one delays only the first connection.
                Order.OnFailed(target);
                throw;
            }
        }
    }

    /// <summary>Connects to one address, or to a Unix socket.</summary>
    /// <param name="localAddress">Where a TCP connection comes from; null lets the system choose.</param>
    /// <exception cref="SocketException">It does not accept the connection.</exception>
    public static async Task<Stream> OpenAsync(EndPoint target, IPAddress? localAddress, CancellationToken cancellationToken) =>
        new NetworkStream(await OpenSocketAsync(target, localAddress, cancellationToken), ownsSocket: true);

    private static async Task<Socket> OpenSocketAsync(EndPoint target, IPAddress? localAddress, CancellationToken cancellationToken)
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
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    // An HTTP client makes its handshakes after the dialler has returned, so only the end of a connection shows that nobody was there.
    private sealed class WatchedStream(Socket socket, Action onSilent) : NetworkStream(socket, ownsSocket: true)
    {
        private volatile bool hasHeard;

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            hasHeard ? base.ReadAsync(buffer, cancellationToken) : ReadFirstAsync(buffer, cancellationToken);

        protected override void Dispose(bool disposing)
        {
            if (disposing && !hasHeard)
            {
                onSilent();
            }

            base.Dispose(disposing);
        }

        private async ValueTask<int> ReadFirstAsync(Memory<byte> buffer, CancellationToken cancellationToken)
        {
            var count = await base.ReadAsync(buffer, cancellationToken);
            hasHeard = count > 0;
            return count;
        }
    }
}
