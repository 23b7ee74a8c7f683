using System.Diagnostics;
using System.Globalization;
using Paxos.Operator.Api;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;

namespace Paxos.Swarm;

/// <summary>Makes the service of one node.</summary>
internal static class ServiceBuilder
{
    /// <param name="number">Its number within the role, from 1.</param>
    /// <param name="webPort">The port of its page on the host; null where none is published.</param>
    public static ServicePlan Build(PaxosCluster cluster, string role, int number, int? webPort)
    {
        var (spec, roleSpec) = (cluster.Spec, SpecOf(cluster.Spec, role));
        var name = NodeNames.NameOf(role, number);
        return new ServicePlan
        {
            Cluster = cluster.Metadata.Name,
            Role = role,
            Name = name,
            Image = $"{spec.Image.Repository}:{spec.Version}{(spec.Image.Digest is { } digest ? $"@{digest}" : "")}",
            Environment = Environment(cluster, role, name, roleSpec.PodTemplate),
            Labels = Labels(cluster, role, name, roleSpec.PodTemplate),
            Ports = Ports(spec.Publish, webPort, role == NodeNames.Client ? spec.Publish.ClientFrom + number - 1 : null),
            EndpointMode = spec.Publish.EndpointMode == EndpointMode.DnsRoundRobin ? "dnsrr" : "vip",
            Constraints = Constraints(cluster, role, number, roleSpec.PodTemplate),
            Resources = roleSpec.Resources,
        };
    }

    private static RoleSpec SpecOf(ClusterSpec spec, string role) => role switch
    {
        NodeNames.Proposer => spec.Proposers,
        NodeNames.Acceptor => spec.Acceptors,
        NodeNames.Learner => spec.Learners,
        NodeNames.Client => spec.Clients,
        _ => throw new UnreachableException($"A role '{role}'."),
    };

    // Settings are variables and not a config: a stack with a config would need a second file.
    private static OrderedDictionary<string, string> Environment(PaxosCluster cluster, string role, string name, PodTemplateSpec template)
    {
        var environment = new OrderedDictionary<string, string>();
        Set("role", role);
        Set("listen-address", "0.0.0.0");
        Set("advertise-address", name);
        if (ServicePlan.NeedsDisk(role))
        {
            Set("data", NodeImage.DataFolder);
        }

        Set("acceptors", Acceptors(cluster));
        foreach (var (setting, value) in NodeSettings.For(cluster))
        {
            Set(setting, value);
        }

        // SwarmRules warns of variables without a value of their own.
        foreach (var variable in new[] { cluster.Spec.PodTemplate, template }
            .SelectMany(part => part.Env?.ToJson().AsArray() ?? [])
            .Where(variable => variable!["valueFrom"] is null))
        {
            environment[variable!["name"]!.GetValue<string>()] = variable["value"]?.GetValue<string>() ?? "";
        }

        return environment;

        void Set(string setting, string value) => environment[NodeImage.VariableOf(setting)] = value;
    }

    // Only the acceptors are listed. Gossip finds all other nodes through them, so scaling another role restarts nobody.
    private static string Acceptors(PaxosCluster cluster) => string.Join(
        ',',
        Enumerable.Range(1, cluster.Spec.Acceptors.Replicas)
            .Select(number => NodeNames.NameOf(NodeNames.Acceptor, number))
            .Select(name => string.Create(CultureInfo.InvariantCulture, $"{name}={name}:{NodeImage.PeerPort}")));

    private static OrderedDictionary<string, string> Labels(PaxosCluster cluster, string role, string name, PodTemplateSpec template)
    {
        var labels = ServicePlan.IdentityLabels(cluster.Metadata.Name, role, name);
        labels[ClusterLabels.Version] = cluster.Spec.Version;
        foreach (var (key, value) in Merge(cluster.Spec.PodTemplate.Labels, template.Labels))
        {
            labels[key] = value;
        }

        return labels;
    }

    private static IReadOnlyList<PublishedPort> Ports(PublishSpec publish, int? web, int? client)
    {
        var mode = publish.Mode == PublishMode.Host ? "host" : "ingress";
        var ports = new[] { (Target: NodeImage.WebPort, Published: web), (Target: NodeImage.ClientPort, Published: client) };
        return
        [
            .. ports.Where(port => port.Published is not null)
                .Select(port => new PublishedPort(port.Target, port.Published!.Value, mode)),
        ];
    }

    private static IReadOnlyList<string> Constraints(PaxosCluster cluster, string role, int number, RolePodTemplateSpec template)
    {
        var placement = cluster.Spec.Placement;
        var hosts = role switch
        {
            NodeNames.Acceptor => placement.AcceptorNodes,
            NodeNames.Learner => placement.LearnerNodes,
            _ => [],
        };
        var selectors = Merge(placement.NodeSelector, template.NodeSelector).Select(label => $"node.labels.{label.Key} == {label.Value}");

        // A volume is on one host: a node that moved would start on an empty disk.
        return !ServicePlan.NeedsDisk(role) ? [.. selectors]
            : hosts.Count > 0 ? [$"node.hostname == {hosts[number - 1]}", .. selectors]
            : [$"node.labels.{SwarmRules.PlacementLabel(cluster, NodeNames.NameOf(role, number))} == true", .. selectors];
    }

    // A role's own entry replaces the one of the same name for all nodes.
    private static IEnumerable<KeyValuePair<string, string>> Merge(
        IReadOnlyDictionary<string, string> all, IReadOnlyDictionary<string, string> own) =>
        all.Where(entry => !own.ContainsKey(entry.Key)).Concat(own).OrderBy(entry => entry.Key, StringComparer.Ordinal);
}
