using System.Net;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Paxos.Deployment.Certificates;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network.Tls;
using Paxos.Node.Observability.Reporting;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Tests.Observability.Pages;
using static Paxos.Node.Tests.Network.Tls.TlsFiles;
using Pair = Paxos.Deployment.Certificates.CertificatePair;

namespace Paxos.Node.Tests.Network.Tls;

/// <summary>The files and the verdicts on certificates, by a clock that the test moves.</summary>
public sealed class NodeCertificatesTests : IDisposable
{
    private readonly TlsFiles files = new();
    private readonly FakeTimeProvider clock = new(Now);
    private readonly OpenConnections connections;

    public NodeCertificatesTests() => connections = new OpenConnections(new AuditLog(NullLoggerFactory.Instance, clock), clock);

    public void Dispose() => files.Dispose();

    [Theory]
    [InlineData("server.key", "is not the RSA or ECDSA key of 'CN=server'")]
    [InlineData("server.key", "must have a private key in PEM")]
    [InlineData("server.crt", "must have certificates in PEM")]
    [InlineData("server.crt", "lacks the extended key usage serverAuth")]
    [InlineData("clients.crt", "truncated or damaged")]
    [InlineData("clients.crt", "at most 1048576 bytes")]
    [InlineData("clients.crl", "must have a CRL")]
    [InlineData("peer.crt", "paxos://paxos/client/n1. It has paxos://paxos/acceptor/n2")]
    [InlineData("peer.crt", "not signed by a CA of peer-trusted-ca-file")]
    [InlineData("peer.crt", "lacks the extended key usage clientAuth")]
    [InlineData("password", "It is empty")]
    public void A_wrong_file_stops_a_start_and_changes_nothing_in_a_running_node(string name, string expected)
    {
        var running = Load();
        files.Write(name, expected.Split(' ')[^1] switch
        {
            "'CN=server'" => files.User("other").Key,
            "serverAuth" => files.User("other").Certificate,
            "damaged" => files.Clients.Certificate + files.Nodes.Certificate[..100],
            "bytes" => new string('a', 2 << 20),
            "paxos://paxos/acceptor/n2" => files.Nodes.Issue(CertificateProfile.Node("paxos", "n2", "acceptor"), Valid).Certificate,
            "peer-trusted-ca-file" => files.Clients.Issue(TlsFiles.Node, Valid).Certificate,
            "clientAuth" => files.Nodes.Issue(TlsFiles.Node with { Usages = CertificateUsages.Server }, Valid).Certificate,
            _ => "\n",
        });

        var message = Assert.Throws<TlsFileException>(() => Load()).Message;

        Assert.Contains($"{files.Folder}/{name}", message, StringComparison.Ordinal);
        Assert.Contains(expected, message, StringComparison.Ordinal);
        Assert.Equal(0, Refresh(running));
        Assert.Equal([$"{message} The previously loaded version stays in use."], Status(running).Warnings);
    }

    [Fact]
    public void A_new_pair_is_taken_once_its_CA_is_trusted_and_its_time_has_come()
    {
        var node = Load();
        var next = CreateAuthority("next");
        var pair = next.Issue(TlsFiles.Node, Days(1, 90));

        files.Write("peer", pair);
        Assert.Equal(0, Refresh(node));
        File.WriteAllText($"{files.Folder}/nodes.crt", next.Certificate.ReplaceLineEndings("\r\n"), Encoding.Unicode);
        Assert.Equal(1, Refresh(node));
        Assert.Contains("not valid before", Status(node).Tls!.Certificates[1].Refused, StringComparison.Ordinal);
        clock.Advance(TimeSpan.FromDays(2));
        Assert.Equal(1, Refresh(node));

        var status = Status(node).Tls!.Certificates[1];
        Assert.Equal((pair.Facts.Fingerprint, next.Facts.Fingerprint, null), (status.Fingerprint, status.Trusted.Single(), status.Refused));
    }

    [Fact]
    public void A_file_that_is_half_written_at_one_reading_is_not_taken()
    {
        var node = Load();

        files.Write("clients.crt", files.Nodes.Certificate);

        Assert.False(node.ClientCas!.Refresh());
        Assert.Equal([files.Clients.Facts.Fingerprint], node.ClientCas.Fingerprints);
    }

