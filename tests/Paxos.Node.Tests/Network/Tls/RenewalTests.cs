using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;
using static Paxos.Node.Tests.Network.Tls.TestCertificate;

namespace Paxos.Node.Tests.Network.Tls;

/// <summary>A renewed certificate must be able to do what the one in use does.</summary>
public sealed class RenewalTests : IDisposable
{
    private const string OwnUris =
        "URI:paxos://paxos/proposer/n1 URI:paxos://paxos/acceptor/n1 URI:paxos://paxos/learner/n1 URI:paxos://paxos/client/n1";

    private readonly TlsFiles files = new();
    private readonly X509Certificate2 ca = Issue("CN=ca", null, Ca);
    private bool isEtcd = true;

    public RenewalTests() => files.Write("nodes.crt", ca.ExportCertificatePem());

    private X509Extension Hosts => Names(isEtcd ? "IP:127.0.0.1" : OwnUris);

    public void Dispose() => files.Dispose();

    [Theory]
    [InlineData("peer", "clientAuth")]
    [InlineData("peer", "serverAuth")]
    [InlineData("peer", "not signed")]
    [InlineData("peer", "must name")]
    [InlineData("peer", "handshake")]
    [InlineData("server", "serverAuth")]
    [InlineData("server", "handshake")]
    public void A_useless_renewal_is_refused_under_either_flags(string pair, string fault)
    {
        foreach (var kind in new[] { false, true })
        {
            isEtcd = kind;
            Write("peer", Issue("CN=member", ca, Hosts));
            Write("server", Issue("CN=member", ca, Hosts));
            var node = Load("--tls-max-version=TLS1.2", "--cipher-suites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");
            var watched = pair == "peer" ? node.Peer! : node.Server!;
            var inUse = watched.Current;
            Assert.Null(watched.FindWarning());

            Assert.False(Renew(watched, (pair, fault) switch
            {
                (_, "clientAuth") => Issue("CN=member", ca, Hosts, Usages(Server)),
                (_, "serverAuth") => Issue("CN=member", ca, Hosts, Usages(Client)),
                (_, "not signed") => Issue("CN=member", Issue("CN=ca", null, Ca), Hosts),
                (_, "must name") => Issue("CN=member", ca, Names("IP:127.0.0.2")),
                ("peer", _) => Issue("CN=member", ECDsa.Create(ECCurve.CreateFromFriendlyName("secp224r1")), ca, Hosts),
                _ => Issue("CN=member", RSA.Create(2048), ca, Hosts),
            }));

            Assert.Same(inUse, watched.Current);
            Assert.Contains(fault, watched.Refused, StringComparison.Ordinal);
            Assert.Contains(fault, watched.FindWarning(), StringComparison.Ordinal);
            Assert.True(Renew(watched, Issue("CN=member", ca, Hosts, Usages(AnyUsage))));
            Assert.Null(watched.FindWarning());
        }
    }

    [Fact]
    public void A_members_renewal_must_keep_an_allowed_name()
    {
        Write("peer", Issue("CN=member", ca, Hosts));
        var peer = Load("--peer-cert-allowed-cn=member").Peer!;

        Assert.False(Renew(peer, Issue("CN=other", ca, Hosts)));
        Assert.Contains("'other'", peer.Refused, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_of_two_peer_certificates_needs_only_its_own_usage()
    {
        Write("peer", Issue("CN=member", ca, Hosts, Usages(Server)));
        Write("dial", Issue("CN=member", ca, Usages(Client)));

        var node = Load($"--peer-client-cert-file={files.Folder}/dial.crt", $"--peer-client-key-file={files.Folder}/dial.key");

        Assert.All(node.Files, watched => Assert.Null(watched.FindWarning()));
        Assert.False(Renew(node.Dialling!, Issue("CN=member", ca, Usages(Server))));
    }

    [Fact]
    public void A_fault_that_etcd_starts_with_gets_a_warning_and_does_not_block_a_renewal()
    {
        Write("peer", Issue("CN=member", ca, Hosts, Usages(Server)));
        var peer = Load().Peer!;
        Assert.Contains("clientAuth", peer.FindWarning(), StringComparison.Ordinal);

        Assert.True(Renew(peer, Issue("CN=member", ca, Hosts, Usages(Server))));
        Assert.False(Renew(peer, Issue("CN=member", ca, Hosts, Usages(Client))));
        Assert.False(Renew(peer, Issue("CN=member", ca, Names("DNS:other"), Usages(Server))));
        Assert.True(Renew(peer, Issue("CN=member", ca, Hosts)));
        Assert.Null(peer.FindWarning());
        Assert.False(Renew(peer, Issue("CN=member", ca, Hosts, Usages(Server))));
    }

    [Fact]
    public void The_warning_of_an_unknown_CA_ends_when_it_is_added()
    {
        var next = Issue("CN=next", null, Ca);
        Write("peer", Issue("CN=member", next, Hosts));
        var node = Load();
        Assert.Contains("'CN=next'", node.Peer!.FindWarning(), StringComparison.Ordinal);

        files.Write("nodes.crt", next.ExportCertificatePem());

        Assert.True(node.PeerCas!.Refresh() | node.PeerCas.Refresh());
        Assert.Null(node.Peer.FindWarning());
    }

    private bool Renew(CertificatePair pair, X509Certificate2 certificate)
    {
        Write(Path.GetFileNameWithoutExtension(pair.File.Path), certificate);
        return pair.Refresh() | pair.Refresh();
    }

    private void Write(string name, X509Certificate2 certificate)
    {
        using var key = certificate.GetECDsaPrivateKey() ?? (AsymmetricAlgorithm)certificate.GetRSAPrivateKey()!;
        files.Write($"{name}.crt", certificate.ExportCertificatePem());
        files.Write($"{name}.key", key.ExportPkcs8PrivateKeyPem());
    }

    private NodeCertificates Load(params string[] more)
    {
        Dictionary<string, string> none = [];
        string[] urls = ["--listen-peer-urls=https://127.0.0.1:1", "--listen-client-urls=https://127.0.0.1:2"];
        var options = isEtcd
            ? EtcdOptionsReader.Read(new([.. files.Flags, .. urls, .. more], none), none)
            : NodeOptionsReader.Read([.. files.Arguments(1), .. more], none, out _);
        var node = new NodeCertificates(options!, TimeProvider.System);
        node.Load();
        return node;
    }
}
