using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Paxos.Api.Certificates;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Network.Tls;

/// <summary>
/// Configures and validates the TLS handshake of an outgoing connection to another node. The peer's certificate must name that node in a
/// URI SAN, <c>paxos://CLUSTER/ROLE/NAME</c>. If this node was started with etcd's flags, a certificate without such a URI must be valid
/// for the dialled host instead.
/// </summary>
internal sealed class PeerHandshake : Handshake
{
    private readonly NodeCertificates certificates;
    private readonly PairOptions rules;
    private readonly string peerName;
    private readonly string host;

    public PeerHandshake(NodeCertificates certificates, string peerName, string host)
    {
        this.certificates = certificates;
        this.peerName = peerName;
        this.host = host;
        rules = certificates.Options.Tls.Peer!;
        Options = new SslClientAuthenticationOptions
        {
            TargetHost = host,
            EnabledSslProtocols = SslProtocols.Tls13,
            ApplicationProtocols = [SslApplicationProtocol.Http2],
            ClientCertificateContext = certificates.Dialling!.Current.Context,
            CertificateChainPolicy = CertificateChain.CreatePolicy(),
            RemoteCertificateValidationCallback = Validate,
            AllowTlsResume = false,
        };
    }

    public SslClientAuthenticationOptions Options { get; }

    /// <summary>Why the other end's certificate was refused, fit for the log; null if it was not.</summary>
    public string? Refusal => Fault is null ? null : AuditLog.Escape(Fault.Text);

    protected override TlsRefusal? CheckCertificate(X509Certificate2? leaf, X509Certificate2Collection intermediates)
    {
        // With --peer-auto-tls the peer is not verified. IsEtcdMember means that its certificate is not tied to a node name.
        if (rules.SelfSigned is not null)
        {
            Identity = new RemoteIdentity { IsEtcdMember = true };
            return null;
        }

        if (leaf is null)
        {
            return new TlsRefusal(RefusalReason.Missing, "The peer presented no certificate.");
        }

        var now = certificates.TimeProvider.GetUtcNow();
        var refusal = certificates.VerifyPeer(leaf, intermediates, CertificateChain.ServerUsage, now, out var chain);
        var uris = NodeUri.ReadAll(leaf);
        var cluster = certificates.Options.Tls.ClusterName;
        Identity = new RemoteIdentity
        {
            Subject = leaf.Subject,
            CommonName = leaf.CommonName(),
            Uris = uris,
            IsEtcdMember = certificates.Options.IsEtcd && uris.Count == 0,
            Chain = chain,
        };
        if (refusal is not null)
        {
            return refusal;
        }

        if (Identity.IsEtcdMember && !leaf.IsValidFor(host))
        {
            return WrongHost(leaf, host);
        }

        if (!Identity.Names(cluster, peerName))
        {
            return WrongName(leaf, NodeUri.Describe(uris), $"{peerName} of cluster {cluster}");
        }

        return CheckAllowed(leaf, rules);
    }
}
