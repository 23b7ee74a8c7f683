using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Options;
using Paxos.Node.Settings;
using Paxos.Primitives;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// The web server. Kestrel has one HTTP/2 window size for all its ports. Clients need small windows, which bound the memory of queued
/// requests, and peers need large ones. So the peer port of a client node hands its connections to a second Kestrel server.
/// </summary>
internal sealed class NodeServer : IServer
{
    private const string MainServerKey = "ports";

    private readonly IServer mainServer;
    private readonly KestrelServer? peerServer;

    private NodeServer(IServiceProvider services)
    {
        mainServer = services.GetRequiredKeyedService<IServer>(MainServerKey);
        var options = services.GetRequiredService<NodeOptions>();
        if (!options.Roles.Contains(Role.Client))
        {
            return;
        }

        var connections = services.GetRequiredService<HandedConnections>();
        var kestrel = new KestrelServerOptions { ApplicationServices = services };
        NodePorts.ConfigureCommon(kestrel, options);
        kestrel.Listen(connections.EndPoint, listen => listen.Protocols = HttpProtocols.Http2);
        peerServer = new KestrelServer(Options.Create(kestrel), connections, services.GetRequiredService<ILoggerFactory>());
    }

    public IFeatureCollection Features => mainServer.Features;

    /// <summary>Replaces the web server that is registered.</summary>
    public static IServiceCollection Register(IServiceCollection services)
    {
        var original = services.Single(service => service.ServiceType == typeof(IServer));
        services.Remove(original);
        services.Add(new ServiceDescriptor(typeof(IServer), MainServerKey, original.ImplementationType!, ServiceLifetime.Singleton));
        services.AddSingleton(_ => new HandedConnections(HandedConnections.Named("peer-ports")));
        return services.AddSingleton<IServer>(provider => new NodeServer(provider));
    }

    /// <summary>The last connection middleware of a peer port.</summary>
    public static ConnectionDelegate HandOver(IServiceProvider services) => services.GetRequiredService<HandedConnections>().ServeAsync;

    public async Task StartAsync<TContext>(IHttpApplication<TContext> application, CancellationToken cancellationToken)
        where TContext : notnull
    {
        await (peerServer?.StartAsync(application, cancellationToken) ?? Task.CompletedTask);
        await mainServer.StartAsync(application, cancellationToken);
    }

    public Task StopAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(mainServer.StopAsync(cancellationToken), peerServer?.StopAsync(cancellationToken) ?? Task.CompletedTask);

    public void Dispose() => peerServer?.Dispose();
}
