using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Builds the pod template of a node. Roles differ only in disk, ports and placement.</summary>
internal static class NodePod
{
    /// <summary>The volume of the disk. The names of learners' claims (PVCs) begin with it.</summary>
    public const string DataVolume = "data";

    public const string Container = "node";

    /// <summary>
    /// After this time the kubelet kills a stopping node. The node needs less: up to two seconds each for open requests and for the
    /// transfer of its leadership, and a little for its disk.
    /// </summary>
    private const int GracePeriodSeconds = 20;

    /// <summary>
    /// Lets the Cluster Autoscaler remove a host although a pod has local volumes there. They have only temporary files, and without the
    /// annotation such a host would never be removed.
    /// </summary>
    private const string SafeToEvictAnnotation = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

    /// <summary>The image's user and group. The group owns the files on the disk.</summary>
    private const int UserId = 10_001;

    private const string WebPortName = "web";
    private const string TemporaryVolume = "tmp";

    /// <param name="identity">The acceptor. For other roles, any node of the role, because they all share a template.</param>
    public static V1PodTemplateSpec Template(PaxosCluster cluster, PodIdentity identity, AcceptorLayout layout, PodSecurity security)
    {
        // The hash omits what only new pods need, so that changing it does not restart running pods.
        var hash = ObjectJson.Hash(ObjectJson.Serialize(BuildTemplate(cluster, identity, layout, security, isForHash: true)));
        var template = BuildTemplate(cluster, identity, layout, security, isForHash: false);
        template.Metadata.Annotations[ObjectMetadata.TemplateHash] = hash;

        // A node reads its memory limit only when it starts.
        template.Spec.Containers[0].ResizePolicy = [new() { ResourceName = "memory", RestartPolicy = "RestartContainer" }];

        // Seeds are the acceptors that a node contacts first. They are recorded if they differ from the initial acceptors (Founders).
        var seeds = layout.SeedsOf(identity);
        if (!seeds.SequenceEqual(AcceptorNumbers.First(layout.Founders)))
        {
            template.Metadata.Annotations[ObjectMetadata.SeedsAnnotation] = AcceptorNumbers.Format(seeds);
        }

        if (identity.IsAcceptor && !layout.IsJoinOnly)
        {
            template.Metadata.Annotations[ObjectMetadata.JoinOnlyAnnotation] = "false";
        }

        // The generation increases each time that an acceptor's disk is replaced.
        if (identity.ClaimGeneration > 1)
        {
            template.Metadata.Annotations[ObjectMetadata.ClaimAnnotation] = identity.Claim;
        }

        if (identity is { IsAcceptor: true, Host: null } && layout.PredecessorOf(identity.Number) is { } predecessor)
        {
            PodPlacement.PlaceSuccessor(cluster, template.Spec, layout.ClassMove?.Number == predecessor ? layout.ClassMove : null);
        }

        if (layout.Unplaced.Contains(identity.Workload))
        {
            template.Metadata.Annotations[ObjectMetadata.FirstPlacementAnnotation] = "true";
            PodPlacement.RequireSpread(template.Spec, PodPlacement.SpreadOverHosts(cluster, identity.Role));
        }

        layout.Recovery?.AddTo(template.Metadata);

        return template;
    }

    /// <summary>
    /// Builds the pod that verifies the backup archive by replaying it. It is a learner's pod without data volume and ports.
    /// </summary>
    public static V1PodTemplateSpec Verification(PaxosCluster cluster, string clusterId)
    {
        var extras = ExtrasOf(cluster, NodeNames.Learner);
        var pod = Pod(cluster, new PodIdentity(cluster.Metadata.Name, NodeNames.Learner, 1), extras);
        pod.RestartPolicy = "Never";
        pod.TopologySpreadConstraints = null;
        var container = pod.Containers[0];
        container.Ports = null;
        container.StartupProbe = null;
        container.LivenessProbe = null;
        container.ReadinessProbe = null;
        container.Args = ["--verify-archive", "--cluster-id", clusterId];
        container.VolumeMounts = [.. container.VolumeMounts.Where(mount => mount.Name != DataVolume)];
        container.Env = [.. PodArchive.AddTo(pod, cluster.Spec with { Bootstrap = null }, areSecretsOptional: true), .. extras.Env];

        // Large values are stored in temporary files during the replay.
        pod.Volumes.Single(volume => volume.Name == TemporaryVolume).EmptyDir.SizeLimit = null;

        // Without the cluster's own labels, or it would count as a node.
        var labels = ClusterLabels.Merge(extras.Labels, [new(ObjectMetadata.VerifiesLabel, cluster.Metadata.Name)]);
        return new() { Metadata = new() { Labels = labels, Annotations = extras.Annotations.ToDictionary() }, Spec = pod };
    }