    [Theory]
    [InlineData(58, null)]
    [InlineData(60, "expires at")]
    [InlineData(90, "expired at")]
    public void A_node_starts_and_warns_from_the_last_third_of_a_life_on(int days, string? expected)
    {
        clock.Advance(TimeSpan.FromDays(days));

        var status = Status(Load());

        Assert.Equal(expected is null, status.Tls!.CertificatesValid);
        Assert.All(status.Warnings, warning => Assert.Contains(expected!, warning, StringComparison.Ordinal));
    }

    [Fact]
    public void Users_over_plaintext_get_a_warning()
    {
        Assert.Empty(Status(Load("--allow-plain=web"), users: true).Warnings);
        Assert.Empty(Status(Load("--allow-plain=peer")).Warnings);
        Assert.Contains("over plaintext", Status(Load("--allow-plain=peer"), users: true).Warnings.Single(), StringComparison.Ordinal);
    }

    [Fact]
    public void An_open_connection_ends_when_it_is_revoked_or_expires_and_a_link_only_with_its_CA()
    {
        var node = Load();
        var stolen = files.User("stolen");
        (PortKind Port, Pair Pair)[] callers =
            [(PortKind.Client, stolen), (PortKind.Client, files.User("alice")), (PortKind.Peer, files.Nodes.Issue(TlsFiles.Node, Valid))];
        var open = Array.ConvertAll(callers, caller =>
        {
            var identity = Call(node, caller.Port, caller.Pair.Certificate).Identity!;
            connections.Add(caller.Port, "test", identity);
            return identity;
        });
        IEnumerable<bool> EndedAfter(Action change)
        {
            change();
            Refresh(node);
            connections.Revalidate();
            return open.Select(identity => identity.Distrusted.IsCancellationRequested);
        }

        Assert.Equal([true, false, false], EndedAfter(() => files.Revoke(stolen)));
        Assert.Equal([true, true, false], EndedAfter(() => clock.Advance(TimeSpan.FromDays(90))));
        Assert.Equal([true, true, true], EndedAfter(() => files.Write("nodes.crt", files.Clients.Certificate)));
    }

    [Theory]
    [InlineData(true, "spiffe://example/root", "root")]
    [InlineData(false, "spiffe://example/root", null)]
    [InlineData(true, "paxos://other/client/root", null)]
    [InlineData(true, "paxos://malformed", null)]
    public void The_common_name_is_a_user_with_client_cert_auth_and_without_our_URI(bool isOn, string uri, string? user)
    {
        var pair = files.Clients.Issue(CertificateProfile.User("root") with { Uris = [uri] }, Valid);

        Assert.Equal(user, Call(Load(isOn ? ["--client-cert-auth"] : []), PortKind.Client, pair.Certificate).Identity!.User);
    }

