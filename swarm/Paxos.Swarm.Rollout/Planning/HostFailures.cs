using Paxos.Deployment.Nodes;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Tells which losses a stack survives. The cluster counts nodes, and only Swarm knows which of them share a host.</summary>
public static class HostFailures
{
    /// <summary>The ids of the hosts without which the running nodes could not serve; none if they cannot serve now.</summary>
    /// <remarks>Swarm starts a node without a disk on another host, if one fits.</remarks>
    public static IReadOnlyList<string> ListCritical(IReadOnlyList<StackService> services, SwarmHosts hosts) =>
        !AreEnough(services, service => service.Task.Runs) ? [] :
        [
            .. hosts.All.Select(host => host.Id).Where(lost => !AreEnough(services, service => service.Task.Runs
                && (service.Task.Host != lost || (!service.HasDisk && hosts.AvailableFor(service.Constraints).Any(id => id != lost))))),
        ];

    /// <summary>Whether the nodes that count are most acceptors, and one of each other role.</summary>
    internal static bool AreEnough(IReadOnlyList<StackService> services, Func<StackService, bool> counts) => NodeNames.AllRoles.All(role =>
    {
        var nodes = services.Where(service => service.Roles.Contains(role)).ToList();
        return nodes.Count(counts) > (role == NodeNames.Acceptor ? nodes.Count / 2 : 0);
    });
}
