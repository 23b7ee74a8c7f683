using Paxos.Node.ClientApi.Browsing;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.ClientApi.Http;
using Paxos.Node.ClientApi.OwnApi;
using Paxos.Node.ClientApi.Reconfiguring;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Connections;
using Paxos.Node.Settings;
using Paxos.Primitives;

namespace Paxos.Node.ClientApi;

/// <summary>Registers and maps what applications call: etcd's API over gRPC and JSON, and the node's own API.</summary>
internal static class ClientApiServices
{
    public static IServiceCollection AddClientApi(this IServiceCollection services, NodeOptions options)
    {
        RequestStages.Register(services, options.Name, TimeSpan.FromMilliseconds(options.Protocol.ElectionMinimumMilliseconds));
        services.AddHook<IHostMessageHandler, ClientRequests>();
        services.AddSingleton(provider => new AcceptorsRequests(provider.GetRequiredService<Inbox>(), options.FindRole(Role.Proposer)));
        services.AddHook<IHostMessageHandler, AcceptorsRequests>();
        services.AddHook<ITickObserver, ClientApiLifetime>();
        services.OnShutdown<ClientApiLifetime>(ShutdownPhase.DrainCallers, (api, token) => api.DrainAsync(token));

        services.AddSingleton<SiteGuard>();
        services.AddSingleton<AdminRelay>();
        services.AddSingleton<MemberCalls>();
        services.AddSingleton<StoreService>();
        services.AddSingleton<ClientNodeService>();
        services.AddSingleton<AcceptorsService>();
        services.AddSingleton<HealthService>();
        if (options.Roles.Contains(Role.Client))
        {
            services.AddSingleton<StoreBrowser>();
            services.AddSingleton<UsageService>();
            services.AddSingleton(new PageSessions(options.Name));
            services.AddSingleton<PageQueries>();
        }

        services.AddGrpcReflection();
        return services.AddEtcd(options);
    }

    /// <summary>
    /// Serves small key-value calls and lease renewals ahead of ASP.NET routing, which costs more than the calls themselves.
    /// </summary>
    public static void UseFastPaths(this WebApplication app, NodeOptions options)
    {
        if (options.Roles.Contains(Role.Client))
        {
            app.Use(ActivatorUtilities.CreateInstance<KvFastPath>(app.Services).Wrap);
            app.Use(ActivatorUtilities.CreateInstance<KeepAliveFastPath>(app.Services).Wrap);
        }
    }

    public static void MapClientApi(this WebApplication app, NodeOptions options)
    {
        app.MapGrpcService<AcceptorsService>().WithMetadata(new ServedPorts(PortServices.Peers | PortServices.Grpc));
        if (!options.Roles.Contains(Role.Client))
        {
            return;
        }

        var clientPorts = new ServedPorts(PortServices.Grpc);
        app.MapGrpcService<StoreService>().WithMetadata(clientPorts);
        app.MapGrpcService<ClientNodeService>().WithMetadata(clientPorts);
        app.MapGrpcService<UsageService>().WithMetadata(clientPorts);
        app.MapEtcd(clientPorts);
        JsonGateway.Map(app, new ServedPorts(PortServices.Gateway));
        app.MapGrpcService<HealthService>().WithMetadata(clientPorts);
        app.MapGrpcReflectionService().WithMetadata(clientPorts);
    }
}
