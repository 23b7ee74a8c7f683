using System.Globalization;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Api.Validation;

namespace Paxos.Swarm;

/// <summary>Makes the stack of a resource. Pure: equal resources give equal stacks, byte for byte.</summary>
internal static class StackGenerator
{
    private static readonly IReadOnlyDictionary<string, int> NoPages = new Dictionary<string, int>();

    /// <summary>Makes the stack of a resource that keeps every rule of <see cref="ClusterRules"/>.</summary>
    /// <param name="runningPages">The published web ports of nodes that run already; those nodes keep them.</param>
    /// <exception cref="ArgumentException">The resource breaks a rule.</exception>
    public static StackPlan Generate(PaxosCluster cluster, IReadOnlyDictionary<string, int>? runningPages = null)
    {
        if (ClusterRules.Check(cluster).FirstOrDefault(finding => finding.Severity == Severity.Error) is { } broken)
        {
            throw new ArgumentException(broken.Text, nameof(cluster));
        }

        var findings = SwarmRules.Check(cluster);
        var hasErrors = findings.Any(finding => finding.Severity == Severity.Error);
        var swarm = cluster.Spec.Swarm;
        return new StackPlan(
            cluster.Metadata.Name,
            hasErrors ? [] : Services(cluster, runningPages ?? NoPages),
            [
                ("encrypted", swarm.EncryptNetwork ? "true" : null),
                ("com.docker.network.driver.mtu", swarm.Mtu?.ToString(CultureInfo.InvariantCulture)),
            ],
            findings);
    }

    private static IReadOnlyList<ServicePlan> Services(PaxosCluster cluster, IReadOnlyDictionary<string, int> runningPages)
    {
        (string Role, int Number, string Name)[] nodes =
        [
            .. NodeNames.Roles(cluster).SelectMany(role => Enumerable.Range(1, role.Replicas)
                .Select(number => (role.Role, number, NodeNames.NameOf(role.Role, number)))),
        ];
        var pages = PagePorts.Assign(cluster.Spec, [.. nodes.Select(node => node.Name)], runningPages);
        return
        [
            .. nodes.Select(node => ServiceBuilder.Build(
                cluster, node.Role, node.Number, pages.TryGetValue(node.Name, out var page) ? page : null)),
        ];
    }
}
