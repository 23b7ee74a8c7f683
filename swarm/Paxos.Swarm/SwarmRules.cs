using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;

namespace Paxos.Swarm;

/// <summary>
/// Finds PaxosCluster fields that Docker Swarm does not support. Such a field is an error if there is an alternative field or the stack
/// would not run, and a warning otherwise.
/// </summary>
public sealed class SwarmRules(PaxosCluster cluster)
{
    private const string PlacementRule = "swarm-pin";
    private const string IgnoredRule = "swarm-ignores";
    private const string NoZonesHint = "hosts are the only failure domain";
    private const string PublishHint = "use spec.publish to expose the cluster";
    private const string AccountHint = "there are no service accounts; set credentialsSecret, or give the hosts an IAM role";
    private const string DataLossHint =
        "there is no operator; an acceptor with an empty volume rejoins after spec.consensus.replaceAfterSeconds";

    private readonly FindingList findings = new();

    /// <summary>The label of the one host that may run an acceptor or a learner, because its disk is there.</summary>
    public static string PlacementLabel(PaxosCluster cluster, string node) => $"{cluster.Metadata.Name}.{node}";

    public IReadOnlyList<Finding> Check()
    {
        var spec = cluster.Spec;
        CheckPlacement();
        CheckSelector("spec.placement.nodeSelector", spec.Placement.NodeSelector);
        foreach (var (role, _) in NodeNames.Roles(cluster))
        {
            var template = NodeNames.SpecOf(spec, role).PodTemplate;
            CheckSelector($"spec.{role}s.podTemplate.nodeSelector", template.NodeSelector);
            CheckTemplate($"spec.{role}s.podTemplate", template);
        }

        CheckPublished(spec.Publish);
        CheckSecurity(spec);
        CheckArchives(spec);
        CheckSource(spec);
        SwitchoverRules.Check(spec, findings);
        CheckImage(spec.Image);
        CheckStorage("spec.acceptors.storage", spec.Acceptors.Storage, spec.Acceptors.Storage.Size);
        if (!spec.IsCombined)
        {
            CheckStorage("spec.learners.storage", spec.Learners.Storage, spec.Learners.Storage.Size);
        }

        CheckMetadata(cluster.Metadata);
        CheckTemplate("spec.podTemplate", spec.PodTemplate);
        CheckKubernetesOnly(spec);
        CheckAccess(spec);
        return findings.All;
    }

    private void CheckPlacement()
    {
        var placement = cluster.Spec.Placement;
        if (placement is { AcceptorSpread: Spread.Required, AcceptorNodes.Count: 0 })
        {
            findings.AddError(
                "swarm-spread",
                "spec.placement.acceptorSpread",
                "spec.placement.acceptorSpread must not be Required for Swarm unless spec.placement.acceptorNodes names a host for each "
                    + "acceptor: Swarm has no anti-affinity between services. It is Required, and no host is named.");
        }

        WarnWithoutHosts("spec.placement.acceptorNodes", placement.AcceptorNodes, NodeNames.Acceptor, cluster.Spec.Acceptors.Replicas);
        var learners = NodeNames.CountOf(cluster.Spec, NodeNames.Learner);
        WarnWithoutHosts("spec.placement.learnerNodes", placement.LearnerNodes, NodeNames.Learner, learners);

        void WarnWithoutHosts(string path, IReadOnlyList<string> hosts, string role, int replicas)
        {
            // Skip a role that has no nodes of its own, because it is combined into another role's nodes.
            if (hosts.Count == 0 && NodeNames.PodRoleOf(cluster.Spec, role) == role)
            {
                var first = PlacementLabel(cluster, NodeNames.NameOf(role, 1));
                var labelRange = replicas == 1 ? first : $"{first} to {PlacementLabel(cluster, NodeNames.NameOf(role, replicas))}";
                findings.AddWarning(
                    PlacementRule,
                    path,
                    $"{path} is not set, so host labels pin each {role} and its volume to a host. A node starts once exactly one host has "
                        + $"its label: docker node update --label-add {first}=true HOST (labels: {labelRange}).");
            }
        }
    }

    private void CheckSelector(string path, IReadOnlyDictionary<string, string> selector)
    {
        foreach (var (key, value) in selector)
        {
            if (key.Contains('/', StringComparison.Ordinal) || key.Length < 2 || value.Length == 0)
            {
                findings.AddError(
                    "swarm-selector",
                    path,
                    $"On Swarm, a label in {path} must have a value, and a key of at least two characters without a slash. It is '{key}: "
                        + $"{value}'.");
            }
        }
    }

