using System.Diagnostics.CodeAnalysis;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Paxos.Node.Settings;
using Paxos.Primitives;

namespace Paxos.Node.EventLoop;

/// <summary>Registers the event loop, and lets the other features hook into it. Hooks run in the order of registration.</summary>
internal static class EventLoopServices
{
    public static IServiceCollection AddEventLoop(this IServiceCollection services, NodeOptions options)
    {
        services.AddSingleton(new Inbox(Inbox.EnvelopesMax, Math.Min(Inbox.BytesMax, options.Memory.MessageBytes)));
        services.AddSingleton<NodeFailure>();
        services.AddSingleton<StepTimer>();
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<MessageRouter>(provider, options.Name));
        var heartbeat = TimeSpan.FromMilliseconds(options.Protocol.HeartbeatMilliseconds);
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<NodeHost>(provider, heartbeat));
        services.AddSingleton<LoopThread>();
        services.OnShutdown<LoopThread>(ShutdownPhase.StopRoles, (loop, _) => loop.StopAsync());

        services.AddHook<IHostMessageHandler, ViewThread>();
        services.AddHook<ITickObserver, RoleReader>();
        services.AddHook<ITickObserver, AcceptorDiskReporter>();
        services.AddHook<IRoleEventObserver, RoleEventLogger>();

        services.AddSingleton(provider =>
            new LeadershipTransfer(provider.GetRequiredService<Inbox>(), options.FindRole(Role.Proposer), TimeProvider.System));
        services.AddHook<ITickObserver, LeadershipTransfer>();
        services.AddHook<IRoleEventObserver, LeadershipTransfer>();
        services.OnShutdown<LeadershipTransfer>(ShutdownPhase.TransferLeadership, (leadership, token) => leadership.StepDownAsync(token));
        return services;
    }

    /// <summary>Registers a singleton, unless it is registered already, and makes the same object available as a hook.</summary>
    public static void AddHook<THook, [DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TService>(
        this IServiceCollection services)
        where THook : class
        where TService : class, THook
    {
        services.TryAddSingleton<TService>();
        services.AddSingleton<THook>(provider => provider.GetRequiredService<TService>());
    }

    public static void OnStartup<TService>(this IServiceCollection services, Action<TService, HostedRoles> run)
        where TService : notnull =>
        services.AddSingleton(provider => new StartupStep(roles => run(provider.GetRequiredService<TService>(), roles)));

    public static void OnShutdown<TService>(
        this IServiceCollection services, ShutdownPhase phase, Func<TService, CancellationToken, Task> run)
        where TService : notnull =>
        services.AddSingleton(provider => new ShutdownStep(phase, token => run(provider.GetRequiredService<TService>(), token)));
}
