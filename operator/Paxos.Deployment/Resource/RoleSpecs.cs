using System.Collections.Immutable;
using System.Globalization;
using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>
/// The fields that the four role sections of a PaxosCluster share: <c>spec.proposers</c> (which order writes), <c>spec.acceptors</c> (which
/// vote on them), <c>spec.learners</c> (which hold the store) and <c>spec.clients</c> (which serve etcd's API).
/// </summary>
public abstract record RoleSpec
{
    [Field("CPU and memory for each node of this role.")]
    public ResourcesSpec Resources { get; init; } = new();

    [Field("Additions to this role's pods. They override entries of the same name in spec.podTemplate.")]
    public RolePodTemplateSpec PodTemplate { get; init; } = new();
}

public sealed record ProposersSpec : RoleSpec
{
    [Field("The number of proposers. One is the leader, and the others take over if it fails.", Minimum = 1, Maximum = 9)]
    public int Replicas { get; init; } = 2;
}

public sealed record AcceptorsSpec : RoleSpec
{
    [Field(
        "The number of acceptors (voting members). Use an odd number: 3 tolerate one failure, 5 tolerate two. It can "
            + "be changed online.",
        Minimum = 1,
        Maximum = 9)]
    public int Replicas { get; init; } = 3;

    [Field("Allows an even number of acceptors, although 4 tolerate no more failures than 3.")]
    public bool AllowEven { get; init; }

    [Field("Each acceptor's volume, which holds its votes, and in the Combined layout also the store. A majority of these volumes must "
        + "survive.")]
    public AcceptorStorageSpec Storage { get; init; } = new();

    [Field("What the operator does when an acceptor's disk or host is lost. Not used by Swarm.")]
    public DataLossSpec OnDataLoss { get; init; } = new();
}

public sealed record DataLossSpec
{
    [Field(
        "What the operator does when an acceptor's PersistentVolumeClaim or host is lost, or its disk is quarantined (damaged or rolled "
        + "back). Replace gives the acceptor a new volume. Wait only reports the loss.")]
    public DataLossPolicy Policy { get; init; } = DataLossPolicy.Replace;

    [Field(
        "How long an acceptor may be unreachable, or unschedulable with its volume, before it is replaced on another host.",
        Pattern = "^([1-9][0-9]{1,4}s|[1-9][0-9]{0,3}[mh])$",
        PatternText = "a duration of at least 10s with one unit, such as 20s, 5m or 1h",
        LengthMax = 6)]
    public string NodeLossDelay { get; init; } = "20s";

    public TimeSpan ParseNodeLossDelay() => TimeSpan.FromSeconds(
        int.Parse(NodeLossDelay[..^1], CultureInfo.InvariantCulture) * NodeLossDelay[^1] switch { 'h' => 3_600, 'm' => 60, _ => 1 });
}

/// <summary>Whether the operator replaces lost disks of acceptors.</summary>
public enum DataLossPolicy
{
    Replace,
    Wait,
}

public sealed record LearnersSpec : RoleSpec
{
    [Field(
        "The number of learners. Defaults to one more than the acceptors that may fail, and at least 2. More learners serve more reads, "
            + "but the leader sends every write to each of them.",
        Minimum = 1,
        Maximum = 32)]
    public int? Replicas { get; init; }

    [Field("Each learner's volume, which holds its log and snapshots. A lost volume is rebuilt from the other learners.")]
    public LearnerStorageSpec Storage { get; init; } = new();

    [Field("The ServiceAccount of the learners and the verification Job, for access to the archive through a cloud identity.")]
    public ServiceAccountSpec? ServiceAccount { get; init; }
}

public sealed record ServiceAccountSpec
{
    [Field(
        "The name of an existing ServiceAccount for the learners. If unset, the operator creates CLUSTER-learner, where CLUSTER is the "
        + "cluster's name.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText,
        LengthMax = 253)]
    public string? Name { get; init; }

    [Field("Annotations of the ServiceAccount that the operator creates, such as eks.amazonaws.com/role-arn.", ItemsMax = 32)]
    public IReadOnlyDictionary<string, string> Annotations { get; init; } = ImmutableSortedDictionary<string, string>.Empty;
}

public sealed record ClientsSpec : RoleSpec
{
    [Field("The number of client nodes. Each handles thousands of connections.", Minimum = 1, Maximum = 100)]
    public int Replicas { get; init; } = 2;

    [Field(
        "How long a client node in Kubernetes keeps serving after its pod is deleted, so that load balancers can stop sending to it.",
        Unit = "seconds",
        Minimum = 0,
        Maximum = 300)]
    public int StopDelaySeconds { get; init; } = 5;

    [Field("The Kubernetes Service in front of the client nodes. On Swarm, use spec.publish instead.")]
    public ClientServiceSpec Service { get; init; } = new();
}

public sealed record ClientServiceSpec
{
    [Field("The service's type.")]
    public ServiceType Type { get; init; } = ServiceType.ClusterIP;

