using Paxos.Node.Backup.Archiving;
using Paxos.Node.Backup.Restore;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Connections;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Backup;

/// <summary>Registers continuous archiving, and the restore of a new cluster from an archive or a snapshot.</summary>
internal static class BackupServices
{
    public static IServiceCollection AddBackup(this IServiceCollection services)
    {
        services.AddHook<ITickObserver, ArchiveThread>();
        services.AddHook<IStatusContributor, ArchiveThread>();
        services.OnStartup<ArchiveThread>((archive, roles) => archive.Start(roles));
        services.OnShutdown<ArchiveThread>(ShutdownPhase.FlushArchive, (archive, _) => archive.FinishAsync());
        services.AddHook<IHostMessageHandler, RestoreLoader>();
        services.AddHook<IStatusContributor, RestoreLoader>();
        services.AddSingleton<BackupsService>();
        services.AddSingleton<CredentialsService>();
        return services;
    }

    public static void MapBackup(this WebApplication app)
    {
        app.MapGrpcService<BackupsService>().WithMetadata(new ServedPorts(PortServices.Peers | PortServices.Grpc));
        app.MapGrpcService<CredentialsService>().WithMetadata(new ServedPorts(PortServices.Peers));
    }
}
