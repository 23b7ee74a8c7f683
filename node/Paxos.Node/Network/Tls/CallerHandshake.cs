using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Paxos.Api.Certificates;
using Paxos.Api.Network;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Network.Tls;

/// <summary>
/// Validates the TLS handshake of an incoming connection. The rules of all ports are here, so that none is missed. A certificate must chain
/// to a CA of the port and match the allowed names. On the peer port it must also name a node or the Kubernetes operator in a URI SAN,
/// <c>paxos://CLUSTER/ROLE/NAME</c>. A node that was started with etcd's flags also accepts peers without that URI (<c>IsEtcdMember</c>).
/// </summary>
internal sealed class CallerHandshake(NodeCertificates certificates, NodeListener listener) : Handshake
{
    // A separate resolver, so that the names in callers' certificates cannot use up the lookups that this node's links need.
    private static readonly HostResolver Resolver = new(Dns.GetHostAddresses);

    private readonly TlsOptions tls = certificates.Options.Tls;
    private readonly PairOptions rules = certificates.Options.Tls.PairOf(listener.Kind)!;
    private X509Certificate2? callerCertificate;

    private bool IsPeer => listener.Kind == PortKind.Peer;

    /// <summary>False for etcd's metrics ports, which follow the rules of its client ports.</summary>
    private bool IsWebPort => listener.Services == PortServices.Web;

    private TrustedCas? PortCas => IsPeer ? certificates.PeerCas : certificates.ClientCas;

    // A web port that requires authentication also accepts the Kubernetes operator's certificate, which a peer CA issues.
    private TrustedCas? OperatorCas => IsWebPort && tls.GuardsPage ? certificates.PeerCas : null;

    public SslServerAuthenticationOptions CreateOptions() => new()
    {
        ServerCertificateContext = (IsPeer ? certificates.Peer : certificates.Server)!.Current.Context,
        EnabledSslProtocols = IsPeer ? SslProtocols.Tls13 : tls.Versions,
        CipherSuitesPolicy = IsPeer ? null : certificates.CipherSuites,
        ApplicationProtocols = listener.Kind switch
        {
            PortKind.Peer => [SslApplicationProtocol.Http2],
            _ when listener.Serves(PortServices.Grpc) => [SslApplicationProtocol.Http2, SslApplicationProtocol.Http11],
            _ => [SslApplicationProtocol.Http11],
        },

        // This only requests a certificate; CheckCertificate decides whether one is required.
        ClientCertificateRequired = (PortCas ?? OperatorCas) is not null,
        CertificateChainPolicy = CertificateChain.CreatePolicy(),
        RemoteCertificateValidationCallback = Validate,

        // A resumed session would keep what was trusted when it began.
        AllowTlsResume = false,
        AllowRenegotiation = false,
    };

    /// <summary>As in etcd: if a peer's certificate lists hosts, one of them must match the connection's source address.</summary>
    public async Task<TlsRefusal?> CheckAddressAsync(IPAddress? address, CancellationToken cancellationToken)
    {
        var from = AuditLog.From(address);
        if (!rules.ChecksCallerAddress || Identity is not { IsEtcdMember: true } || callerCertificate?.Hosts() is not [_, ..] hosts
            || callerCertificate.IsValidFor(from))
        {
            return null;
        }

        // The lookups run in parallel, so that one that hangs does not use up the timeout.
        var names = hosts.Where(host => Uri.CheckHostName(host) == UriHostNameType.Dns);
        var lookups = names.Select(async name =>
            (await Resolver.ResolveAsync(name, cancellationToken)).Any(found => AuditLog.From(found) == from));
        async Task<bool> MatchesReverseDnsAsync() => !hosts.All(host => IPAddress.IsValid(host)) && IPAddress.TryParse(from, out var caller)
            && (await new AddressNames().FindAsync(caller, cancellationToken)).Any(callerCertificate.IsValidFor);
        await foreach (var lookup in Task.WhenEach(lookups.Append(MatchesReverseDnsAsync())).WithCancellation(cancellationToken))
        {
            if (lookup.Exception?.InnerException is not (SocketException or ArgumentException) && await lookup)
            {
                return null;
            }
        }

        return WrongHost(callerCertificate, $"{from}, which it calls from, unless --peer-skip-client-san-verification is set");
    }

    protected override TlsRefusal? CheckCertificate(X509Certificate2? leaf, X509Certificate2Collection intermediates)
    {
        // With etcd's flags, a peer certificate needs no paxos:// URI (which names cluster, role and node).
        var acceptsEtcdPeers = IsPeer && certificates.Options.IsEtcd;
        if (leaf is null || (PortCas ?? OperatorCas) is not { } cas)
        {
            Identity = new RemoteIdentity { IsEtcdMember = acceptsEtcdPeers };
            return rules.RequiresCertificate && !IsWebPort
                ? new TlsRefusal(RefusalReason.Missing,
                    $"The caller presented no certificate. It needs one issued by a CA in {rules.CaFile?.Setting}.")
                : null;
        }

        var uris = NodeUri.ReadAll(leaf);
        var now = certificates.TimeProvider.GetUtcNow();
        var namesOperator = uris.Any(uri => uri.Cluster == tls.ClusterName && uri.Role == NodeUri.OperatorRole);
        var usesOperatorCas = namesOperator && OperatorCas is not null;
        var refusal = (usesOperatorCas ? OperatorCas! : cas).Verify(leaf, intermediates, CertificateChain.ClientUsage, now, out var chain);
        callerCertificate = leaf;
        Identity = new RemoteIdentity
        {
            Subject = leaf.Subject,
            CommonName = leaf.CommonName(),
            User = tls.ClientCertAuth && !IsPeer && uris.Count == 0 ? leaf.CommonName() : null,
            Uris = uris,
            IsEtcdMember = acceptsEtcdPeers && uris.Count == 0,
            IsOperator = namesOperator && certificates.PeerCas is { } peerCas
                && peerCas.Verify(leaf, intermediates, CertificateChain.ClientUsage, now, out _) is null,
            Chain = chain,
        };

        // The peer port's services check the node and cluster names later, because they can send the caller a reason.
        if (refusal is not null || usesOperatorCas)
        {
            return refusal;
        }

        if (PortCas is null)
        {
            return WrongName(leaf, NodeUri.Describe(uris), $"the operator of cluster {tls.ClusterName}");
        }

        if (IsPeer && !acceptsEtcdPeers && uris.Count == 0)
        {
            return WrongName(leaf, NodeUri.Describe(uris), "a node or an operator");
        }

        return CheckAllowed(leaf, rules);
    }
}
