using Microsoft.AspNetCore.Connections;
using Paxos.Node.Connections;

namespace Paxos.Node.ClientApi.Http;

/// <summary>Registers what the client ports serve beside gRPC. As in etcd, it is the same port.</summary>
internal static class ClientPortHttp
{
    /// <summary>Registers the listener for connections of HTTP/1.1 to the client ports, after the web server.</summary>
    public static IServiceCollection AddClientPortHttp(this IServiceCollection services)
    {
        services.AddSingleton<ClientConnections>();
        services.AddSingleton<CallerLimits>();
        services.AddSingleton<HttpVersionRouter>();
        services.AddSingleton<IConnectionListenerFactory>(provider => provider.GetRequiredService<HttpVersionRouter>());
        return NodeServer.Register(services);
    }
}
