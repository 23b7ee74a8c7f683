using Paxos.Deployment;
using Paxos.Deployment.Certificates;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Switching;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>
/// Describes a certificate and its key (a pair) that a StatefulSet's TLS Secret should contain: the names and usages that it needs
/// (<c>Profile</c>), and where it comes from. Also validates a pair that the user or cert-manager provides.
/// </summary>
/// <param name="Name">A node's name, or <see cref="PodTls.ServerPair"/>.</param>
/// <param name="Source">The Secret from which it is copied; null if the operator issues it.</param>
/// <param name="SourcePair">The pair's name in the source Secret.</param>
internal sealed record DesiredPair(string Name, CertificateProfile Profile, string? Source, string SourcePair = StoredSecret.MainPair)
{
    /// <summary>Whether it is for connections between nodes, rather than for the client and web ports.</summary>
    public bool IsForPeers => Name != PodTls.ServerPair;

    /// <summary>Whether cert-manager is asked to fill <see cref="Source"/>.</summary>
    public bool IsRequested { get; private init; }

    /// <summary>Returns the pairs for the nodes of one workload.</summary>
    public static IReadOnlyList<DesiredPair> For(PaxosCluster cluster, IReadOnlyList<PodIdentity> nodes) =>
        [.. nodes.Select(node => ForNode(cluster, node)), ForServer(cluster, nodes[0].Has(NodeNames.Client))];

    /// <summary>Returns the pair in <see cref="Source"/>, or the reason why it is unusable.</summary>
    public (StoredPair? Pair, string? Fault) FindProvided(ObservedSecrets secrets, DateTimeOffset now)
    {
        if (Source is null)
        {
            return default;
        }

        // Given looks up any Secret by name, including user-provided ones. Facts is the parsed certificate.
        var pair = secrets.Given(Source)?.Pair(SourcePair);
        var file = $"{SourcePair}.crt of Secret/{Source}";
        var fault = pair?.Facts switch
        {
            null when secrets.Given(Source) is null => IsRequested
                ? $"cert-manager has not issued Secret/{Source}: kubectl describe certificate {Source} shows why, if it is installed."
                : $"Secret/{Source} does not exist. Create it in the cluster's namespace, or correct spec.tls.",
            null => $"Secret/{Source} must have a certificate in {SourcePair}.crt and its unencrypted key in {SourcePair}.key, as PEM.",
            { Validity: var validity } when !validity.Contains(now) => $"{file} must be valid now. It is valid from "
                + $"{CertificateTimes.Format(validity.NotBefore)} until {CertificateTimes.Format(validity.NotAfter)}.",
            { Profile.Usages: var usages } when !usages.HasFlag(Profile.Usages) =>
                $"{file} must have the extended key usage {(IsForPeers ? "server and client" : "server")}. It has {usages}.",
            { Profile.Uris: var uris } when IsForPeers && Profile.Uris.FirstOrDefault(needed => !Covers(uris, needed)) is { } missing =>
                $"{file} must have the URI {missing}. It has {string.Join(", ", uris.Take(3).DefaultIfEmpty("none"))}.",
            _ when IsForPeers && !pair.IsChained =>
                $"{file} must chain to a root CA in that Secret's ca.crt. Its issuer is {pair.Facts.Issuer}.",
            _ => null,
        };
        return fault is null ? (pair, null) : (null, fault);
    }

    // A wildcard URI matches every node of a role.
    private bool Covers(IReadOnlyList<string> uris, string needed) => uris.Contains(needed) || uris.Contains($"{needed[..^Name.Length]}*");

    private static DesiredPair ForNode(PaxosCluster cluster, PodIdentity node)
    {
        var profile = CertificateProfile.Node(cluster.Metadata.Name, node.Name, node.Roles);
        return cluster.Spec.Tls.Source == TlsSource.CertManager
            ? new(node.Name, profile, $"{cluster.Metadata.Name}-{node.Name}-issued") { IsRequested = true }
            : new(node.Name, profile, cluster.Spec.Tls.NodesSecret, node.Name);
    }

    // Only client nodes get the names that applications connect to, so that no other node can collect their passwords.
    private static DesiredPair ForServer(PaxosCluster cluster, bool isClient)
    {
        var tls = cluster.Spec.Tls;
        var peers = ObjectNames.PeerService(cluster);
        var namespaceName = cluster.Metadata.Namespace ?? "default";
        string[] domains = [$".{namespaceName}", $".{namespaceName}.svc", $".{namespaceName}.svc.cluster.local"];
        var services = Inheritance.ServiceNames(cluster).SelectMany(service => domains.Prepend("").Select(domain => service + domain));
        var nodes = Inheritance.Predecessors(cluster).Prepend(cluster).SelectMany(ObjectNames.NodeServices)
            .Select(service => $"{service}.{namespaceName}.svc");
        string[] forApplications = isClient ? [.. services, .. nodes, .. tls.ServerNames] : [];
        string[] hosts = [.. forApplications, peers, .. domains.Select(domain => $"*.{peers}{domain}"), "localhost", "127.0.0.1", "::1"];
        var profile = CertificateProfile.Server(hosts[0], hosts.Select(CertificateHosts.Normalize).Distinct());
        return tls is { Source: TlsSource.CertManager, ServerSecret: null }
            ? new(PodTls.ServerPair, profile, $"{hosts[0]}-issued") { IsRequested = true }
            : new(PodTls.ServerPair, profile, tls.ServerSecret);
    }
}
