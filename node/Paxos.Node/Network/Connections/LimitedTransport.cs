using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// Closes connections beyond a port's share of the descriptors as soon as they are accepted. The web server's own limit would come too
/// late, because it accepts faster than it handles connections; and without a descriptor left it accepts nothing, and the disk opens no
/// file.
/// </summary>
internal sealed partial class LimitedTransport(
    IReadOnlyList<IConnectionListenerFactory> transports,
    ConnectionShares shares,
    NodeOptions options,
    LogThrottle throttle,
    ILogger<LimitedTransport> logger) : IConnectionListenerFactory
{
    private readonly Share clients = new(shares.Clients);
    private readonly Share peers = new(shares.Peers);
    private readonly Share web = new(shares.Web);

    public async ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        var transport = transports.First(
            candidate => candidate is not IConnectionListenerFactorySelector selector || selector.CanBind(endpoint));
        var configured = options.Listeners.First(listener => listener.EndPoint.Equals(endpoint));
        var share = configured.Kind switch
        {
            PortKind.Peer => peers,
            PortKind.Client => clients,
            _ => web,
        };
        var port = endpoint is IPEndPoint { Port: var number } ? $"{number}" : $"{endpoint}";
        if (endpoint is IPEndPoint { Address: var address, Port: var any } && address.Equals(IPAddress.IPv6Any) && !Socket.OSSupportsIPv6)
        {
            // `::` means every address; a kernel without IPv6 has only those of IPv4.
            endpoint = new IPEndPoint(IPAddress.Any, any);
        }

        return new Listener(await transport.BindAsync(endpoint, cancellationToken), share, () => OnFull(port, share));
    }

    private void OnFull(string port, Share share)
    {
        if (throttle.TryEnter($"connections {port}", out _))
        {
            LogFull(port, share.Max);
        }
    }

    [LoggerMessage(
        3401,
        LogLevel.Warning,
        "Port {Port} refuses new connections: {Max} are open, the most that its share of the process's file descriptors allows. "
        + "Close idle connections, or raise the limit (ulimit -n, LimitNOFILE).")]
    private partial void LogFull(string port, int max);

    /// <summary>The open connections of one kind of port.</summary>
    private sealed class Share(int max)
    {
        private int openCount;

        public int Max => max;

        public bool TryEnter()
        {
            if (Interlocked.Increment(ref openCount) <= max)
            {
                return true;
            }

            Leave();
            return false;
        }

        public void Leave() => Interlocked.Decrement(ref openCount);
    }

    private sealed class Listener(IConnectionListener listener, Share share, Action onFull) : IConnectionListener
    {
        public EndPoint EndPoint => listener.EndPoint;

        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default)
        {
            while (await listener.AcceptAsync(cancellationToken) is { } connection)
            {
                if (share.TryEnter())
                {
                    return new CountedConnection(connection, share);
                }

                connection.Abort(new ConnectionAbortedException($"This port accepts at most {share.Max} connections."));
                await connection.DisposeAsync();
                onFull();
            }

            return null;
        }

        public ValueTask UnbindAsync(CancellationToken cancellationToken = default) => listener.UnbindAsync(cancellationToken);

        public ValueTask DisposeAsync() => listener.DisposeAsync();
    }

    /// <summary>A connection that counts against its port's limit until it is disposed.</summary>
    private sealed class CountedConnection(ConnectionContext connection, Share share) : DelegatingConnection(connection)
    {
        private readonly ConnectionContext inner = connection;
        private int isDisposed;

        public override async ValueTask DisposeAsync()
        {
            await inner.DisposeAsync();
            await base.DisposeAsync();
            if (Interlocked.Exchange(ref isDisposed, 1) == 0)
            {
                share.Leave();
            }
        }
    }
}