    private static PodExtras ExtrasOf(PaxosCluster cluster, string role) =>
        new(cluster.Spec.PodTemplate, NodeNames.SpecOf(cluster.Spec, role).PodTemplate);

    private static V1PodTemplateSpec BuildTemplate(
        PaxosCluster cluster, PodIdentity identity, AcceptorLayout layout, PodSecurity security, bool isForHash)
    {
        var extras = ExtrasOf(cluster, identity.Role);
        var labels = ObjectMetadata.Labels(cluster, identity.Role, identity.IsAcceptor ? identity.Name : null);
        labels[ClusterLabels.Version] = cluster.Spec.Version;
        var pod = Pod(cluster, identity, extras);
        var template = new V1PodTemplateSpec
        {
            Metadata = new V1ObjectMeta
            {
                Labels = ClusterLabels.Merge(labels, extras.Labels),
                Annotations = new Dictionary<string, string>(extras.Annotations),
            },
            Spec = pod,
        };
        template.Metadata.Annotations.TryAdd(
            SafeToEvictAnnotation,
            string.Join(',', pod.Volumes.Where(volume => volume.EmptyDir is not null).Select(volume => volume.Name)));
        ServiceAccounts.AddTo(template, cluster, identity.Role);
        PodTls.AddTo(template, identity, security.Stage);

        // The source of a finished restore may be deleted, so new pods must not depend on it.
        var archiveSpec = cluster.Spec with
        {
            Bootstrap = isForHash || cluster.Status.Restore?.FinishedAt is null ? cluster.Spec.Bootstrap : null,
            Backup = cluster.Status.Backup?.SuspendedSince is null ? cluster.Spec.Backup : null,
        };
        pod.Containers[0].Env =
        [
            .. NodeEnvironment.Build(cluster, identity, layout, security.IsOpen, isForHash),
            .. PodTls.Variables(cluster, identity, security.Stage),
            .. RecoveryPods.AddTo(pod, cluster, identity, layout),
            .. identity.Has(NodeNames.Learner) ? PodArchive.AddTo(pod, archiveSpec, areSecretsOptional: !isForHash) : [],
            .. PodReplica.AddTo(pod, cluster.Spec with { ReplicaOf = NodeStart.SourceFor(cluster.Spec, identity.Roles) }),
            .. identity.Has(NodeNames.Client) && security.CreatesRoot ? PodRoot.AddTo(template, cluster) : [],
            .. extras.Env,
        ];
        return template;
    }

    private static V1PodSpec Pod(PaxosCluster cluster, PodIdentity identity, PodExtras extras) => new()
    {
        ServiceAccountName = ServiceAccounts.NameOf(cluster, identity.Role),
        AutomountServiceAccountToken = false,

        // Otherwise the nodes of a cluster with the name paxos would have variables such as PAXOS_CLIENT_PORT and read them as settings.
        EnableServiceLinks = false,
        PriorityClassName = extras.PriorityClassName,
        TerminationGracePeriodSeconds = GracePeriodSeconds + StopDelayOf(cluster, identity),
        SecurityContext = BuildSecurityContext(cluster, extras.SecurityContext ?? new V1PodSecurityContext()),
        ImagePullSecrets = cluster.Spec.Image.PullSecrets.Count == 0
            ? null
            : [.. cluster.Spec.Image.PullSecrets.Select(name => new V1LocalObjectReference { Name = name })],
        NodeSelector = PodPlacement.BuildSelector(cluster, extras),
        Affinity = PodPlacement.BuildAffinity(cluster, identity, extras),
        Tolerations = extras.Tolerations,
        TopologySpreadConstraints = PodPlacement.BuildSpread(cluster, identity),
        Containers = [BuildContainer(cluster, identity, extras)],
        Volumes = [.. Volumes(identity), .. extras.Volumes],
    };

    private static V1PodSecurityContext BuildSecurityContext(PaxosCluster cluster, V1PodSecurityContext context)
    {
        // With PodUser.Platform, the platform (such as OpenShift) assigns the user ID and rejects pods that set one.
        long? user = cluster.Spec.PodUser == PodUser.Platform ? null : UserId;
        context.RunAsNonRoot ??= true;
        context.RunAsUser ??= user;
        context.RunAsGroup ??= user;
        context.FsGroup ??= user;
        context.FsGroupChangePolicy ??= "OnRootMismatch";
        context.SeccompProfile ??= new V1SeccompProfile { Type = "RuntimeDefault" };
        return context;
    }

