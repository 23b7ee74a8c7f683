using System.Collections.Immutable;
using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>
/// The <c>spec</c> of a PaxosCluster, for Kubernetes and Docker Swarm. A node is one process of the cluster, and a host is the machine that
/// it runs on. The <c>Field</c> attributes supply the CRD's descriptions and limits.
/// </summary>
public sealed record ClusterSpec
{
    [Field(
        "The version of the nodes, which is also the image tag.",
        Pattern = "^[0-9]+\\.[0-9]+\\.[0-9]+(-[0-9A-Za-z]([-.0-9A-Za-z]*[0-9A-Za-z])?)?$",
        PatternText = "a version such as 0.9.0 or 1.2.0-rc.1, in quotes",
        LengthMax = TextPatterns.LabelLengthMax)]
    [Required]
    public string Version { get; init; } = "";

    [Field("The image of all nodes.")]
    public ImageSpec Image { get; init; } = new();

    [Field("Separate, the default, runs each role in nodes of its own. Combined runs one, three or five nodes with all four roles, like "
        + "the members of etcd; spec.acceptors describes them. It cannot be changed later.")]
    public NodeLayout? Layout { get; init; }

    [Field(
        "The voting members, which store each write on disk before it commits. A majority of them must run. In the Combined layout they "
        + "have all roles.")]
    public AcceptorsSpec Acceptors { get; init; } = new();

    [Field("The nodes that order writes. One is the leader, and the others are standbys.")]
    public ProposersSpec Proposers { get; init; } = new();

    [Field("The nodes that apply committed writes to the store and serve reads.")]
    public LearnersSpec Learners { get; init; } = new();

    [Field("The nodes that applications connect to.")]
    public ClientsSpec Clients { get; init; } = new();

    [Field("Lets everybody who reaches the cluster read and write all keys. A new cluster then has neither TLS nor users, unless spec.tls "
        + "and spec.auth ask for them. Adding it to a running cluster disables authentication, unless spec.auth enables it or lists users. "
        + "Removing it changes nothing.")]
    public bool? Insecure { get; init; }

    [Field("TLS on all ports, with mutual TLS between nodes. If it is left out, a running cluster keeps what it has.")]
    public TlsSpec Tls { get; init; } = new();

    [Field("Authentication, users and roles. If it is left out, a running cluster keeps its authentication.")]
    public AuthSpec Auth { get; init; } = new();

    [Field(
        "Size limits for key prefixes, so that one application cannot fill the store. Quotas that were set manually are not changed.",
        Key = "prefix",
        ItemsMax = 256)]
    public IReadOnlyList<QuotaSpec> Quotas { get; init; } = [];

    [Field("Continuous archiving of base backups and the log, for point-in-time recovery.")]
    public BackupSpec? Backup { get; init; }

    [Field("Restores a new cluster from an archive. Ignored if the store already has data.")]
    public BootstrapSpec? Bootstrap { get; init; }

    [Field("Makes a new cluster a read-only replica of an etcd or of another cluster, until it is promoted. Ignored if the store "
        + "has data of its own. Removing it does not promote.")]
    public ReplicaSpec? ReplicaOf { get; init; }

    [Field(
        "PaxosClusters of this namespace whose applications this cluster takes over, the newest first. It copies the client CA and the "
            + "passwords of the first. spec.replicaOf.promote points their Services NAME-client here. Once they are deleted, it keeps "
            + "those Services and their users' Secrets.",
        Pattern = TextPatterns.LabelPattern,
        PatternText = TextPatterns.LabelText,
        LengthMax = ClusterMetadata.NameLengthMax,
        ItemsMax = 4)]
    public IReadOnlyList<string> InheritFrom { get; init; } = [];

    [Field("Node settings for consensus and storage.")]
    public ConsensusSpec Consensus { get; init; } = new();

    [Field("Node settings for gossip, which discovers members and detects failures.")]
    public GossipSpec Gossip { get; init; } = new();

    [Field("Node settings for logging.")]
    public LoggingSpec Logging { get; init; } = new();

    [Field("Node settings for the web UI.")]
    public PageSpec Page { get; init; } = new();

    [Field("Controls which hosts the nodes run on.")]
    public PlacementSpec Placement { get; init; } = new();

    [Field(
        "The nodes that should be the leader, such as proposer1, or acceptor1 in the Combined layout. Leadership returns to a listed node "
            + "after it has been healthy for a minute. A name includes its successors (acceptor11).",
        Pattern = "^(proposer|acceptor)[1-9][0-9]?$",
        PatternText = "a node name such as proposer1, or acceptor1 in the Combined layout",
        LengthMax = 10,
        ItemsMax = 9)]
    public IReadOnlyList<string> PreferredLeaders { get; init; } = [];

    [Field("The ports that Swarm publishes on its hosts. On Kubernetes, use clients.service instead.")]
    public PublishSpec Publish { get; init; } = new();

    [Field("Settings that apply only to Docker Swarm.")]
    public SwarmSpec Swarm { get; init; } = new();

    [Field("NetworkPolicies for the nodes. Kubernetes only; on Swarm, the stack's overlay network isolates them.")]
    public NetworkPolicySpec NetworkPolicy { get; init; } = new();

    [Field("The IP families of the Services. Kubernetes only.")]
    public NetworkSpec Network { get; init; } = new();

    [Field("How the pods get their user and group IDs: Image uses 10001; Platform lets the platform assign them, as OpenShift does. If "
        + "unset, the operator detects it.")]
    public PodUser? PodUser { get; init; }

    [Field("Additions to the pods and containers of all nodes, such as labels and tolerations.")]
    public PodTemplateSpec PodTemplate { get; init; } = new();

    [Field("Pauses reconciliation: the operator updates the status but changes nothing else. No effect on Swarm.")]
    public bool Paused { get; init; }

