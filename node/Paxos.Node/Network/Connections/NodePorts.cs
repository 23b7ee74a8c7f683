using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Paxos.Node.Settings;
using Paxos.Primitives;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// The ports that the process opens, with their limits. The web port speaks HTTP/1.1, the peer port HTTP/2, and the client ports both.
/// </summary>
internal static class NodePorts
{
    /// <summary>Bytes of a request unless <c>max-request-bytes</c> is raised: a value of 1.5 MiB, its key, and the rest.</summary>
    public const int RequestBytesMax = 2 << 20;

    /// <summary>Connections of applications on one client port, however much memory there is for them.</summary>
    public const int ClientConnectionsMax = 10_000;

    /// <summary>Connections of browsers, probes and collectors.</summary>
    public const int WebConnectionsMax = 1_000;

    /// <summary>Connections of other nodes: one or two of each member that gossip can know.</summary>
    public const int PeerConnectionsMax = 2_048;

    /// <summary>
    /// Calls at once on one connection: as many as a client node accepts, because an application may use a single connection.
    /// </summary>
    public const int StreamsMax = 10_000;

    /// <summary>
    /// The HTTP/2 flow-control window of one client call: what a large request holds while it waits, and sends per round trip.
    /// </summary>
    public const int CallWindowBytes = 128 << 10;

    /// <summary>The HTTP/2 window of a whole connection, on every port.</summary>
    public const int ConnectionWindowBytes = 8 << 20;

    /// <summary>The HTTP/2 window of a peer's stream; a frame of messages has about 1 MiB.</summary>
    public const int PeerWindowBytes = 4 << 20;

    /// <summary>Bytes of a gRPC message. As in etcd it may exceed the limit of writes, so that callers get etcd's error.</summary>
    public static int MessageBytesMax(NodeOptions options) =>
        Math.Max(options.MaxRequestBytes, NodeOptions.DefaultMaxRequestBytes) + (512 << 10);

    /// <summary>Opens the ports.</summary>
    public static void Configure(KestrelServerOptions kestrel, NodeOptions options)
    {
        ConfigureCommon(kestrel, options);
        var isClientNode = options.Roles.Contains(Role.Client);
        kestrel.Limits.Http2.InitialStreamWindowSize = isClientNode ? CallWindowBytes : PeerWindowBytes;
        if (options.Listeners.Any(listener => listener.Serves(PortServices.Grpc)))
        {
            kestrel.Listen(HttpVersionRouter.EndPoint, listen => listen.Protocols = HttpProtocols.Http1);
        }

        foreach (var listener in options.Listeners)
        {
            kestrel.Listen(listener.EndPoint, listen => ConfigurePort(listen, listener, isClientNode));
        }
    }

    /// <summary>Applies the fixed options and the node's settings that are common to all ports.</summary>
    public static void ConfigureCommon(KestrelServerOptions kestrel, NodeOptions options)
    {
        ConfigureAll(kestrel);

        // TLS is terminated in TlsPort, so the web server would accept only the scheme http. No rule may depend on a request's scheme.
        kestrel.AllowAlternateSchemes = options.Tls.HasCertificates;

        // The clients' pings detect a dead server; these detect a client that vanished without closing its connection.
        if (options.KeepAliveInterval > TimeSpan.Zero && options.KeepAliveTimeout > TimeSpan.Zero)
        {
            kestrel.Limits.Http2.KeepAlivePingDelay = AtLeastOneSecond(options.KeepAliveInterval);
            kestrel.Limits.Http2.KeepAlivePingTimeout = AtLeastOneSecond(options.KeepAliveTimeout);
        }
    }

    /// <summary>Applies the fixed options that are common to all ports.</summary>
    public static void ConfigureAll(KestrelServerOptions kestrel)
    {
        kestrel.AddServerHeader = false;
        kestrel.RequestHeaderEncodingSelector = HostHeaderEncoding.ForHeader;
        var limits = kestrel.Limits;
        limits.MaxRequestBodySize = RequestBytesMax;

        // By default the web server closes the connection of a watcher that pauses for seconds. Flow control decides about that instead.
        limits.MinResponseDataRate = new MinDataRate(limits.MinResponseDataRate!.BytesPerSecond, gracePeriod: TimeSpan.FromHours(1));
        limits.Http2.MaxStreamsPerConnection = StreamsMax;
        limits.Http2.InitialStreamWindowSize = PeerWindowBytes;
        limits.Http2.InitialConnectionWindowSize = ConnectionWindowBytes;
    }

