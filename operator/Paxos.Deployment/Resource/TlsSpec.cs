using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>The <c>spec.tls</c> section of a PaxosCluster: the source of certificates, and whether applications must use TLS.</summary>
public sealed record TlsSpec
{
    [Field("Where the nodes' certificates come from: Operator issues them, CertManager requests them from issuerRef, Secrets takes them "
        + "from nodesSecret. With None all ports speak plaintext, which needs spec.insecure. Defaults to Operator in a new cluster, and "
        + "to what a running one has.")]
    public TlsSource? Source { get; init; }

    [Field("Whether applications must use TLS. Optional also accepts plaintext on the same port, while applications migrate.")]
    public ClientTls Clients { get; init; } = ClientTls.Required;

    [Field("The cert-manager issuer that signs the certificates. Set it only if spec.tls.source is CertManager.")]
    public IssuerReference? IssuerRef { get; init; }

    [Field(
        "A Secret with ca.crt, and with NODE.crt and NODE.key for each node, such as acceptor1.crt. Only with the source Secrets.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText)]
    public string? NodesSecret { get; init; }

    [Field(
        "A Secret with tls.crt and tls.key for the client and web ports, for example from a public CA. Works with any source.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText)]
    public string? ServerSecret { get; init; }

    [Field(
        "A Secret with ca.crt: more CAs of applications' certificates, such as an etcd's. They can issue a login for any user, root too.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText)]
    public string? ClientCaSecret { get; init; }

    [Field(
        "Additional DNS names and IP addresses (SANs) for the client port's certificate.",
        Pattern = "^((\\*\\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?|[0-9a-f]*:[0-9a-f:.]+)$",
        PatternText = "a DNS name or an IP address in lower case and without a port, such as orders.example.com",
        LengthMax = TextPatterns.HostLengthMax,
        ItemsMax = 32)]
    public IReadOnlyList<string> ServerNames { get; init; } = [];

    [Field(
        "How long a new certificate is valid. On Kubernetes, which renews it, the default is 90 days and at most 365 apply. On Swarm the "
            + "default is ten years.",
        Unit = "days",
        Minimum = 1,
        Maximum = 3_650)]
    public int? ValidityDays { get; init; }

    public bool IsEnabled => Source is not (null or TlsSource.None);

    internal bool IsLeftOut => ServerNames.Count == 0 && this == new TlsSpec { ServerNames = ServerNames };
}

/// <summary>Where the certificates of nodes come from.</summary>
public enum TlsSource
{
    None,
    Operator,
    CertManager,
    Secrets,
}

/// <summary>Whether applications must use TLS.</summary>
public enum ClientTls
{
    Required,
    Optional,
}

public sealed record IssuerReference
{
    [Field("The issuer's name.", Pattern = TextPatterns.ObjectPattern, PatternText = TextPatterns.ObjectText)]
    [Required]
    public string Name { get; init; } = "";

    [Field("The issuer's kind.", Pattern = "^[A-Z][A-Za-z0-9]{0,62}$", PatternText = "a kind such as Issuer or ClusterIssuer")]
    public string Kind { get; init; } = "Issuer";

    [Field("The API group of the cert-manager issuer.", Pattern = TextPatterns.ObjectPattern, PatternText = TextPatterns.ObjectText)]
    public string Group { get; init; } = "cert-manager.io";
}
