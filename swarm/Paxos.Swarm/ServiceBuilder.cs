using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm;

/// <summary>Builds the Swarm service of one node.</summary>
internal static class ServiceBuilder
{
    /// <param name="number">Its number within the role, from 1.</param>
    /// <param name="webPort">The published web UI port; null if there is none.</param>
    public static ServicePlan Build(PaxosCluster cluster, string role, int number, int? webPort)
    {
        var spec = cluster.Spec;
        var roleSpec = NodeNames.SpecOf(cluster.Spec, role);
        var name = NodeNames.NameOf(role, number);
        var roles = NodeNames.RolesOf(spec.Layout, role);
        var marks = StackMarks.Of(cluster);
        var service = new ServicePlan
        {
            Cluster = cluster.Metadata.Name,
            Role = role,
            Roles = roles,
            Name = name,
            Image = NodeImage.Reference(spec),
            Environment = Environment(cluster, role, name, roleSpec.PodTemplate),
            Secrets = GivenSecrets(SpecFor(spec, role)),
            Labels = Labels(cluster, role, name, roleSpec.PodTemplate),
            ServiceLabels = new (string Name, string? Value)[]
            {
                (ServicePlan.AuthLabel, spec.Auth.Enabled ? "enabled" : null),
                (ServicePlan.QuotasLabel, spec.Quotas.Count > 0 ? "enabled" : null),
            }.Where(label => label.Value is not null).Select(label => KeyValuePair.Create(label.Name, label.Value!))
                .Concat(marks).ToDictionary(),
            VolumeMarks = marks,
            // ClientFrom is the first of the consecutive published client ports.
            Ports = Ports(spec.Publish, webPort, roles.Contains(NodeNames.Client) ? spec.Publish.ClientFrom + number - 1 : null),
            EndpointMode = spec.Publish.EndpointMode == EndpointMode.DnsRoundRobin ? "dnsrr" : "vip",
            Constraints = Constraints(cluster, role, number, roleSpec.PodTemplate),
            Resources = roleSpec.Resources,
        };
        return service.Advertise(Uri.UriSchemeHttp);
    }

    // Only learners use the archives.
    private static ClusterSpec SpecFor(ClusterSpec spec, string role)
    {
        var roles = NodeNames.RolesOf(spec.Layout, role);
        spec = spec with { ReplicaOf = NodeStart.SourceFor(spec, roles) };
        return roles.Contains(NodeNames.Learner) ? spec : spec with { Backup = null, Bootstrap = null };
    }

    // The user's secrets, each mounted once: the docker CLI orders two mounts of one secret randomly, and a changed order restarts the
    // service.
    private static List<ServiceSecret> GivenSecrets(ClusterSpec spec) =>
    [
        .. NodeArchive.SecretsOf(spec).Concat(NodeReplica.SecretsOf(spec))
            .DistinctBy(it => it.Name).Select(it => new ServiceSecret(it.Setting, it.Name, File: null)),
    ];

    // Settings are environment variables, because a Swarm config object would need a second file.
    private static OrderedDictionary<string, string> Environment(PaxosCluster cluster, string role, string name, PodTemplateSpec template)
    {
        var acceptors = Enumerable.Range(1, cluster.Spec.Acceptors.Replicas).Select(number => NodeNames.NameOf(NodeNames.Acceptor, number));
        var environment = new OrderedDictionary<string, string>(
            NodeSettings.Variables(cluster, role, "0.0.0.0", name, acceptors.Select(acceptor => (acceptor, Host: acceptor))));

        var spec = SpecFor(cluster.Spec, role);
        var paths = GivenSecrets(spec).ToDictionary(secret => secret.Name, secret => secret.Path);
        var variables = NodeArchive.Variables(spec, it => paths[it.Name]).Concat(NodeReplica.Variables(spec, it => paths[it.Name]));
        foreach (var (variable, value) in variables)
        {
            environment[variable] = value;
        }

        // Variables with valueFrom are skipped; SwarmRules warns about them.
        foreach (var variable in new[] { cluster.Spec.PodTemplate, template }
            .SelectMany(part => part.Env?.ToJson().AsArray() ?? [])
            .Where(variable => variable!["valueFrom"] is null))
        {
            environment[variable!["name"]!.GetValue<string>()] = variable["value"]?.GetValue<string>() ?? "";
        }

        return environment;
    }

    private static OrderedDictionary<string, string> Labels(PaxosCluster cluster, string role, string name, PodTemplateSpec template)
    {
        var labels = ServicePlan.IdentityLabels(cluster.Metadata.Name, role, name);
        labels[ClusterLabels.Version] = cluster.Spec.Version;
        return ClusterLabels.Merge(labels, ClusterLabels.MergeSorted(cluster.Spec.PodTemplate.Labels, template.Labels));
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
        var selectors = ClusterLabels.MergeSorted(placement.NodeSelector, template.NodeSelector)
            .Select(label => $"node.labels.{label.Key} == {label.Value}");

        // A volume is on one host: a node that moved would start on an empty disk.
        if (!NodeNames.HasDisk(role))
        {
            return [.. selectors];
        }

        if (hosts.Count > 0)
        {
            return [$"node.hostname == {hosts[number - 1]}", .. selectors];
        }

        return [$"node.labels.{SwarmRules.PlacementLabel(cluster, NodeNames.NameOf(role, number))} == true", .. selectors];
    }
}
