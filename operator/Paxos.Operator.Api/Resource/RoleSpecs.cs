using System.Collections.Immutable;
using System.Globalization;
using Paxos.Operator.Api.Schema;

namespace Paxos.Operator.Api.Resource;

/// <summary>The fields that all roles have.</summary>
public abstract record RoleSpec
{
    [Field("Processor and memory of each of these nodes.")]
    public ResourcesSpec Resources { get; init; } = new();

    [Field("What the pods of this role carry besides spec.podTemplate. Where both say something by the same name, this counts.")]
    public RolePodTemplateSpec PodTemplate { get; init; } = new();
}

public sealed record ProposersSpec : RoleSpec
{
    [Field("How many there are. One leads; each further one survives the loss of a leader.", Minimum = 1, Maximum = 9)]
    public int Replicas { get; init; } = 2;
}

public sealed record AcceptorsSpec : RoleSpec
{
    [Field(
        "How many vote. Odd: 3 survive one failure, 5 survive two. With nodes from 0.3.0 on it can change while the cluster serves.",
        Minimum = 1,
        Maximum = 9)]
    public int Replicas { get; init; } = 3;

    [Field("Takes an even number of acceptors, which survives no more failures than one fewer.")]
    public bool AllowEven { get; init; }

    [Field("The disk of each acceptor: its votes, and in the layout Combined the store. A majority must never be lost at once.")]
    public AcceptorStorageSpec Storage { get; init; } = new();

    [Field("What the operator does when an acceptor's disk or host is lost. For nodes from 0.3.0 on. Not used by Swarm.")]
    public DataLossSpec OnDataLoss { get; init; } = new();
}

public sealed record DataLossSpec
{
    [Field("Replace makes a new disk for a lost claim, a quarantined disk or a lost host. Wait only reports the loss.")]
    public DataLossPolicy Policy { get; init; } = DataLossPolicy.Replace;

    [Field(
        "How long an acceptor may be silent, or without a host for its volume, before one on another host takes its place.",
        Pattern = "^([1-9][0-9]{1,4}s|[1-9][0-9]{0,3}[mh])$",
        PatternText = "a time of at least 10s with one unit, such as 20s, 5m or 1h",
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
    [Field("How many there are. More learners serve more reads; the leader sends each of them everything.", Minimum = 1, Maximum = 32)]
    public int Replicas { get; init; } = 2;

    [Field("The disk of each learner: its log and its snapshots. A lost one is filled again by the other learners.")]
    public LearnerStorageSpec Storage { get; init; } = new();

    [Field("The service account of the learners and of the Job that verifies, by which a cloud lets them reach the archive.")]
    public ServiceAccountSpec? ServiceAccount { get; init; }
}

public sealed record ServiceAccountSpec
{
    [Field(
        "An account that exists. Without it the operator makes one, CLUSTER-learner.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText,
        LengthMax = 253)]
    public string? Name { get; init; }

    [Field("Annotations of the account that the operator makes, such as eks.amazonaws.com/role-arn.", ItemsMax = 32)]
    public IReadOnlyDictionary<string, string> Annotations { get; init; } = ImmutableSortedDictionary<string, string>.Empty;
}

public sealed record ClientsSpec : RoleSpec
{
    [Field("How many there are. Each takes thousands of connections.", Minimum = 1, Maximum = 100)]
    public int Replicas { get; init; } = 2;

    [Field(
        "How long a client node in Kubernetes keeps serving after its pod is deleted, so that load balancers can stop sending to it.",
        Unit = "seconds",
        Minimum = 0,
        Maximum = 300)]
    public int StopDelaySeconds { get; init; } = 5;

    [Field("The Kubernetes service in front of the client nodes. In Swarm publish says how applications come in.")]
    public ClientServiceSpec Service { get; init; } = new();
}

public sealed record ClientServiceSpec
{
    [Field("The service's type.")]
    public ServiceType Type { get; init; } = ServiceType.ClusterIP;

    [Field("Annotations of the service, such as a cloud's load balancer reads.", ItemsMax = 64)]
    public IReadOnlyDictionary<string, string> Annotations { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    [Field(
        "Which of several makers of load balancers makes this one. Only with the type LoadBalancer; it cannot be changed later.",
        Pattern = TextPatterns.KeyPattern,
        PatternText = "a load balancer class, such as service.k8s.aws/nlb")]
    public string? LoadBalancerClass { get; init; }

    [Field(
        "The only networks from which the load balancer takes connections; all where it is not given. Only with the type LoadBalancer.",
        Pattern = "^[0-9a-fA-F.:]+/[0-9]{1,3}$",
        PatternText = "a network such as 10.0.0.0/8 or fd00::/8",
        LengthMax = 43,
        ItemsMax = 64)]
    public IReadOnlyList<string> LoadBalancerSourceRanges { get; init; } = [];

    [Field("Where a host sends connections from outside: Cluster takes any client node; Local takes one on that host only, and keeps the "
        + "application's address. Not with the type ClusterIP.")]
    public TrafficPolicy? ExternalTrafficPolicy { get; init; }

    [Field(
        "The Service's trafficDistribution, which routes connections to nearby client nodes. PreferClose (the same zone) requires "
            + "Kubernetes 1.31 or later, and the other values 1.34.",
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
        "The Kubernetes storage class; the cluster's default class where it is not given.",
        Pattern = TextPatterns.HostPattern,
        PatternText = "the name of a storage class")]
    public string? StorageClassName { get; init; }

    [Field(
        "The size up to which the operator expands a volume that is filling up. The storage class must allow expansion. Volumes keep "
            + "their size where it is not given. For nodes from 0.6.0 on.",
        Unit = "bytes")]
    public Quantity? MaxSize { get; init; }

    [Field("What becomes of the disks when the resource is deleted. Re-creating the resource finds retained ones again.")]
    public ReclaimPolicy ReclaimPolicy { get; init; } = ReclaimPolicy.Retain;
}

public sealed record AcceptorStorageSpec : StorageSpec
{
    [Field("The size of each acceptor's disk. It can grow and never shrinks, so there is no default.", Unit = "bytes")]
    [Required]
    public Quantity? Size { get; init; }
}

public sealed record LearnerStorageSpec : StorageSpec
{
    [Field(
        "The size of each learner's disk: two snapshots of the store, and the log after them. It can grow and never shrinks.",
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
    [Field("What is reserved for the node on its host.")]
    public ResourceRequests Requests { get; init; } = new();

    [Field("The most that the node gets. Without it a node takes what its host has.")]
    public ResourceLimits Limits { get; init; } = new();
}

public sealed record ResourceRequests
{
    [Field("Processor time.", Unit = "cores")]
    public Quantity Cpu { get; init; } = Quantity.Parse("100m");

    [Field("Memory.", Unit = "bytes")]
    public Quantity Memory { get; init; } = Quantity.Parse("128Mi");
}

public sealed record ResourceLimits
{
    [Field("Processor time.", Unit = "cores")]
    public Quantity? Cpu { get; init; }

    [Field("Memory; a node keeps within it. A learner holds keys and small values, up to about a third of this.", Unit = "bytes")]
    public Quantity? Memory { get; init; }
}
