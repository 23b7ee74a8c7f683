using Paxos.Deployment.Nodes;

namespace Paxos.Swarm;

/// <summary>
/// A client node's name in DNS that no other stack has, for applications on several networks. Docker's own such name has an underscore,
/// which many clients refuse.
/// </summary>
public static class ServiceAlias
{
    private const string ClientUrls = "PAXOS_ADVERTISE_CLIENT_URLS";
    private const string ClientPorts = "PAXOS_CLIENT_PORTS";

    public static string Of(string cluster, string node) => $"{cluster}-{node}";

    /// <summary>Sets the scheme with which a node advertises its alias, unless the resource's variables name other URLs.</summary>
    public static ServicePlan Advertise(this ServicePlan service, string scheme)
    {
        var address = $"://{Of(service.Cluster, service.Name)}:{NodeImage.ClientPort}";
        var isGiven = service.Environment.ContainsKey(ClientPorts)
            || (service.Environment.TryGetValue(ClientUrls, out var urls) && urls != Uri.UriSchemeHttp + address);
        return service.HasAlias && !isGiven ? service.With(ClientUrls, scheme + address) : service;
    }
}