    public bool IsCombined => Layout == NodeLayout.Combined;

    /// <summary>Whether callers need no login, in a spec whose defaults are filled in.</summary>
    public bool IsOpen => !Tls.IsEnabled || !Auth.Enabled;
}

/// <summary>How the four roles are assigned to nodes.</summary>
public enum NodeLayout
{
    /// <summary>Each node has one role.</summary>
    Separate,

    /// <summary>There are only acceptors, and each of them has the other three roles too.</summary>
    Combined,
}

/// <summary>The image of all nodes. Its tag is the spec's version.</summary>
public sealed record ImageSpec
{
    [Field(
        "The image without its tag, such as registry.example.com/paxos-node. There is no default, because the image is not published in "
        + "a public registry.",
        Pattern = "^[a-z0-9]([-._a-z0-9]*[a-z0-9])?(:[0-9]{1,5}/[a-z0-9]([-._a-z0-9]*[a-z0-9])?)?(/[a-z0-9]([-._a-z0-9]*[a-z0-9])?)*$",
        PatternText = "an image without a tag, such as paxos-node or registry.example.com:5000/paxos-node",
        LengthMax = 200)]
    [Required]
    public string Repository { get; init; } = "";

    [Field(
        "Pins the image to a digest. spec.version must still match the image's version.",
        Pattern = "^sha256:[0-9a-f]{64}$",
        PatternText = "sha256: and 64 hexadecimal digits")]
    public string? Digest { get; init; }

    [Field("The image pull policy.")]
    public PullPolicy PullPolicy { get; init; } = PullPolicy.IfNotPresent;

    [Field(
        "Names of Kubernetes secrets with the registry's credentials.",
        Pattern = TextPatterns.HostPattern,
        PatternText = "the name of a secret",
        ItemsMax = 8)]
    public IReadOnlyList<string> PullSecrets { get; init; } = [];
}

public enum PullPolicy
{
    IfNotPresent,
    Always,
    Never,
}

public sealed record PlacementSpec
{
    [Field("Anti-affinity between acceptors: Preferred shares a host if there is no other, or if no other has capacity within three "
        + "minutes; Required leaves a pod Pending rather than share a host.")]
    public Spread AcceptorSpread { get; init; } = Spread.Preferred;

    [Field(
        "The Kubernetes node label that identifies a failure domain.",
        Pattern = TextPatterns.KeyPattern,
        PatternText = TextPatterns.KeyText)]
    public string TopologyKey { get; init; } = "kubernetes.io/hostname";

    [Field("Spreads each role's pods across zones (topology.kubernetes.io/zone): Preferred does so if possible; Required otherwise leaves "
        + "pods Pending. If unset, zones are ignored.")]
    public Spread? ZoneSpread { get; init; }

    [Field(
        "Labels that a host must have to run any of the nodes.",
        Pattern = TextPatterns.ValuePattern,
        PatternText = TextPatterns.ValueText,
        ItemsMax = 16)]
    public IReadOnlyDictionary<string, string> NodeSelector { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    [Field(
        "Pins the acceptors to hosts: the first entry is the host of acceptor1, and so on. Volumes stay on their host, so on Kubernetes "
        + "changing an entry gives that acceptor a new volume on the new host.",
        Pattern = TextPatterns.HostPattern,
        PatternText = TextPatterns.HostText,
        LengthMax = TextPatterns.HostLengthMax,
        ItemsMax = 9)]
    public IReadOnlyList<string> AcceptorNodes { get; init; } = [];

    [Field(
        "The hosts that the learners run on, one entry per learner. On Swarm the first is the host of learner1, and so on.",
        Pattern = TextPatterns.HostPattern,
        PatternText = TextPatterns.HostText,
        LengthMax = TextPatterns.HostLengthMax,
        ItemsMax = 32)]
    public IReadOnlyList<string> LearnerNodes { get; init; } = [];
}

/// <summary>Whether nodes must run in different failure domains.</summary>
public enum Spread
{
    /// <summary>Nodes are spread if possible.</summary>
    Preferred,

    /// <summary>A pod stays Pending rather than share a failure domain.</summary>
    Required,
}

/// <summary>What determines the user and the group of the pods.</summary>
public enum PodUser
{
    /// <summary>The image has user and group 10001.</summary>
    Image,

    /// <summary>The platform assigns users to each namespace and rejects others, as OpenShift does.</summary>
    Platform,
}

public sealed record NetworkSpec
{
    [Field("The Services' ipFamilyPolicy: single-stack or dual-stack. Defaults to the Kubernetes cluster's primary family only.")]
    public IPFamilyPolicy? IpFamilyPolicy { get; init; }

    [Field(
        "The Services' IP families, primary first. It cannot be changed later. Defaults to those of the Kubernetes cluster.",
        Pattern = "^IPv[46]$",
        PatternText = "IPv4 or IPv6",
        ItemsMax = 2)]
    public IReadOnlyList<string> IpFamilies { get; init; } = [];
}

/// <summary>The address families of a service, as in Kubernetes.</summary>
public enum IPFamilyPolicy
{
    SingleStack,
    PreferDualStack,
    RequireDualStack,
}

public sealed record NetworkPolicySpec
{
    [Field("Creates NetworkPolicies that let nodes, the operator and applications reach only the ports that each needs.")]
    public bool Enabled { get; init; } = true;

    [Field("Who may connect to the client port, as in a NetworkPolicy's ingress.from. Defaults to the cluster's namespace, and to "
        + "everybody if the Service is published or the cluster was founded before 0.9.0. The operator, the nodes and the namespaces of "
        + "users always may, so an empty list leaves the rest to your own policies.")]
    public PodPart? ClientsFrom { get; init; }
}
