using System.Collections.Immutable;
using Paxos.Operator.Api.Schema;

namespace Paxos.Operator.Api.Resource;

public sealed record ClusterSpec
{
    [Field(
        "The version of the nodes; the tag of the image.",
        Pattern = "^[0-9]+\\.[0-9]+\\.[0-9]+(-[0-9A-Za-z]([-.0-9A-Za-z]*[0-9A-Za-z])?)?$",
        PatternText = "a version such as 0.1.0 or 1.2.0-rc.1, in quotes",
        LengthMax = TextPatterns.LabelLengthMax)]
    [Required]
    public string Version { get; init; } = "";

    [Field("The image of all nodes.")]
    public ImageSpec Image { get; init; } = new();

    [Field("Separate, the default, runs each role in nodes of its own. Combined runs one, three or five nodes with all four roles, "
        + "like the members of etcd; spec.acceptors describes them. It cannot be changed later. Combined needs nodes from 0.5.0 on.")]
    public NodeLayout? Layout { get; init; }

    [Field("The nodes that vote and keep the votes on disk. A majority of them must run. In the layout Combined they have all roles.")]
    public AcceptorsSpec Acceptors { get; init; } = new();

    [Field("The nodes that order the commands; one of them leads, the others stand by.")]
    public ProposersSpec Proposers { get; init; } = new();

    [Field("The nodes that apply what is chosen and serve reads.")]
    public LearnersSpec Learners { get; init; } = new();

    [Field("The nodes that applications connect to.")]
    public ClientsSpec Clients { get; init; } = new();

    [Field("Encryption on all ports, and certificates by which nodes prove who they are. For nodes from 0.4.0 on.")]
    public TlsSpec Tls { get; init; } = new();

    [Field("Users and their rights. For nodes from 0.4.0 on.")]
    public AuthSpec Auth { get; init; } = new();

    [Field(
        "Limits for prefixes, so that one application cannot fill the store. Quotas that were set by hand are left alone. "
            + "For nodes from 0.5.0 on.",
        Key = "prefix",
        ItemsMax = 256)]
    public IReadOnlyList<QuotaSpec> Quotas { get; init; } = [];

    [Field("The archive, to which the learners upload backups and the log all the time. For nodes from 0.5.0 on.")]
    public BackupSpec? Backup { get; init; }

    [Field("Restores a new cluster from an archive. A store that has data ignores it. For nodes from 0.5.0 on.")]
    public BootstrapSpec? Bootstrap { get; init; }

    [Field("Timings and sizes of agreement: the node's own settings.")]
    public ConsensusSpec Consensus { get; init; } = new();

    [Field("Timings of gossip, by which nodes find each other and notice the dead: the node's own settings.")]
    public GossipSpec Gossip { get; init; } = new();

    [Field("What the nodes log: the node's own settings.")]
    public LoggingSpec Logging { get; init; } = new();

    [Field("What the nodes' page shows: the node's own settings.")]
    public PageSpec Page { get; init; } = new();

    [Field("On which hosts the nodes run.")]
    public PlacementSpec Placement { get; init; } = new();

    [Field(
        "The nodes that should be the leader, such as proposer1, or acceptor1 in the Combined layout. Leadership returns to a listed node "
            + "after it has been healthy for a minute. Requires version 0.6.0 or later.",
        Pattern = "^(proposer|acceptor)[1-9][0-9]?$",
        PatternText = "a node name such as proposer1, or acceptor1 in the Combined layout",
        LengthMax = 10,
        ItemsMax = 9)]
    public IReadOnlyList<string> PreferredLeaders { get; init; } = [];

    [Field("Ports that Swarm opens on its hosts. Not used by Kubernetes, where clients.service says how applications come in.")]
    public PublishSpec Publish { get; init; } = new();

    [Field("What only Swarm has.")]
    public SwarmSpec Swarm { get; init; } = new();

    [Field("Who may connect to the nodes in Kubernetes. In Swarm the stack's own network keeps others out.")]
    public NetworkPolicySpec NetworkPolicy { get; init; } = new();