    private void CheckAccess(ClusterSpec spec)
    {
        RefuseIfSet("spec.clients.service.port", spec.Clients.Service.Port, "there is no Service; spec.publish.clientFrom sets the port");
        RefuseIfSet("spec.networkPolicy.clientsFrom", spec.NetworkPolicy.ClientsFrom,
            "there are no network policies; omit spec.publish.clientFrom, and attach applications to the stack's network");
        foreach (var user in spec.Auth.Users)
        {
            WarnIfSet("spec.auth.users.namespace", user.Namespace, $"there are no namespaces; the TLS folder has the files of {user.Name}");
        }

        RefuseIfSet("spec.preferredLeaders", spec.PreferredLeaders.FirstOrDefault(name => char.IsAsciiDigit(name[^2])),
            "a replaced node keeps its name, so there are no successors");
    }

    private void RefuseIfSet(string path, object? value, string reason)
    {
        if (value is not null)
        {
            findings.AddError("swarm-unsupported", path, $"{path} ({value}) is not supported in Swarm: {reason}.");
        }
    }

    private void CheckPublished(PublishSpec publish)
    {
        if (publish.ClientFrom is null)
        {
            findings.AddWarning(
                "swarm-unpublished",
                "spec.publish.clientFrom",
                "spec.publish.clientFrom is not set: applications reach the client nodes only from inside the stack's own network.");
        }
    }

    private void CheckSecurity(ClusterSpec spec)
    {
        if (spec.Tls.Source is not (null or TlsSource.None or TlsSource.Operator))
        {
            findings.AddError("swarm-tls", "spec.tls.source",
                "spec.tls.source must be None or Operator for Swarm, which has neither cert-manager nor secrets that can be read. It is "
                    + $"{spec.Tls.Source}. With Operator paxosctl issues the certificates.");
        }

        if (spec.Tls.ServerSecret is { } secret)
        {
            findings.AddError("swarm-tls", "spec.tls.serverSecret",
                $"spec.tls.serverSecret must not be set for Swarm, whose secrets cannot be read. It is {secret}. List the names that "
                    + "applications use in spec.tls.serverNames.");
        }
    }

    private void CheckArchives(ClusterSpec spec)
    {
        foreach (var (path, destination) in NodeArchive.DestinationsOf(spec).Where(it => it.Place.Volume is not null))
        {
            findings.AddError("swarm-archive", $"{path}.volume",
                $"{path} must have s3 for Swarm, where each host has its own volumes. It names the Kubernetes PVC "
                + $"{destination.Volume!.ClaimName}. Replace {path}.volume with {path}.s3.");
        }

        var account = spec.Learners.ServiceAccount ?? new();
        WarnIfSet("spec.learners.serviceAccount.name", account.Name, AccountHint);
        WarnIfSet("spec.learners.serviceAccount.annotations", Keys(account.Annotations), AccountHint);
        WarnIfSet("spec.backup.verifySchedule", NonDefault(new BackupSpec().VerifySchedule, (spec.Backup ?? new()).VerifySchedule),
            "Swarm has no schedules; let cron run 'paxosctl backup verify'");
    }

    private void CheckSource(ClusterSpec spec)
    {
        var ownAddresses = Enumerable.Range(1, NodeNames.CountOf(spec, NodeNames.Client))
            .Select(number => $"{NodeNames.NameOf(NodeNames.PodRoleOf(spec, NodeNames.Client), number)}:{NodeImage.ClientPort}")
            .SelectMany(it => new[] { it, $"{cluster.Metadata.Name}_{it}", ServiceAlias.Of(cluster.Metadata.Name, it) });
        foreach (var endpoint in (spec.ReplicaOf?.Endpoints ?? []).Where(url => ownAddresses.Contains(new Uri(url).Authority)))
        {
            findings.AddError("replica-self", ReplicaRules.Endpoints,
                $"{ReplicaRules.SelfRule} '{endpoint}' is a service of this stack. Use the source's hosts and published ports.");
        }

        WarnIfSet("spec.replicaOf.passwordSecret.key",
            NonDefault(ClusterSecrets.PasswordKey, (spec.ReplicaOf?.PasswordSecret ?? new()).Key), "the whole secret is the password");
    }

    private void CheckImage(ImageSpec image)
    {
        WarnIfSet("spec.image.pullPolicy", NonDefault(PullPolicy.IfNotPresent, image.PullPolicy),
            "a host pulls the image only if it lacks the deployed digest");
        WarnIfSet("spec.image.pullSecrets", Joined(image.PullSecrets),
            "'paxosctl swarm deploy' and 'docker stack deploy --with-registry-auth' send the credentials of 'docker login' to the hosts");
    }

    private void CheckStorage(string path, StorageSpec storage, Quantity? size)
    {
        WarnIfSet($"{path}.size", size, "local volumes have no size limit and reserve no space");
        RefuseIfSet($"{path}.labels", Keys(storage.Labels), "Docker cannot change a volume's labels; select volumes by paxos.dev/cluster");
        RefuseIfSet($"{path}.annotations", Keys(storage.Annotations), "volumes have no annotations");
        WarnIfSet($"{path}.maxSize", storage.MaxSize, "local volumes have no size limit");
        WarnIfSet($"{path}.storageClassName", storage.StorageClassName, "all volumes are local");
        WarnIfSet($"{path}.reclaimPolicy", NonDefault(ReclaimPolicy.Retain, storage.ReclaimPolicy),
            "'docker stack rm' leaves volumes; 'docker volume rm' on their hosts deletes them");
    }

