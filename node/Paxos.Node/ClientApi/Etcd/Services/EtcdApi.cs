using Grpc.AspNetCore.Server;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Paxos.Node.ClientApi.Etcd.Backups;
using Paxos.Node.ClientApi.Etcd.Compaction;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.ClientApi.Etcd.Watching;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.FlowControl.Admission;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>Registers etcd's API and maps it to the client ports.</summary>
internal static class EtcdApi
{
    /// <summary>With this many pending writes, the node counts as busy and may throttle password hashing.</summary>
    private const int BusyWritesThreshold = 8;

    /// <summary>Registers the services as singletons, because gRPC would create one per call.</summary>
    public static IServiceCollection AddEtcd(this IServiceCollection services, NodeOptions options)
    {
        var bytesMax = NodePorts.MessageBytesMax(options);
        services.AddGrpcServer();
        services.Configure<GrpcServiceOptions>(grpc => grpc.MaxReceiveMessageSize = bytesMax);
        services.PostConfigure<KestrelServerOptions>(kestrel => kestrel.Limits.MaxRequestBodySize = bytesMax);
        services.AddSingleton<LeaderRequirement>();
        services.AddSingleton<WatchRegistry>();
        services.AddSingleton<WatchGate>();
        services.AddSingleton<PieceBudget>();
        services.AddSingleton<StreamAdmission>();
        services.AddHostedService(provider => provider.GetRequiredService<StreamAdmission>());
        services.AddSingleton<CreditRenewal>();
        services.AddHostedService<StoreCompactor>();
        services.AddSingleton<EtcdStore>();
        services.AddSingleton<ResponseBudget>();
        services.AddSingleton<SlowCallers>();
        services.AddSingleton<ViewOpener>();
        services.AddSingleton<KvResponder>();
        services.AddSingleton<WholeRanges>();
        services.AddSingleton<LeaseResponder>();
        services.AddSingleton<KvService>();
        services.AddSingleton<WatchService>();
        services.AddSingleton<LeaseService>();
        services.AddSingleton<MemberChanges>();
        services.AddSingleton<MemberAddresses>();
        services.AddSingleton<MemberAttributes>();
        services.AddSingleton<ClusterService>();
        services.AddSingleton<SnapshotTurns>();
        services.AddSingleton<MaintenanceService>();
        services.AddSingleton<AuthService>();
        services.AddSingleton<ElectionService>();
        services.AddSingleton<LockService>();
        return services.AddUsers(options);
    }

    /// <summary>Maps the services, and puts access checks and admission control before all gRPC services of the client ports.</summary>
    public static void MapEtcd(this WebApplication endpoints, ServedPorts clientPorts)
    {
        var services = endpoints.Services;
        endpoints.Use(services.GetRequiredService<CallGuard>().InvokeAsync);
        endpoints.Use(services.GetRequiredService<StreamAdmission>().InvokeAsync);
        endpoints.Use(services.GetRequiredService<RequestAdmission>().InvokeAsync);
        endpoints.Use(UnreadableRequests.InvokeAsync);
        var metering = new CallMetering(services.GetRequiredService<NodeMeters>());
        endpoints.MapGrpcService<KvService>().WithMetadata(clientPorts).Add(metering.Wrap);
        endpoints.MapGrpcService<WatchService>().WithMetadata(clientPorts).Add(metering.Wrap);
        endpoints.MapGrpcService<LeaseService>().WithMetadata(clientPorts).Add(metering.Wrap);
        endpoints.MapGrpcService<ClusterService>().WithMetadata(clientPorts).Add(metering.Wrap);
        endpoints.MapGrpcService<MaintenanceService>().WithMetadata(clientPorts).Add(metering.Wrap);
        endpoints.MapGrpcService<AuthService>().WithMetadata(clientPorts).Add(metering.Wrap);
        endpoints.MapGrpcService<ElectionService>().WithMetadata(clientPorts).Add(metering.Wrap);
        endpoints.MapGrpcService<LockService>().WithMetadata(clientPorts).Add(metering.Wrap);
    }

    private static IServiceCollection AddUsers(this IServiceCollection services, NodeOptions options)
    {
        services.AddSingleton(provider => new KnownAccess(options.HasFixedTokens
            ? TokenUses.None
            : new TokenUses(options.AuthTokenTimeToLive, provider.GetRequiredService<TimeProvider>())));
        services.AddSingleton<CallAudit>();
        services.AddSingleton<StoreGateway>(provider => provider.GetRequiredService<EtcdStore>());
        services.AddSingleton<CallGuard>();
        services.AddSingleton<LoginCheck>();
        return services.AddSingleton(provider =>
        {
            var requests = provider.GetRequiredService<ClientRequests>();
            return new PasswordHasher(
                options.BcryptCost, () => requests.PendingWrites >= BusyWritesThreshold, provider.GetRequiredService<TimeProvider>());
        });
    }
}