    [Field("Which addresses the services have in Kubernetes.")]
    public NetworkSpec Network { get; init; } = new();

    [Field("Who says under which user and group the pods run: Image for 10001, Platform where each namespace has its own, as on OpenShift. "
        + "What the operator finds where it is not given.")]
    public PodUser? PodUser { get; init; }

    [Field("What the pods and containers of all nodes carry besides the tools' own labels.")]
    public PodTemplateSpec PodTemplate { get; init; } = new();

    [Field("Whether the operator only watches and changes nothing. Swarm has nothing that would have to be paused.")]
    public bool Paused { get; init; }

    public bool IsCombined => Layout == NodeLayout.Combined;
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
        "The image without its tag, such as registry.example.com/paxos-node. There is no default: no public registry has one.",
        Pattern = "^[a-z0-9]([-._a-z0-9]*[a-z0-9])?(:[0-9]{1,5}/[a-z0-9]([-._a-z0-9]*[a-z0-9])?)?(/[a-z0-9]([-._a-z0-9]*[a-z0-9])?)*$",
        PatternText = "an image without a tag, such as paxos-node or registry.example.com:5000/paxos-node",
        LengthMax = 200)]
    [Required]
    public string Repository { get; init; } = "";

    [Field(
        "The digest of exactly one image; version must still say which it is.",
        Pattern = "^sha256:[0-9a-f]{64}$",
        PatternText = "sha256: and 64 hexadecimal digits")]
    public string? Digest { get; init; }

    [Field("When a host pulls the image.")]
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
    [Field("Whether two acceptors may be on one host: Preferred spreads them where it can, Required leaves them waiting otherwise.")]
    public Spread AcceptorSpread { get; init; } = Spread.Preferred;

    [Field(
        "The label of Kubernetes nodes that tells one failure domain from another.",
        Pattern = TextPatterns.KeyPattern,
        PatternText = TextPatterns.KeyText)]
    public string TopologyKey { get; init; } = "kubernetes.io/hostname";

    [Field("Whether the nodes of each role are spread over zones (topology.kubernetes.io/zone), besides hosts: Preferred where it can be, "
        + "Required leaves them waiting otherwise. Zones do not matter where it is not given.")]
    public Spread? ZoneSpread { get; init; }

    [Field(
        "Labels that a host must have to run any of the nodes.",
        Pattern = TextPatterns.ValuePattern,
        PatternText = TextPatterns.ValueText,
        ItemsMax = 16)]
    public IReadOnlyDictionary<string, string> NodeSelector { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    [Field(
        "The host of each acceptor, in their order; one for each. A disk stays on its host: in Kubernetes a changed entry moves the "
            + "acceptor to a new disk.",
        Pattern = TextPatterns.HostPattern,
        PatternText = TextPatterns.HostText,
        LengthMax = TextPatterns.HostLengthMax,
        ItemsMax = 9)]
    public IReadOnlyList<string> AcceptorNodes { get; init; } = [];

    [Field(
        "The hosts of the learners, one for each; in Swarm in their order.",
        Pattern = TextPatterns.HostPattern,
        PatternText = TextPatterns.HostText,
        LengthMax = TextPatterns.HostLengthMax,
        ItemsMax = 32)]
    public IReadOnlyList<string> LearnerNodes { get; init; } = [];
}

/// <summary>Whether nodes must be apart from each other.</summary>
public enum Spread
{
    /// <summary>Nodes are apart where the hosts allow it.</summary>
    Preferred,

    /// <summary>A node waits until it can be apart.</summary>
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
    [Field("Whether the services have addresses of one family or of both, IPv4 and IPv6. The cluster's own family where it is not given.")]
    public IPFamilyPolicy? IpFamilyPolicy { get; init; }

    [Field(
        "The families of the services' addresses, the first one first. It cannot be changed later. The cluster's where it is not given.",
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
    [Field("Whether only the nodes themselves, the operator and applications get to the ports that are theirs.")]
    public bool Enabled { get; init; } = true;
}