    private void CheckMetadata(ClusterMetadata metadata)
    {
        WarnIfSet("metadata.namespace", metadata.Namespace, "there are no namespaces; the stack name identifies the cluster");
        WarnIfSet("metadata.labels", Keys(metadata.Labels),
            "the resource is not stored; use podTemplate.labels to label services and containers");
        WarnIfSet("metadata.annotations", Keys(metadata.Annotations), "the resource is not stored");
    }

    private void CheckTemplate(string path, PodTemplateSpec template)
    {
        WarnIfSet($"{path}.tolerations", template.Tolerations, "hosts have no taints; select hosts with nodeSelector");
        WarnIfSet($"{path}.priorityClassName", template.PriorityClassName, "there is no priority or preemption");
        WarnIfSet($"{path}.affinity", template.Affinity, "use spec.placement to select hosts");
        WarnIfSet($"{path}.securityContext", template.SecurityContext, "a node runs as the image's user, without capabilities");
        WarnIfSet($"{path}.volumes", template.Volumes, "additional volumes are not supported");
        WarnIfSet($"{path}.volumeMounts", template.VolumeMounts, "additional volumes are not supported");
        WarnIfSet($"{path}.annotations", Keys(template.Annotations), "there are no annotations; use labels");
        foreach (var variable in (template.Env?.ToJson().AsArray() ?? []).Where(variable => variable!["valueFrom"] is not null))
        {
            WarnIfSet($"{path}.env", variable!["name"], "valueFrom is not supported; set value");
        }
    }

    private void CheckKubernetesOnly(ClusterSpec spec)
    {
        var service = spec.Clients.Service;
        WarnIfSet("spec.placement.topologyKey", NonDefault(new PlacementSpec().TopologyKey, spec.Placement.TopologyKey),
            NoZonesHint);
        WarnIfSet("spec.placement.zoneSpread", spec.Placement.ZoneSpread, NoZonesHint);
        WarnIfSet("spec.podUser", spec.PodUser, "a node runs as the image's user");
        WarnIfSet("spec.network.ipFamilyPolicy", spec.Network.IpFamilyPolicy, "the stack's network is IPv4 only");
        WarnIfSet("spec.network.ipFamilies", Joined(spec.Network.IpFamilies), "the stack's network is IPv4 only");
        WarnIfSet("spec.clients.service.loadBalancerClass", service.LoadBalancerClass, PublishHint);
        WarnIfSet("spec.clients.service.loadBalancerSourceRanges", Joined(service.LoadBalancerSourceRanges), PublishHint);
        WarnIfSet("spec.clients.service.externalTrafficPolicy", service.ExternalTrafficPolicy, PublishHint);
        WarnIfSet("spec.clients.service.trafficDistribution", service.TrafficDistribution, PublishHint);
        WarnIfSet("spec.clients.stopDelaySeconds", NonDefault(new ClientsSpec().StopDelaySeconds, spec.Clients.StopDelaySeconds),
            "a client node stops at once");
        WarnIfSet("spec.clients.service.annotations", Keys(service.Annotations), "there is no Kubernetes service");
        WarnIfSet("spec.clients.service.type", NonDefault(ServiceType.ClusterIP, service.Type), PublishHint);
        WarnIfSet("spec.networkPolicy.enabled", spec.NetworkPolicy.Enabled ? null : "false",
            "the stack's overlay network always isolates the nodes");
        var loss = spec.Acceptors.OnDataLoss;
        WarnIfSet("spec.acceptors.onDataLoss.policy", NonDefault(DataLossPolicy.Replace, loss.Policy), DataLossHint);
        WarnIfSet("spec.acceptors.onDataLoss.nodeLossDelay", NonDefault(new DataLossSpec().NodeLossDelay, loss.NodeLossDelay),
            DataLossHint);
        WarnIfSet("spec.paused", spec.Paused ? "true" : null,
            "there is no operator to pause, and a deployment always applies its changes");
    }

    /// <summary>Warns that a field has no effect. A field that is not given has the value null and needs no warning.</summary>
    private void WarnIfSet(string path, object? value, string reason)
    {
        if (value is not null)
        {
            findings.AddWarning(IgnoredRule, path, $"{path} ({value}) has no effect in Swarm: {reason}.");
        }
    }

    private static object? NonDefault(object defaultValue, object value) => value.Equals(defaultValue) ? null : value;

    private static string? Joined(IReadOnlyList<string> values) => values.Count > 0 ? string.Join(", ", values) : null;

    private static string? Keys(IReadOnlyDictionary<string, string> map) => Joined([.. map.Keys.Order(StringComparer.Ordinal)]);
}