    [Theory]
    [InlineData("*.apps.example", true)]
    [InlineData("b.apps.example", false)]
    public void An_allowed_host_must_be_an_alternative_name(string host, bool isTaken)
    {
        var node = Load("--client-cert-auth", "--client-cert-allowed-hostname=a.apps.example");
        var pair = files.Clients.Issue(CertificateProfile.User("a.apps.example") with { Hosts = [host] }, Valid);

        Assert.Equal(isTaken ? null : RefusalReason.Name, Call(node, PortKind.Client, pair.Certificate).Fault?.Reason);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_root_or_an_intermediate_alone_vouches_only_for_what_it_signed(bool isRoot)
    {
        var ca = isRoot ? files.Clients : files.Clients.CreateIntermediate("team", Valid);
        files.Write("clients.crt", ca.Certificate);
        var node = Load();
        var pair = ca.Issue(CertificateProfile.User("alice"), Valid);
        using var leaf = pair.Load();
        var changed = leaf.RawData;
        changed[changed.AsSpan().IndexOf("alice"u8)] = (byte)'A';
        var server = ca.Issue(Server, Valid).Certificate;

        Assert.Null(Call(node, PortKind.Client, pair.Certificate).Fault);
        Assert.Equal(RefusalReason.Untrusted, Call(node, PortKind.Client, PemEncoding.WriteString("CERTIFICATE", changed)).Fault?.Reason);
        Assert.Equal(RefusalReason.Usage, Call(node, PortKind.Client, server).Fault?.Reason);

        // By another key under the CA's name and key id; and by a user's certificate, which is no CA.
        using var issuer = ca.Pair.Load();
        Assert.Equal(RefusalReason.Untrusted, Call(node, PortKind.Client, Sign(issuer, leaf) + ca.Certificate).Fault?.Reason);
        Assert.Equal(RefusalReason.Untrusted, Call(node, PortKind.Client, Sign(leaf, leaf) + pair.Certificate).Fault?.Reason);
        Assert.Null(Call(node, PortKind.Client, Sign(issuer, issuer)).Fault);

        // A caller may send the root as well.
        Assert.Null(Call(node, PortKind.Client, pair.Certificate + files.Clients.Certificate).Fault);
    }

    [Theory]
    [InlineData("127.0.0.1", "--peer-cert-allowed-cn=other,member", true, true)]
    [InlineData("127.0.0.1", "--peer-cert-allowed-cn=other", false, false)]
    [InlineData("127.0.0.1", "--peer-cert-allowed-hostname=other", false, false)]
    [InlineData("localhost", "--peer-client-cert-auth", true, false)]
    [InlineData("127.0.0.2", "--peer-client-cert-auth", false, false)]
    [InlineData("127.0.0.2", "--peer-skip-client-san-verification", true, false)]
    public async Task A_member_without_our_URIs_is_validated_by_etcds_rules(string host, string flag, bool mayCall, bool mayBeDialled)
    {
        var pair = files.Nodes.Issue(new CertificateProfile("member", CertificateUsages.Both) { Hosts = [host] }, Valid);
        files.Write("peer", pair);
        Dictionary<string, string> none = [];
        var node = Load(EtcdOptionsReader.Read(new([.. files.Flags, "--listen-peer-urls=https://127.0.0.1:1", flag], none), none)!);

        var call = Call(node, PortKind.Peer, pair.Certificate);
        var dial = node.Dial("n2", "127.0.0.1")!;
        Show(dial.Options.RemoteCertificateValidationCallback!, pair.Certificate);

        Assert.Equal(mayCall, (call.Fault ?? await call.CheckAddressAsync(IPAddress.Loopback.MapToIPv6(), CancellationToken.None)) is null);
        Assert.Equal(mayBeDialled, dial.Identity is { IsEtcdMember: true });
    }

    // Not by CertificateAuthority, which refuses to make such certificates.
    private static string Sign(X509Certificate2 claimedIssuer, X509Certificate2 signer)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var signingKey = signer.GetECDsaPrivateKey()!;
        var request = new CertificateRequest("CN=root", key, HashAlgorithmName.SHA256);
        foreach (var id in claimedIssuer.Extensions.OfType<X509SubjectKeyIdentifierExtension>())
        {
            request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(id));
        }

        using var signed = request.Create(
            claimedIssuer.SubjectName, X509SignatureGenerator.CreateForECDsa(signingKey), Valid.NotBefore, Valid.NotAfter, [1]);
        return $"{signed.ExportCertificatePem()}\n";
    }

    private static CallerHandshake Call(NodeCertificates node, PortKind port, string pem)
    {
        var handshake = new CallerHandshake(node, node.Options.Listeners.First(listener => listener.Kind == port));
        Show(handshake.CreateOptions().RemoteCertificateValidationCallback!, pem);
        return handshake;
    }

    private static void Show(RemoteCertificateValidationCallback validate, string pem)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy.ExtraStore.ImportFromPem(pem);
        validate(chain, X509Certificate2.CreateFromPem(pem), chain, SslPolicyErrors.RemoteCertificateChainErrors);
    }

    /// <returns>How many changes two readings take.</returns>
    private static int Refresh(NodeCertificates node) => node.Files.Concat(node.Files).Count(watched => watched.Refresh());

    private NodeStatus Status(NodeCertificates node, bool users = false)
    {
        var access = new KnownAccess();
        access.Observe(new(Revision: 2, KeyRevision: users ? 2 : 0, TokenKey: new byte[users ? 32 : 0]));
        return new SecurityReporter(node.Options, node, connections, access).AddTo(StatusSamples.Blank);
    }

    private NodeCertificates Load(params string[] more) =>
        Load(NodeOptionsReader.Read([.. files.Arguments(1), .. more], new Dictionary<string, string>(), out _)!);

    private NodeCertificates Load(NodeOptions options)
    {
        var node = new NodeCertificates(options, clock);
        node.Load();
        return node;
    }
}
