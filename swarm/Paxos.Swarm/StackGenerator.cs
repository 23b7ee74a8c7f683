using System.Globalization;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;

namespace Paxos.Swarm;

/// <summary>Generates a Swarm stack from a PaxosCluster. Pure: equal resources give equal stacks, byte for byte.</summary>
/// <remarks>Certificates are files, so the caller adds them with <see cref="ServiceTls"/>.</remarks>
public static class StackGenerator
{
    private static readonly IReadOnlyDictionary<string, int> NoWebPorts = new Dictionary<string, int>();

    /// <summary>Generates the stack of a resource that passes every rule of <see cref="ClusterRules"/>.</summary>
    /// <param name="currentWebPorts">The published web ports of nodes that run already; those nodes keep them.</param>
    /// <exception cref="ArgumentException">The resource breaks a rule.</exception>
    public static StackPlan Generate(PaxosCluster cluster, IReadOnlyDictionary<string, int>? currentWebPorts = null)
    {
        if (ClusterRules.Check(cluster).FirstOrDefault(finding => finding.Severity == Severity.Error) is { } error)
        {
            throw new ArgumentException(error.Text, nameof(cluster));
        }

        var findings = new SwarmRules(cluster).Check();
        var hasErrors = findings.Any(finding => finding.Severity == Severity.Error);
        var swarm = cluster.Spec.Swarm;
        return new StackPlan(
            cluster.Metadata.Name,
            hasErrors ? [] : Services(EffectiveSpec.Apply(cluster), currentWebPorts ?? NoWebPorts),
            [
                ("encrypted", swarm.EncryptNetwork ? "true" : null),
                ("com.docker.network.driver.mtu", swarm.Mtu?.ToString(CultureInfo.InvariantCulture)),
            ],
            findings);
    }

    private static IReadOnlyList<ServicePlan> Services(PaxosCluster cluster, IReadOnlyDictionary<string, int> currentWebPorts)
    {
        (string Role, int Number, string Name)[] nodes =
        [
            .. NodeNames.Roles(cluster).SelectMany(role => Enumerable.Range(1, role.Replicas)
                .Select(number => (role.Role, number, NodeNames.NameOf(role.Role, number)))),
        ];
        var webPorts = WebUiPorts.Assign(cluster.Spec, [.. nodes.Select(node => node.Name)], currentWebPorts);
        return
        [
            .. nodes.Select(node => ServiceBuilder.Build(
                cluster, node.Role, node.Number, webPorts.TryGetValue(node.Name, out var port) ? port : null)),
        ];
    }
}

/// <summary>A PaxosCluster as a stack, with one service for each node. <see cref="ComposeFile"/> serializes it.</summary>
/// <param name="Cluster">The resource's name, which is also the stack's.</param>
/// <param name="Services">Empty if the resource needs something that Swarm does not support; the findings then have errors.</param>
/// <param name="NetworkOptions">All supported driver options of the network. A null value means that the option is unset.</param>
/// <param name="Findings">Errors, and warnings about fields that have no effect in Swarm.</param>
public sealed record StackPlan(
    string Cluster,
    IReadOnlyList<ServicePlan> Services,
    IReadOnlyList<(string Name, string? Value)> NetworkOptions,
    IReadOnlyList<Finding> Findings)
{
    /// <summary>The first Docker version that supports a health check's start interval.</summary>
    private const int StartIntervalEngine = 27;

    /// <summary>Whether <see cref="AdaptTo"/> sets this field of a <see cref="ServiceDifference"/>, and no resource does.</summary>
    public static bool DependsOnEngine(string field) => field.Split('.')[0] is "Healthcheck" or "LogDriver";

    /// <summary>Adapts the stack to the Docker engine that will run it.</summary>
    /// <param name="loggingDriver">Docker's default driver.</param>
    public StackPlan AdaptTo(string loggingDriver, int engineMajor) => this with
    {
        Services =
        [
            .. Services.Select(service => service with
            {
                LimitsLog = loggingDriver == ComposeFile.LogDriver,
                HealthCheck = engineMajor < StartIntervalEngine
                    ? service.HealthCheck
                    : new LivenessCheck(TimeSpan.FromSeconds(30), StartInterval: TimeSpan.FromSeconds(1)),
            }),
        ],
    };
}
