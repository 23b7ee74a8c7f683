using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>The <c>spec.replicaOf</c> section of a PaxosCluster: the cluster to replicate (the source), and how to log in there.</summary>
public sealed record ReplicaSpec
{
    private const string Label = "[A-Za-z0-9][-_A-Za-z0-9]{0,62}";
    private const string Host = $@"({Label}([.]{Label})*[.]?|\[[0-9A-Fa-f:.]+\])";
    private const string Port = "([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])";

    [Field(
        "The source's client URLs.",
        Pattern = $"^https?://{Host}:{Port}/?$",
        PatternText = "http://host:port or https://host:port, such as https://etcd1:2379",
        LengthMax = TextPatterns.HostLengthMax,
        ItemsMax = 16)]
    [Required]
    public IReadOnlyList<string> Endpoints { get; init; } = [];

    [Field(
        "A Secret with the CAs of the source's certificates, as PEM. On Kubernetes they are read from the key ca.crt. Defaults to the "
            + "system's CAs.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText)]
    public string? CaSecret { get; init; }

    [Field(
        "A Secret with a client certificate for the source: the keys tls.crt and tls.key on Kubernetes, or certificate and key in one PEM "
            + "file on Swarm.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText)]
    public string? CertificateSecret { get; init; }

    [Field(
        "The user that logs in at the source with passwordSecret. It needs the role root. Defaults to root.",
        Pattern = AuthSpec.NamePattern,
        PatternText = AuthSpec.NameText,
        LengthMax = 64)]
    public string? User { get; init; }

    [Field("The Secret with that user's password. On Swarm the whole secret is the password.")]
    public SecretKeyReference? PasswordSecret { get; init; }

    [Field("Changing it to true starts one switchover to this cluster, which is never forced. The condition Promoted has the outcome. "
        + "Requires Kubernetes.")]
    public bool? Promote { get; init; }

    [Field(
        "For how long writes may pause before that switchover is undone. Defaults to 30.", Unit = "seconds", Minimum = 1, Maximum = 3_600)]
    public int? TimeoutSeconds { get; init; }

    [Field(
        "The StatefulSet of an etcd in this namespace. The switchover completes when you have scaled it to 0, and its pods are gone.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText)]
    public string? StatefulSet { get; init; }
}

/// <summary>The state of replication. While no client node responds, it keeps its last reported values.</summary>
public sealed record ReplicationStatus
{
    [Field("The state of replication in one word, such as Streaming or SourceUnreachable. Primary after a promotion.")]
    public string State { get; init; } = "";

    [Field("The state as text, with the next step if one is needed.")]
    public string Message { get; init; } = "";

    [Field("Whether the cluster is a replica, and so refuses writes.")]
    public bool ReadOnly { get; init; }

    [Field("The source's client URLs, separated by commas.")]
    public string Source { get; init; } = "";

    [Field("The replica's revision. This field and the following are absent on a primary.")]
    public long? Revision { get; init; }

    [Field("The highest revision that was seen at the source.")]
    public long? SourceRevision { get; init; }

    [Field("For how long the replica has not been known to have all of the source's changes.")]
    public long? LagMilliseconds { get; init; }

    [Field("When the last complete comparison with the source ended; absent if none has.")]
    public DateTimeOffset? LastComparison { get; init; }

    [Field("When these values were read. They are updated when the state changes, and otherwise about once a minute.")]
    public DateTimeOffset? ObservedAt { get; init; }
}

/// <summary>The operator's record of the other cluster of a pair.</summary>
public sealed record PartnerStatus
{
    [Field("The namespace of its PaxosCluster.")]
    public string Namespace { get; init; } = "";

    [Field("The name of its PaxosCluster.")]
    public string Name { get; init; } = "";

    [Field("Its cluster id.")]
    public string ClusterId { get; init; } = "";

    [Field("When the operator last saw that resource, to about a minute.")]
    public DateTimeOffset? SeenAt { get; init; }

    [Field("Whether it may have replaced this cluster as the primary. The operator then never forgets it.")]
    public bool MayBePromoted { get; init; }

    [Field("Whether it is deleted, and is yet to be forgotten.")]
    public bool Deleted { get; init; }
}
