using Grpc.AspNetCore.Server;
using Grpc.AspNetCore.Server.Model;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Paxos.Consensus.Links;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Connections;
using Paxos.Node.Network.Peers;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;
using Paxos.Node.Settings.Memory;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives;

namespace Paxos.Node.Network;

/// <summary>Registers the ports, TLS, and the links to other nodes.</summary>
internal static class NetworkServices
{
    /// <summary>Call it after the web server is registered, because it replaces parts of that.</summary>
    public static IServiceCollection AddNetwork(this IServiceCollection services, NodeOptions options)
    {
        services.AddSingleton<NodeCertificates>();
        services.AddSingleton<OpenConnections>();
        services.AddSingleton<CertificateWatcher>();
        AddPeers(services, options);
        AddPorts(services);
        return services;
    }

    /// <summary>Lets the client ports serve HTTP/1.1 beside gRPC, as etcd's do.</summary>
    public static void AddClientPortHttp(this IServiceCollection services)
    {
        services.AddSingleton<ClientConnections>();
        services.AddSingleton<CallerLimits>();
        services.AddHook<IConnectionListenerFactory, HttpVersionRouter>();
        NodeServer.Register(services);
    }

    /// <summary>gRPC's server with a <see cref="GrpcMethodProvider{TService}"/>. It may be called more than once.</summary>
    public static IGrpcServerBuilder AddGrpcServer(this IServiceCollection services)
    {
        var grpc = services.AddGrpc();
        services.RemoveAll(typeof(IServiceMethodProvider<>));
        services.AddSingleton(typeof(IServiceMethodProvider<>), typeof(GrpcMethodProvider<>));
        return grpc;
    }

    public static void MapPeerApi(this WebApplication app)
    {
        var peerPort = new ServedPorts(PortServices.Peers);
        app.MapGrpcService<PeerService>().WithMetadata(peerPort);
        app.MapGrpcService<AdminService>().WithMetadata(peerPort);
    }

    private static void AddPeers(IServiceCollection services, NodeOptions options)
    {
        services.AddSingleton(provider => new ClosedMark(provider.GetRequiredService<ClusterIdFilter>(), options.IsInsecure));
        services.AddSingleton(provider => new NodeIdentity(options.Name, options.PeerAddress, options.Token)
        {
            ClusterName = options.Tls.ClusterName,
            Addresses = provider.GetRequiredService<AddressBook>(),
            Closed = provider.GetRequiredService<ClosedMark>(),
        });
        if (options.IsEtcd)
        {
            services.AddSingleton<MemberAdmission>();
        }

        services.AddSingleton(CreateAddressBook(options));
        services.AddSingleton<IReadOnlyList<NodeId>>([.. options.Roles.Select(role => new NodeId(options.Name, role))]);
        services.AddHook<IRoleEventObserver, PeerEvents>();
        services.AddSingleton<ClusterIdFilter>();
        services.AddHook<IPeerPortObserver, FormerCluster>();
        services.AddSingleton<SenderRegistry>();
        services.AddSingleton<LinkClock>();
        services.AddSingleton<PeerBacklogs>();
        services.AddSingleton<ILinkStatus, LinkStatus>();
        services.AddSingleton<PeerDialler>();
        services.AddSingleton<PeerRefusals>();
        services.AddSingleton<IStartupFilter, PeerAccess>();
        services.AddSingleton(provider => new PeerLinks(new LinkContext(
            provider.GetRequiredService<NodeIdentity>(),
            provider.GetRequiredService<AddressBook>(),
            provider.GetRequiredService<PeerDialler>(),
            provider.GetRequiredService<PeerRefusals>(),
            provider.GetRequiredService<PeerEvents>().OnLost,
            address => provider.GetRequiredService<PeerEvents>().OnDuplicateName(address),
            provider.GetRequiredService<NodeFailure>().ExitForBug,
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<NodeMeters>(),
            provider.GetRequiredService<LogThrottle>(),
            provider.GetRequiredService<ILogger<PeerLink>>())
        {
            Budget = new LinkBudget { BytesMax = Math.Max(options.Memory.MessageBytes, LinkBudget.BytesMin) },
            Cluster = provider.GetRequiredService<ClusterIdFilter>(),
        }));
        services.AddSingleton<IPeerSender>(provider => provider.GetRequiredService<PeerLinks>());
        services.AddHook<ITickObserver, ClusterIdObserver>();
        services.OnShutdown<PeerLinks>(ShutdownPhase.CloseConnections, (links, token) => links.FlushAsync(token));

        // gRPC would create a service that is not registered once per call.
        services.AddSingleton<PeerService>();
        services.AddSingleton<AdminService>();
        services.AddGrpcServer().AddServiceOptions<PeerService>(grpc => grpc.MaxReceiveMessageSize = WireMapping.FrameBytesMax);
    }

    private static AddressBook CreateAddressBook(NodeOptions options)
    {
        NamedEndpoint[] listed = [.. options.Acceptors, .. options.Peers];
        var saved = options is { IsEtcd: false, Data: { } data }
            ? MembersFile.UnlessOutdated(MembersFile.Read(data, []), listed, options.Name, options.PeerAddress)
            : options.SavedMembers;
        return AddressBook.For(options.Name, options.PeerAddress, listed, saved);
    }

    private static void AddPorts(IServiceCollection services)
    {
        services.AddRouting();
        services.AddSingleton<MatcherPolicy, ServedPortsPolicy>();

        // No handler blocks: each gives its message to the roles and waits without a thread. So a socket's own thread may run it, which
        // saves two wake-ups a frame; on an idle node they are most of the cost of a heartbeat. The client ports have a transport of their
        // own, because many responses come at the same time there.
        services.Configure<SocketTransportOptions>(sockets => sockets.UnsafePreferInlineScheduling = true);
        LargeBlocks.Register(services, provider => provider.GetRequiredService<MemoryShares>().BlockBytes);
        services.AddSingleton<ClientPortTransport>();
        services.AddSingleton<IConnectionListenerFactory>(CreateTransport);
        services.AddClientPortHttp();
        services.OnShutdown<ClientConnections>(ShutdownPhase.CloseConnections, (connections, _) =>
        {
            connections.Abort();
            return Task.CompletedTask;
        });
    }

    private static LimitedTransport CreateTransport(IServiceProvider services)
    {
        var loggers = services.GetRequiredService<ILoggerFactory>();
        return new LimitedTransport(
            [
                services.GetRequiredService<ClientPortTransport>(),
                new SocketTransportFactory(services.GetRequiredService<IOptions<SocketTransportOptions>>(), loggers),
            ],
            ConnectionShares.ForDescriptors(DescriptorLimit.Raise()),
            services.GetRequiredService<NodeOptions>(),
            services.GetRequiredService<LogThrottle>(),
            loggers.CreateLogger<LimitedTransport>());
    }
}