    [Field("The Service's port, such as etcd's 2379; 6001 if unset. The pods keep listening on 6001.", Minimum = 1, Maximum = 65_535)]
    public int? Port { get; init; }

    [Field("Annotations of the Service, for example to configure a cloud load balancer.", ItemsMax = 64)]
    public IReadOnlyDictionary<string, string> Annotations { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    [Field(
        "The Service's loadBalancerClass. Only for type LoadBalancer; it cannot be changed later.",
        Pattern = TextPatterns.KeyPattern,
        PatternText = "a load balancer class, such as service.k8s.aws/nlb")]
    public string? LoadBalancerClass { get; init; }

    [Field(
        "The CIDR ranges that may connect to the load balancer; all if unset. Only for type LoadBalancer.",
        Pattern = "^[0-9a-fA-F.:]+/[0-9]{1,3}$",
        PatternText = "a network such as 10.0.0.0/8 or fd00::/8",
        LengthMax = 43,
        ItemsMax = 64)]
    public IReadOnlyList<string> LoadBalancerSourceRanges { get; init; } = [];

    [Field("The Service's externalTrafficPolicy: Cluster routes to any client node; Local routes only within the host and preserves the "
        + "source IP. Not for type ClusterIP.")]
    public TrafficPolicy? ExternalTrafficPolicy { get; init; }

    [Field(
        "The Service's trafficDistribution, which routes connections to nearby client nodes. PreferSameZone and PreferSameNode "
        + "require Kubernetes 1.34. PreferClose is the deprecated name of PreferSameZone, for 1.31 to 1.33.",
        Values = ["PreferClose", "PreferSameZone", "PreferSameNode"])]
    public string? TrafficDistribution { get; init; }
}

/// <summary>The type of a service, as in Kubernetes.</summary>
public enum ServiceType
{
    ClusterIP,
    NodePort,
    LoadBalancer,
}

/// <summary>Where a host forwards connections from outside, as in Kubernetes.</summary>
public enum TrafficPolicy
{
    Cluster,
    Local,
}

/// <summary>The fields that all roles with disks have.</summary>
public abstract record StorageSpec
{
    [Field(
        "The Kubernetes storage class. Defaults to the cluster's default class. A change moves the nodes to new volumes one by one.",
        Pattern = TextPatterns.HostPattern,
        PatternText = "the name of a storage class")]
    public string? StorageClassName { get; init; }

    [Field(
        "Labels of the PersistentVolumeClaims.", Pattern = TextPatterns.ValuePattern, PatternText = TextPatterns.ValueText, ItemsMax = 32)]
    public IReadOnlyDictionary<string, string> Labels { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    [Field("Annotations of the PersistentVolumeClaims.", ItemsMax = 32)]
    public IReadOnlyDictionary<string, string> Annotations { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    [Field(
        "The size up to which the operator expands a volume that is filling up. The storage class must allow expansion. Volumes keep their "
            + "size if unset.",
        Unit = "bytes")]
    public Quantity? MaxSize { get; init; }

    [Field(
        "Whether the PersistentVolumeClaims are retained or deleted when the PaxosCluster is deleted. A PaxosCluster that is recreated "
        + "under the same name reuses retained claims.")]
    public ReclaimPolicy ReclaimPolicy { get; init; } = ReclaimPolicy.Retain;
}

public sealed record AcceptorStorageSpec : StorageSpec
{
    [Field("The size of each acceptor's volume. It can be increased but never decreased, so there is no default.", Unit = "bytes")]
    [Required]
    public Quantity? Size { get; init; }
}

public sealed record LearnerStorageSpec : StorageSpec
{
    [Field(
        "The size of each learner's volume, which must hold two snapshots of the store and the log after them. It can be increased but "
            + "never decreased.",
        Unit = "bytes")]
    public Quantity Size { get; init; } = Quantity.Parse("10Gi");
}

/// <summary>Whether the disks are deleted together with the resource.</summary>
public enum ReclaimPolicy
{
    Retain,
    Delete,
}

public sealed record ResourcesSpec
{
    [Field("The node's resource requests.")]
    public ResourceRequests Requests { get; init; } = new();

    [Field("The node's resource limits.")]
    public ResourceLimits Limits { get; init; } = new();
}

public sealed record ResourceRequests
{
    [Field("The amount of CPU.", Unit = "cores")]
    public Quantity Cpu { get; init; } = Quantity.Parse("100m");

    [Field("The amount of memory. Defaults to the limit for a learner or a combined node, and to half of it for others.", Unit = "bytes")]
    public Quantity? Memory { get; init; }
}

public sealed record ResourceLimits
{
    [Field("The amount of CPU.", Unit = "cores")]
    public Quantity? Cpu { get; init; }

    [Field(
        "The memory limit, by which the node sizes its buffers and caches. A learner can hold keys and small values (at most 256 bytes "
        + "each) up to about a third of this limit. Defaults to 1Gi for a learner or a combined node and to 512Mi for others, or to a "
        + "larger request.",
        Unit = "bytes")]
    public Quantity? Memory { get; init; }
}
