using Paxos.Node.Archiving;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Browsing;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.ClientApi.OwnApi;
using Paxos.Node.Connections;
using Paxos.Node.Logging;
using Paxos.Node.Loop;
using Paxos.Node.Metering;
using Paxos.Node.Monitoring;
using Paxos.Node.Monitoring.Collecting;
using Paxos.Node.Monitoring.Events;
using Paxos.Node.Peers;
using Paxos.Node.Rescuing;
using Paxos.Node.Restoration;
using Paxos.Node.Settings;
using Paxos.Protocol;

namespace Paxos.Node.Starting;

/// <summary>Registers the services of the process.</summary>
internal static class NodeServices
{
    public static IServiceCollection AddNode(this IServiceCollection services, NodeOptions options)
    {
        services.AddSingleton(options);
        services.AddSingleton(TimeProvider.System);
        services.AddSingleton<EventCounters>();
        services.AddSingleton(new EventHistory(options.Name, TimeProvider.System));
        services.AddSingleton<NodeMeters>();
        services.AddSingleton<LogThrottle>();
        services.AddSingleton<EventLog>();
        services.AddSingleton<NodeFailure>();
        services.AddSingleton<RoleFactory>();
        services.AddSingleton<ServiceManager>();
        services.AddSingleton<FormerClusterGuard>();
        services.AddSingleton<OriginLoader>();
        services.AddSingleton<ArchiveThread>();
        services.AddSingleton<NodeRuntime>();
        services.AddSingleton(provider => provider.GetRequiredService<NodeRuntime>().Status);
        return services.AddNetwork(options).AddApi(options);
    }

    private static IServiceCollection AddNetwork(this IServiceCollection services, NodeOptions options)
    {
        services.AddSingleton(new NodeIdentity(options.Name, options.PeerAddress, options.Token) { ClusterName = options.Tls.ClusterName });
        services.AddSingleton(new AddressBook(options.Acceptors.Concat(options.Peers)));
        services.AddSingleton(new Inbox(Inbox.EnvelopesMax, Math.Min(Inbox.BytesMax, options.Memory.MessageBytes)));
        services.AddSingleton<IReadOnlyList<NodeId>>([.. options.Roles.Select(role => new NodeId(options.Name, role))]);
        services.AddSingleton<PeerEvents>();
        services.AddSingleton<ClusterIdFilter>();
        services.AddSingleton<FormerCluster>();
        services.AddSingleton<IPeerPortObserver>(provider => provider.GetRequiredService<FormerCluster>());
        services.AddSingleton<SenderRegistry>();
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
            provider.GetRequiredService<NodeFailure>().EndForBug,
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<NodeMeters>(),
            provider.GetRequiredService<LogThrottle>(),
            provider.GetRequiredService<ILogger<PeerLink>>())));
        return services;
    }

    private static IServiceCollection AddApi(this IServiceCollection services, NodeOptions options)
    {
        NodeId? proposer = options.Roles.Contains(Role.Proposer) ? new NodeId(options.Name, Role.Proposer) : null;
        services.AddSingleton(provider => new LeadershipTransfer(
            provider.GetRequiredService<Inbox>(), proposer, provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new ClientRequests(
            provider.GetRequiredService<Inbox>(),
            new NodeId(options.Name, Role.Client),
            provider.GetRequiredService<TimeProvider>())
        {
            ElectionTimeout = TimeSpan.FromMilliseconds(options.Protocol.ElectionMinimumMilliseconds),
        });
        services.AddSingleton(provider => new AcceptorsRequests(provider.GetRequiredService<Inbox>(), proposer));
        services.AddSingleton<ResponseLog>();
        services.AddSingleton<RoleReader>();
        services.AddSingleton<AdminRelay>();

        // One object each, instead of one per call.
        services.AddSingleton<PeerService>();
        services.AddSingleton<StoreService>();
        services.AddSingleton<ClientNodeService>();
        services.AddSingleton<AdminService>();
        services.AddSingleton<AcceptorsService>();
        services.AddSingleton<BackupsService>();
        services.AddSingleton<RescueService>();
        services.AddSingleton<RescueSourceService>();
        services.AddSingleton<HealthService>();
        services.AddSingleton<MemberCalls>().AddSingleton<OwnReports>().AddSingleton<ReportsService>().AddSingleton<ActivityService>();
        if (options.Roles.Contains(Role.Client))
        {
            services.AddSingleton<StoreBrowser>().AddSingleton<UsageService>().AddSingleton<PageQuestions>();
        }

        services.AddEtcd(options);
        services.AddGrpcReflection();
        services.AddGrpc().AddServiceOptions<PeerService>(grpc => grpc.MaxReceiveMessageSize = WireMapping.FrameBytesMax);
        return services;
    }
}
