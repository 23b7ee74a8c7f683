namespace Paxos.Deployment.Certificates;

/// <summary>The extended key usages: which end of a connection may present the certificate.</summary>
[Flags]
public enum CertificateUsages
{
    None = 0,
    Server = 1,
    Client = 2,
    Both = Server | Client,
}

/// <summary>
/// The names and usages of a certificate, with a factory method for each kind that a cluster needs. A cluster has two CAs, like etcd's peer
/// and client CAs: the nodes' CA for traffic between nodes, and the applications' CA for clients and the ports that they use.
/// </summary>
public sealed record CertificateProfile(string CommonName, CertificateUsages Usages)
{
    public const string OperatorRole = "operator";

    /// <summary>The DNS names and IP addresses among the subject alternative names.</summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];

    public IReadOnlyList<string> Uris { get; init; } = [];

    /// <summary>Returns the URI by which a certificate names a node in one of its roles.</summary>
    public static string UriOf(string cluster, string role, string node) => $"paxos://{cluster}/{role}/{node}";

    /// <summary>For a node's peer port, from the nodes' CA.</summary>
    public static CertificateProfile Node(string cluster, string node, params IEnumerable<string> roles) =>
        new(node, CertificateUsages.Both) { Uris = [.. roles.Select(role => UriOf(cluster, role, node))] };

    /// <summary>For administrative calls on peer and web ports, from the nodes' CA. It is neither a node nor a user.</summary>
    public static CertificateProfile Operator(string cluster) =>
        new(OperatorRole, CertificateUsages.Client) { Uris = [UriOf(cluster, OperatorRole, "*")] };

    /// <summary>
    /// For client and web ports, from the applications' CA. It lacks the client usage, so that it cannot authenticate as a user.
    /// </summary>
    public static CertificateProfile Server(string commonName, params IEnumerable<string> hosts) =>
        new(commonName, CertificateUsages.Server) { Hosts = [.. hosts] };

    /// <summary>For an application, from the applications' CA.</summary>
    public static CertificateProfile User(string name) => new(name, CertificateUsages.Client);
}