    // Kestrel looks at its connections once a second, and rejects shorter times.
    private static TimeSpan AtLeastOneSecond(TimeSpan time) => TimeSpan.FromSeconds(Math.Max(1, time.TotalSeconds));

    private static void ConfigurePort(ListenOptions listen, NodeListener listener, bool isClientNode)
    {
        listen.Protocols = listener.Serves(PortServices.Peers | PortServices.Grpc) ? HttpProtocols.Http2 : HttpProtocols.Http1;
        var observer = listener.Kind == PortKind.Peer ? listen.ApplicationServices.GetRequiredService<IPeerPortObserver>() : null;
        listen.Use(next => connection =>
        {
            observer?.OnConnection();
            connection.Features.Set(listener);
            return next(connection);
        });

        // Kestrel's own limit is one for all ports: applications could lock the other nodes out.
        var connectionsMax = listener.Kind switch
        {
            PortKind.Peer => PeerConnectionsMax,
            PortKind.Client => ClientConnectionsMax,
            _ => WebConnectionsMax,
        };
        listen.Use(new ConnectionLimit(connectionsMax).Wrap);
        if (listener.Kind == PortKind.Client)
        {
            listen.Use(listen.ApplicationServices.GetRequiredService<CallerLimits>().Wrap(listener.TakesTls));
        }

        listen.Use(ActivatorUtilities.CreateInstance<TlsPort>(listen.ApplicationServices, listener).Wrap);
        listen.Use(ConnectionRefusals.Wrap);
        listen.Use(CallerConnection.Wrap);
        if (listener.Serves(PortServices.Grpc))
        {
            listen.Use(listen.ApplicationServices.GetRequiredService<HttpVersionRouter>().Wrap);
        }

        if (listen.Protocols == HttpProtocols.Http2)
        {
            listen.Use(LingeringClose.Wrap);
        }

        // Peers need larger HTTP/2 windows than clients, so a second Kestrel server takes these connections.
        if (isClientNode && listener.Kind == PortKind.Peer)
        {
            listen.Use(_ => NodeServer.HandOver(listen.ApplicationServices));
        }
    }
}

/// <summary>Closes the connections of one port that exceed a number.</summary>
internal sealed class ConnectionLimit(int connectionsMax)
{
    private int openCount;

    /// <summary>Connection middleware that applies the limit before <paramref name="next"/>.</summary>
    public ConnectionDelegate Wrap(ConnectionDelegate next) => async connection =>
    {
        try
        {
            if (Interlocked.Increment(ref openCount) > connectionsMax)
            {
                connection.Abort(new ConnectionAbortedException($"This port accepts at most {connectionsMax} connections."));
                return;
            }

            await next(connection);
        }
        finally
        {
            Interlocked.Decrement(ref openCount);
        }
    };
}

/// <summary>
/// How the ports share the descriptors of the process. Each kind of port has its own share: a full port does not block the others, and no
/// connection takes the descriptor that the disk needs for its next file.
/// </summary>
/// <param name="Clients">Connections of applications, on all client ports together.</param>
/// <param name="Peers">Connections of other nodes.</param>
/// <param name="Web">Connections of browsers, probes and collectors.</param>
internal sealed record ConnectionShares(int Clients, int Peers, int Web)
{
    /// <summary>
    /// Descriptors for the node itself: the disks' files, the listening ports, its own connections to other nodes. etcd reserves as many.
    /// </summary>
    public const int OwnDescriptors = 150;

    /// <summary>Enough connections to reach the node, even if the limit of the process leaves fewer descriptors.</summary>
    private const int ConnectionsMin = 32;

    /// <summary>The shares of a process that may have <paramref name="descriptors"/>.</summary>
    public static ConnectionShares ForDescriptors(long descriptors)
    {
        var available = (int)Math.Clamp(descriptors - OwnDescriptors, ConnectionsMin, int.MaxValue);
        var peers = Math.Min(available / 4, NodePorts.PeerConnectionsMax);
        var web = Math.Min(available / 8, NodePorts.WebConnectionsMax);
        return new ConnectionShares(available - peers - web, peers, web);
    }
}
