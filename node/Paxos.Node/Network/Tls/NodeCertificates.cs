using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Api.Certificates;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Tls;

/// <summary>
/// The node's certificates, trusted CAs and web UI password, as loaded from their files. Each may be absent. <c>Server</c> is the
/// certificate of the client and web ports, and <c>Peer</c> that of the peer port. <c>Options.IsEtcd</c> means that the node was started
/// with etcd's flags, so etcd's looser rules for certificates apply.
/// </summary>
internal sealed class NodeCertificates
{
    private static readonly TlsCipherSuite[] Tls13Suites =
        [TlsCipherSuite.TLS_AES_128_GCM_SHA256, TlsCipherSuite.TLS_AES_256_GCM_SHA384, TlsCipherSuite.TLS_CHACHA20_POLY1305_SHA256];

    private readonly List<(PortKind Port, WatchedFiles Files)> watched = [];

    /// <summary>Registers the files; <see cref="Load"/> reads them.</summary>
    public NodeCertificates(NodeOptions options, TimeProvider timeProvider)
    {
        Options = options;
        TimeProvider = timeProvider;
        if (options.Tls.Server is { } server)
        {
            ClientCas = WatchCas(PortKind.Client, server);
            Server = WatchPair("server", PortKind.Client, server, CertificateChain.ServerUsage);
        }

        if (options.Tls.Peer is { } peer)
        {
            PeerCas = WatchCas(PortKind.Peer, peer);

            // Without a CA file no member asks its callers for a certificate.
            Oid[] calling = PeerCas is null ? [] : [CertificateChain.ClientUsage];
            Peer = WatchPair("peer", PortKind.Peer, peer, [CertificateChain.ServerUsage, .. peer.Dialling is null ? calling : []]);
            Dialling = peer.Dialling is null ? Peer : WatchPair("peer-client", PortKind.Peer, peer.Dialling, calling);
        }

        Password = options.Tls.WebPasswordFile is { } path ? Watch(PortKind.Web, new WebPassword(path)) : null;
    }

    public NodeOptions Options { get; }

    public TimeProvider TimeProvider { get; }

    public CertificatePair? Server { get; }

    public CertificatePair? Peer { get; }

    /// <summary>The certificate and key for outgoing peer connections.</summary>
    public CertificatePair? Dialling { get; }

    public TrustedCas? ClientCas { get; }

    public TrustedCas? PeerCas { get; }

    public WebPassword? Password { get; }

    /// <summary>Null: the runtime's defaults.</summary>
    public CipherSuitesPolicy? CipherSuites { get; private set; }

    /// <summary>All files, each CA file before the pair that is checked against it.</summary>
    public IEnumerable<WatchedFiles> Files => watched.Select(entry => entry.Files);

    /// <summary>Reads all files for the first time.</summary>
    /// <exception cref="TlsFileException">A file cannot be used.</exception>
    public void Load()
    {
        if (Options.Tls.HasCertificates && OperatingSystem.IsLinux())
        {
            CipherSuites = Options.Tls.CipherSuites is [_, ..] suites ? new CipherSuitesPolicy(suites.Union(Tls13Suites)) : null;
            SelfSignedPair.Ensure(Options.Tls.Server, TimeProvider.GetUtcNow());
            SelfSignedPair.Ensure(Options.Tls.Peer, TimeProvider.GetUtcNow());
        }

        watched.ForEach(entry => entry.Files.Load());
    }

    /// <summary>Why a changed file of the client ports or of the peer port is not in use; null if all are.</summary>
    public string? FindRefused(PortKind port) => watched.Where(entry => entry.Port == port)
        .Select(entry => entry.Files.Refused).FirstOrDefault(refused => refused is not null);

    /// <summary>Prepares the TLS handshake for an outgoing peer connection; null without a peer certificate.</summary>
    /// <param name="node">Whom the other end's certificate must name.</param>
    /// <param name="host">The host that is dialled. It is verified only for etcd-style certificates, which have no paxos:// URI.</param>
    public PeerHandshake? Dial(string node, string host) => Dialling is null ? null : new PeerHandshake(this, node, host.Trim('[', ']'));

    /// <summary>Verifies a node's certificate. With etcd's flags and no CA file, the system's CAs are trusted.</summary>
    public TlsRefusal? VerifyPeer(
        X509Certificate2 leaf, X509Certificate2Collection intermediates, Oid usage, DateTimeOffset? now, out VerifiedChain? verified)
    {
        verified = null;
        if (PeerCas is not null)
        {
            return PeerCas.Verify(leaf, intermediates, usage, now, out verified);
        }

        var chain = CertificateChain.Find(leaf, intermediates, CertificateChain.SystemCas, usage, now);
        return chain.IsValid ? null : new TlsRefusal(
            RefusalReason.Untrusted,
            $"The system does not trust the certificate '{leaf.Subject}' ({chain.Faults}). Set peer-trusted-ca-file.");
    }

    private CertificatePair WatchPair(string name, PortKind port, PairOptions pair, params Oid[] usages) =>
        Watch(port, new CertificatePair(name, pair, new PairRules(this, port, usages), TimeProvider));

    private TrustedCas? WatchCas(PortKind port, PairOptions pair) => pair.CaFile is { } file
        ? Watch(port, new TrustedCas(file, pair.CrlFile is { } crl ? Watch(port, new RevocationList(crl)) : null))
        : null;

    private T Watch<T>(PortKind port, T files)
        where T : WatchedFiles
    {
        watched.Add((port, files));
        return files;
    }
}
