using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Api.Certificates;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Tls;

/// <summary>Why the other end of a connection would refuse one of this node's certificates.</summary>
/// <param name="usages">What the certificate is used for.</param>
internal sealed class PairRules(NodeCertificates node, PortKind port, params Oid[] usages)
{
    private const string HandshakeRule = "handshake";

    private NodeOptions Options => node.Options;

    /// <summary>The faults apart from dates.</summary>
    public IEnumerable<PairFault> Check(X509Certificate2 leaf, X509Certificate2Collection intermediates)
    {
        var isVerifiedByPeers = port == PortKind.Peer && Options.Tls.Peer!.SelfSigned is null;
        foreach (var fault in isVerifiedByPeers ? CheckNames(leaf) : [])
        {
            yield return fault;
        }

        foreach (var usage in usages)
        {
            // All nodes trust the same CAs. What clients trust is unknown.
            var refusal = isVerifiedByPeers ? node.VerifyPeer(leaf, intermediates, usage, now: null, out _) : null;
            if (refusal is { Reason: not RefusalReason.Usage })
            {
                yield return Fault($"{refusal.Reason}", refusal.Text);
            }

            if (refusal?.Reason == RefusalReason.Usage || !CertificatePair.ChainOf(leaf, intermediates).All(one => one.Allows(usage)))
            {
                yield return Fault(usage.Value!, TlsRefusal.ForUsage($"The certificate '{leaf.Subject}'", usage).Text);
            }
        }
    }

    public PairFault? TryHandshake(SslStreamCertificateContext context)
    {
        var failure = port == PortKind.Peer
            ? TrialHandshake.Run(context, SslProtocols.Tls13, suites: null)
            : TrialHandshake.Run(context, Options.Tls.Versions, node.CipherSuites);
        return failure is null
            ? null
            : Fault(HandshakeRule, $"No handshake succeeds with it ({failure}). Use a key that fits the TLS version and suites.");
    }

    /// <summary>Whether a fault of a loaded certificate still holds: the files of its CAs may have changed.</summary>
    public bool Persists(PairFault fault, SslStreamCertificateContext context) => fault.Rule == HandshakeRule
        || Check(context.TargetCertificate, [.. context.IntermediateCertificates]).Any(present => present.Rule == fault.Rule);

    private IEnumerable<PairFault> CheckNames(X509Certificate2 leaf)
    {
        var uris = NodeUri.ReadAll(leaf);
        var missing = Options.Roles.Select(role => new NodeUri(Options.Tls.ClusterName, NodeOptions.NameOf(role), Options.Name))
            .Where(needed => !uris.Any(uri => uri.Role == needed.Role && uri.Names(needed.Cluster, needed.Name))).ToList();
        var host = Options.PeerAddress[..Options.PeerAddress.LastIndexOf(':')];
        if (missing.Count > 0 && !(Options.IsEtcd && uris.Count == 0))
        {
            yield return new(
                "URI",
                $"The certificate must name this node with {NodeUri.Describe(missing)}. It has {NodeUri.Describe(uris)}. "
                + "Give this node's certificate ('paxosctl tls create'), or correct the setting name, role or cluster-name.",
                StopsStart: true);
        }
        else if (uris.Count == 0 && usages.Contains(CertificateChain.ServerUsage) && !leaf.IsValidFor(host))
        {
            yield return Fault("host", Handshake.WrongHost(leaf, host).Text);
        }

        if (Handshake.CheckAllowed(leaf, Options.Tls.Peer!) is { } refusal)
        {
            yield return Fault("allowed names", refusal.Text);
        }
    }

    // etcd starts with any certificate, and one with a fault may do for a single member, or for clients that verify nothing.
    private PairFault Fault(string rule, string text) => new(rule, text, StopsStart: !Options.IsEtcd);
}

/// <param name="Rule">The same for all certificates that have this fault.</param>
internal sealed record PairFault(string Rule, string Text, bool StopsStart);
