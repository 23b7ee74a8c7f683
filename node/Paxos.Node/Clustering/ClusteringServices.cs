using Paxos.Node.Clustering.Rescuing;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Connections;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Clustering;

/// <summary>Registers what tracks this node's membership of the cluster, and the rescue of a cluster that has lost its quorum.</summary>
internal static class ClusteringServices
{
    public static IServiceCollection AddClustering(this IServiceCollection services)
    {
        services.AddHook<IRoleEventObserver, ClosedRecord>();
        services.AddHook<ITickObserver, ClosedRecord>();
        services.AddHook<ITickObserver, HostStamps>();
        services.AddSingleton<FormerClusterGuard>();
        services.AddSingleton<MembersRecorder>();
        services.AddSingleton<RemovalMonitor>();

        services.AddHook<IStatusContributor, RescueFile>();
        services.AddSingleton<SnapshotUpload>();
        services.AddSingleton<RescueService>();
        services.AddSingleton<RescueSourceService>();
        return services;
    }

    public static void MapClustering(this WebApplication app)
    {
        app.MapGrpcService<RescueSourceService>().WithMetadata(new ServedPorts(PortServices.Peers));
        app.MapGrpcService<RescueService>().WithMetadata(new ServedPorts(PortServices.Peers | PortServices.Grpc));
    }
}
