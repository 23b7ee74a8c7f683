using Paxos.Node.Settings;
using Paxos.Primitives;

namespace Paxos.Node.Network.Tls;

/// <summary>The remote side's identity, as verified by the TLS handshake. Stored as a connection feature; absent for plaintext.</summary>
#pragma warning disable CA1001 // A source without a timer holds nothing to release, and its token may outlive the connection.
internal sealed class RemoteIdentity
#pragma warning restore CA1001
{
    private readonly CancellationTokenSource distrusted = new();

    /// <summary>Null without a certificate.</summary>
    public string? Subject { get; init; }

    /// <summary>The subject's CN; null without a certificate or without a CN.</summary>
    public string? CommonName { get; init; }

    /// <summary>
    /// The authenticated user: the common name, if <c>client-cert-auth</c> is on and there is no paxos:// URI; else null.
    /// </summary>
    public string? User { get; init; }

    public IReadOnlyList<NodeUri> Uris { get; init; } = [];

    /// <summary>
    /// Whether it is a peer without paxos:// URIs, accepted by etcd's rules. It is not tied to a name, so it may act as any member.
    /// </summary>
    public bool IsEtcdMember { get; init; }

    /// <summary>Whether a peer CA has issued the certificate to this cluster's operator. Other CAs cannot grant that role.</summary>
    public bool IsOperator { get; init; }

    /// <summary>Why its certificate is trusted; null if none was verified.</summary>
    public VerifiedChain? Chain { get; init; }

    /// <summary>Cancelled when the certificate is trusted no longer. An accepted connection is aborted a few seconds later.</summary>
    public CancellationToken Distrusted => distrusted.Token;

    /// <summary>Whether the certificate identifies its holder as that node of the cluster.</summary>
    public bool Names(string cluster, string node) => IsEtcdMember || Uris.Any(uri => uri.Names(cluster, node));

    /// <summary>Whether it is that node, in that role.</summary>
    public bool Names(string cluster, Role role, string node) =>
        IsEtcdMember || Uris.Any(uri => uri.Names(cluster, node) && uri.Role == NodeOptions.NameOf(role));

    public bool HasRole(string cluster, string role) => IsEtcdMember || Uris.Any(uri => uri.Cluster == cluster && uri.Role == role);

    public void Distrust() => distrusted.Cancel();
}
