using System.Globalization;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Validation;

/// <summary>Rules about the ports that Swarm publishes on its hosts.</summary>
internal static class PublishRules
{
    private const string WebPath = "spec.publish.webFrom";
    private const string ClientPath = "spec.publish.clientFrom";
    private const int PortMax = 65_535;

    /// <summary>The ports of Docker Swarm itself: management, and gossip between hosts.</summary>
    private static readonly int[] SwarmPorts = [2377, 7946];

    public static void Check(PaxosCluster cluster, FindingList findings)
    {
        var publish = cluster.Spec.Publish;
        var nodeCount = NodeNames.Roles(cluster).Sum(role => role.Replicas);
        var clientCount = NodeNames.CountOf(cluster.Spec, NodeNames.Client);
        CheckRange(WebPath, publish.WebFrom, nodeCount, findings);
        CheckRange(ClientPath, publish.ClientFrom, clientCount, findings);
        if (publish.WebFrom is { } web && publish.ClientFrom is { } client
            && web < client + clientCount && client < web + nodeCount)
        {
            findings.AddError("ports-collide", ClientPath,
                $"The ports from {ClientPath} must not overlap the web UI ports. The client ports are {RangeOf(client, clientCount)}, "
                    + $"and the web UI ports are {RangeOf(web, nodeCount)} ({WebPath}).",
                WebPath);
        }

        if (publish is { Mode: PublishMode.Ingress, EndpointMode: EndpointMode.DnsRoundRobin })
        {
            findings.AddError(
                "ingress-endpoint",
                "spec.publish.endpointMode",
                "spec.publish.endpointMode must be VirtualIP when spec.publish.mode is Ingress: the routing mesh requires virtual IPs. It "
                    + $"is {publish.EndpointMode}.",
                "spec.publish.mode");
        }
    }

    private static void CheckRange(string path, int? from, int count, FindingList findings)
    {
        if (from is not { } first)
        {
            return;
        }

        if (first + count - 1 > PortMax)
        {
            findings.AddError("ports-end", path,
                $"{path} must be low enough that none of {count} ports is above {PortMax}. It is {first}.");
        }

        foreach (var port in SwarmPorts.Where(port => port >= first && port < first + count))
        {
            findings.AddError("ports-reserved", path,
                $"The ports from {path} must not include {port}, which Swarm itself listens on. It is {first}, which gives "
                    + $"{RangeOf(first, count)}.");
        }
    }

    private static string RangeOf(int first, int count) => count == 1
        ? first.ToString(CultureInfo.InvariantCulture)
        : $"{first}–{first + count - 1}";
}
