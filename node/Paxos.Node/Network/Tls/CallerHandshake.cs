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

/// <summary>Validates the TLS handshake of an incoming connection. The rules of all ports are here, so that none is missed.</summary>
internal sealed class CallerHandshake(NodeCertificates certificates, NodeListener listener) : Handshake
{
    // A separate resolver, so that the names in callers' certificates cannot use up the lookups that this node's links need.
    private static readonly HostResolver Resolver = new(Dns.GetHostAddresses);

    private readonly TlsOptions tls = certificates.Options.Tls;
    private readonly PairOptions rules = certificates.Options.Tls.PairOf(listener.Kind)!;
    private X509Certificate2? presented;

    private bool IsPeer => listener.Kind == PortKind.Peer;

    /// <summary>False for etcd's metrics ports, which follow the rules of its client ports.</summary>
    private bool IsWebPort => listener.Services == PortServices.Web;

    private TrustedCas? Cas => IsPeer ? certificates.PeerCas : certificates.ClientCas;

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
        ClientCertificateRequired = (Cas ?? OperatorCas) is not null,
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
        if (!rules.ChecksCallerAddress || Identity is not { IsEtcdMember: true } || presented?.Hosts() is not [_, ..] hosts
            || presented.IsValidFor(from))
        {
            return null;
        }

        // The lookups run in parallel, so that one that hangs does not use up the timeout.
        var names = hosts.Where(host => Uri.CheckHostName(host) == UriHostNameType.Dns);
        var lookups = names.Select(async name =>
            (await Resolver.ResolveAsync(name, cancellationToken)).Any(found => AuditLog.From(found) == from));
        async Task<bool> ReverseAsync() => !hosts.All(host => IPAddress.IsValid(host)) && IPAddress.TryParse(from, out var caller)
            && (await new AddressNames().FindAsync(caller, cancellationToken)).Any(presented.IsValidFor);
        await foreach (var lookup in Task.WhenEach(lookups.Append(ReverseAsync())).WithCancellation(cancellationToken))
        {
            if (lookup.Exception?.InnerException is not (SocketException or ArgumentException) && await lookup)
            {
                return null;
            }
        }

        return WrongHost(presented, $"{from}, which it calls from, unless --peer-skip-client-san-verification is set");
    }

    protected override TlsRefusal? CheckCertificate(
        X509Certificate2? leaf, X509Certificate2Collection intermediates, SslPolicyErrors errors)
    {
        var takesEtcdMembers = IsPeer && certificates.Options.IsEtcd;
        if (leaf is null || (Cas ?? OperatorCas) is not { } cas)
        {
            Identity = new RemoteIdentity { IsEtcdMember = takesEtcdMembers };
            return rules.RequiresCertificate && !IsWebPort
                ? new TlsRefusal(RefusalReason.Missing,
                    $"The caller presented no certificate. It needs one issued by a CA in {rules.CaFile?.Setting}.")
                : null;
        }

        var uris = NodeUri.ReadAll(leaf);
        var isOperator = OperatorCas is not null && uris.Any(uri => uri.Cluster == tls.ClusterName && uri.Role == NodeUri.OperatorRole);
        var refusal = (isOperator ? OperatorCas! : cas).Verify(
            leaf, intermediates, CertificateChain.ClientUsage, certificates.TimeProvider.GetUtcNow(), out var chain);
        presented = leaf;
        Identity = new RemoteIdentity
        {
            Subject = leaf.Subject,
            CommonName = leaf.CommonName(),
            User = tls.ClientCertAuth && !IsPeer && uris.Count == 0 ? leaf.CommonName() : null,
            Uris = uris,
            IsEtcdMember = takesEtcdMembers && uris.Count == 0,
            Chain = chain,
        };

        // Which node it is, and of which cluster, is for the peer port's services to check: they can tell the caller why they refuse.
        if (refusal is not null || isOperator)
        {
            return refusal;
        }

        if (Cas is null)
        {
            return WrongName(leaf, NodeUri.Describe(uris), $"the operator of cluster {tls.ClusterName}");
        }

        if (IsPeer && !takesEtcdMembers && uris.Count == 0)
        {
            return WrongName(leaf, NodeUri.Describe(uris), "a node or an operator");
        }

        return CheckAllowed(leaf, rules);
    }
}
