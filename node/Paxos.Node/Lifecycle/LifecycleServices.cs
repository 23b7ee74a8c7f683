using Paxos.Node.EventLoop;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Primitives;

namespace Paxos.Node.Lifecycle;

/// <summary>Registers what keeps a client node closed until its cluster's rights are known, and what ends its watches.</summary>
internal static class LifecycleServices
{
    public static IServiceCollection AddLifecycle(this IServiceCollection services, NodeOptions options)
    {
        if (!options.Roles.Contains(Role.Client))
        {
            return services;
        }

        services.AddHook<ITickObserver, ModeMonitor>();
        services.AddHook<IStatusContributor, ModeMonitor>();
        services.AddHook<ITickObserver, WatchGateFeed>();
        if (options.HasInitialRootPassword)
        {
            services.AddSingleton(_ => new InitialRootPassword(options));
            services.AddHostedService<InitialRootService>();
        }

        return services;
    }
}
