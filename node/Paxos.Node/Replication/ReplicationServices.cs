using Paxos.Node.EventLoop;
using Paxos.Node.Network.Connections;
using Paxos.Node.Replication.Source;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Primitives;

namespace Paxos.Node.Replication;

/// <summary>
/// Registers replication from another cluster. Every client node has it, because any cluster can be fenced by its replica.
/// </summary>
internal static class ReplicationServices
{
    public static IServiceCollection AddReplication(this IServiceCollection services, NodeOptions options)
    {
        if (options.Roles.Contains(Role.Client))
        {
            services.AddHook<IStatusContributor, SharedFeeder>();
            services.AddSingleton(_ => new SourceClient(options.Replica));
            services.AddSingleton(_ => new PartnerClients(options.Replica));
            services.AddSingleton<ReadBarrier>();
            services.AddSingleton<ReplicaService>();
            services.AddHostedService<FeederHost>();
        }

        return services;
    }

    public static void MapReplication(this WebApplication app, NodeOptions options)
    {
        if (options.Roles.Contains(Role.Client))
        {
            app.MapGrpcService<ReplicaService>().WithMetadata(new ServedPorts(PortServices.Grpc));
        }
    }
}
