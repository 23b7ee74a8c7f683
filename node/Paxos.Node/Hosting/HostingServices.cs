using Paxos.Consensus.Links;
using Paxos.Node.Backup.Restore;
using Paxos.Node.EventLoop;
using Paxos.Node.Settings;

namespace Paxos.Node.Hosting;

/// <summary>Registers the settings, the roles and the lifetime of the process.</summary>
internal static class HostingServices
{
    private const int StartupGcThresholdBytes = 32 << 20;

    /// <summary>How long open calls may take to end once everything else has stopped; the other nodes' streams end at once.</summary>
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(1);

    public static IServiceCollection AddHosting(this IServiceCollection services, NodeOptions options)
    {
        services.AddSingleton(options);
        services.AddSingleton(options.Memory);
        services.AddSingleton(TimeProvider.System);
        services.AddHook<IHostLifetime, SignalLifetime>();
        services.Configure<HostOptions>(host => host.ShutdownTimeout = ShutdownTimeout);
        services.AddSingleton(RecoverRoles);
        services.AddSingleton<NodeRuntime>();
        services.AddSingleton<ReadyAnnouncer>();
        services.AddHook<ITickObserver, HeapTrimmer>();
        return services;
    }

    private static HostedRoles RecoverRoles(IServiceProvider provider)
    {
        var factory = ActivatorUtilities.CreateInstance<RoleFactory>(provider, provider.GetRequiredService<RestoreLoader>().Reading);
        factory.Links = provider.GetRequiredService<ILinkStatus>();
        var roles = factory.Create(provider.GetRequiredService<MessageRouter>(), provider.GetRequiredService<NodeFailure>().ExitForDisk);

        // Replaying the journals leaves much garbage, which an idle node would never collect. No caller waits yet.
        if (GC.GetTotalMemory(forceFullCollection: false) > StartupGcThresholdBytes)
        {
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        }

        return roles;
    }
}