    private static int StopDelayOf(PaxosCluster cluster, PodIdentity identity) =>
        identity.Has(NodeNames.Client) ? cluster.Spec.Clients.StopDelaySeconds : 0;

    private static V1Container BuildContainer(PaxosCluster cluster, PodIdentity identity, PodExtras extras) => new()
    {
        Name = Container,
        Image = NodeImage.Reference(cluster.Spec),
        ImagePullPolicy = cluster.Spec.Image.PullPolicy.ToString(),
        Args = ["--name", NodeEnvironment.NameOf(identity)],
        Ports = Ports(cluster, identity),
        Resources = BuildResources(NodeNames.SpecOf(cluster.Spec, identity.Role).Resources),
        SecurityContext = new V1SecurityContext
        {
            AllowPrivilegeEscalation = false,
            ReadOnlyRootFilesystem = true,
            Capabilities = new V1Capabilities { Drop = ["ALL"] },
        },

        // A node reads its log before it responds. With a disk of many gigabytes that takes minutes.
        StartupProbe = Probe("/healthz", periodSeconds: 2, failures: 300),

        // Liveness checks only the process. A node that is waiting for a quorum must not be killed.
        LivenessProbe = Probe("/healthz", periodSeconds: 10, failures: 3),
        ReadinessProbe = Probe("/readyz", periodSeconds: 2, failures: 1),
        Lifecycle = BuildLifecycle(StopDelayOf(cluster, identity)),
        VolumeMounts = [.. Mounts(identity), .. extras.Mounts],
    };

    // Load balancers remove a terminating pod with a delay, so the node keeps serving until then.
    private static V1Lifecycle? BuildLifecycle(int stopDelay) => stopDelay == 0
        ? null
        : new V1Lifecycle { PreStop = new V1LifecycleHandler { Sleep = new V1SleepAction { Seconds = stopDelay } } };

    private static List<V1ContainerPort> Ports(PaxosCluster cluster, PodIdentity identity)
    {
        List<V1ContainerPort> ports = [Port(WebPortName, NodeImage.WebPort), Port("peer", NodeImage.PeerPort)];
        if (NodeEnvironment.HasMetricsPort(cluster))
        {
            ports.Add(Port("metrics", NodeImage.MetricsPort));
        }

        return identity.Has(NodeNames.Client) ? [.. ports, Port("client", NodeImage.ClientPort)] : ports;

        static V1ContainerPort Port(string name, int number) => new() { Name = name, ContainerPort = number, Protocol = "TCP" };
    }

    private static V1Probe Probe(string path, int periodSeconds, int failures) => new()
    {
        HttpGet = new V1HTTPGetAction { Path = path, Port = WebPortName, Scheme = "HTTP" },
        PeriodSeconds = periodSeconds,
        TimeoutSeconds = 3,
        FailureThreshold = failures,
    };

    private static V1ResourceRequirements BuildResources(ResourcesSpec resources) => new()
    {
        Limits = Amounts(("cpu", resources.Limits.Cpu), ("memory", resources.Limits.Memory)) is { Count: > 0 } limits ? limits : null,
        Requests = Amounts(("cpu", resources.Requests.Cpu), ("memory", resources.Requests.Memory)),
    };

    private static Dictionary<string, ResourceQuantity> Amounts(params (string Name, Quantity? Amount)[] amounts) =>
        amounts.Where(one => one.Amount is not null).ToDictionary(one => one.Name, one => new ResourceQuantity(one.Amount!.Text));

    private static IEnumerable<V1VolumeMount> Mounts(PodIdentity identity)
    {
        yield return new() { Name = TemporaryVolume, MountPath = "/tmp" };
        if (identity.HasDisk)
        {
            yield return new() { Name = DataVolume, MountPath = NodeImage.DataFolder };
        }
    }

    // Learners' volumes come from the claim template of their StatefulSet, which assigns a claim to each pod.
    private static IEnumerable<V1Volume> Volumes(PodIdentity identity)
    {
        yield return new() { Name = TemporaryVolume, EmptyDir = new() { SizeLimit = new ResourceQuantity("64Mi") } };
        if (identity.IsAcceptor)
        {
            yield return new() { Name = DataVolume, PersistentVolumeClaim = new() { ClaimName = identity.Claim } };
        }
    }
}
