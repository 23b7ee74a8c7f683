using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Administration.Security;
using Paxos.Api.Certificates;
using Paxos.Node.Network.Tls;
using Paxos.Node.Replication.Source;
using Paxos.Node.Settings;
using static Paxos.Node.Tests.Network.Tls.TestCertificate;

namespace Paxos.Node.Tests.Network.Tls;

/// <summary>Where OpenSSL and Go may disagree. Each expected verdict is that of crypto/x509 in Go 1.26.</summary>
public sealed class GoVerdictTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData(null, AnyUsage, true)]
    [InlineData(AnyUsage, Server, true)]
    [InlineData(Server, null, true)]
    [InlineData(Client, AnyUsage, false)]
    [InlineData(AnyUsage, Client, false)]
    [InlineData(null, "1.2.3", false)]
    public void Each_certificate_of_a_chain_must_allow_the_usage(string? ofRoot, string? ofLeaf, bool isValid)
    {
        var root = Issue("CN=root", null, ofRoot is null ? [Ca] : [Ca, Usages(ofRoot)]);

        Assert.Equal(isValid, IsValid(Issue("CN=leaf", root, ofLeaf is null ? [] : [Usages(ofLeaf)]), root));
    }

    [Theory]
    [InlineData("DNS:corp.test", false, "IP:127.0.0.1", true)]
    [InlineData("DNS:corp.test", false, "DNS:CORP.test DNS:*.a.corp.test", true)]
    [InlineData("DNS:corp.test", false, "DNS:a.corp.test DNS:acorp.test", false)]
    [InlineData("DNS:.corp.test", false, "DNS:corp.test", false)]
    [InlineData("DNS:.corp.test", false, "DNS:a.corp.test", true)]
    [InlineData("DNS:local", true, "IP:127.0.0.1", true)]
    [InlineData("DNS:", true, "DNS:a", false)]
    [InlineData("DNS:a.corp.test", true, "DNS:*.corp.test", false)]
    [InlineData("DNS:a.corp.test", true, "DNS:a.corp.test.", false)]
    [InlineData("DNS:a.corp.test", true, "DNS:b.corp.test", true)]
    [InlineData("IP:127.0.0.0/255.0.0.0", false, "IP:127.1.2.3 DNS:a", true)]
    [InlineData("IP:127.0.0.0/255.0.0.0", false, "IP:127.1.2.3 IP:10.0.0.1", false)]
    [InlineData("IP:127.0.0.0/255.0.0.0", false, "IP:::1", false)]
    [InlineData("IP:10.0.0.0/255.0.0.0", true, "IP:10.0.0.1", false)]
    [InlineData("URI:corp.test", false, "URI:spiffe://a.corp.test:1/b", true)]
    [InlineData("URI:corp.test", false, "URI:spiffe://corp.test@other/b", false)]
    [InlineData("DNS:corp.test", false, "URI:urn:a", false)]
    [InlineData("email:corp.test", false, "email:a@b.corp.test", true)]
    [InlineData("email:a@corp.test", false, "email:a@CORP.test", true)]
    [InlineData("email:a@corp.test", false, "email:b@corp.test", false)]
    [InlineData("dirName:O=other", false, "DNS:a", false)]
    public void Name_constraints_bind_only_the_alternative_names(string subtrees, bool areExcluded, string names, bool isValid)
    {
        var root = Issue("CN=root", null, Ca, Constraints(subtrees, areExcluded));
        var team = Issue("CN=team", root, Ca);

        Assert.Equal(isValid, IsValid(Issue("CN=etcd-peer.local", root, Names(names)), root));
        Assert.Equal(isValid, IsValid(Issue("CN=etcd-peer.local", team, Names(names)), root, team));
    }

    [Fact]
    public void A_CA_that_is_issued_anew_with_its_key_vouches_for_its_earlier_certificates()
    {
        using var key = RSA.Create(2048);
        var former = Issue("CN=root", key, null, Ca, new X509SubjectKeyIdentifierExtension([1], critical: false));
        var leaf = Issue("CN=leaf", former, X509AuthorityKeyIdentifierExtension.CreateFromCertificate(former, true, true));

        Assert.True(IsValid(leaf, Issue("CN=root", key, null, Ca, new X509SubjectKeyIdentifierExtension([2], critical: false))));
        Assert.False(IsValid(leaf, Issue("CN=root", RSA.Create(2048), null, Ca)));
    }

    [Fact]
    public void Only_a_CA_may_sign_and_only_within_its_path_length()
    {
        var root = Issue("CN=root", null, new X509BasicConstraintsExtension(true, true, 1, critical: true));
        var team = Issue("CN=team", root, Ca);
        var group = Issue("CN=group", team, Ca);
        X509Extension[][] others =
        [
            [], [new X509BasicConstraintsExtension()], [Ca, new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, true)],
            [Ca, new X509Extension("1.2.3", [5, 0], critical: true)],
        ];

        Assert.True(IsValid(Issue("CN=leaf", team), root, team));
        Assert.False(IsValid(Issue("CN=leaf", group), root, team, group));
        Assert.All(others.Select(extensions => Issue("CN=other", root, extensions)), other =>
            Assert.False(IsValid(Issue("CN=leaf", other), root, other) || IsValid(Issue("CN=leaf", other), other)));
    }

    [Theory]
    [InlineData("ed25519", true)]
    [InlineData("ed25519-intermediate", true)]
    [InlineData("version-1", true)]
    [InlineData("sha1", false)]
    public void A_signature_of_OpenSSL_is_checked(string name, bool isValid)
    {
        X509Certificate2Collection chain = [];
        chain.ImportFromPemFile($"{Repository.Root}/tests/Paxos.Node.Tests/Network/Tls/Chains/{name}.pem");
        var changed = chain[0].RawData;
        changed[changed.AsSpan().IndexOf("leaf"u8)] = (byte)'L';

        Assert.Equal(isValid, IsValid(chain[0], chain[1]));
        Assert.False(IsValid(X509CertificateLoader.LoadCertificate(changed), chain[1]));
    }

    [Theory]
    [InlineData("DNS:*.etcd-headless", "etcd-0.etcd-headless", true)]
    [InlineData("DNS:*.ETCD_net.local", "etcd_0.etcd_net.local.", true)]
    [InlineData("DNS:*.etcd-headless", "a.etcd-0.etcd-headless", false)]
    [InlineData("DNS:*.etcd-headless", "etcd-headless", false)]
    [InlineData("DNS:etcd-*.corp.test", "etcd-0.corp.test", false)]
    [InlineData("DNS:*", "etcd", false)]
    [InlineData("DNS:etcd.", "etcd", false)]
    [InlineData("DNS:127.0.0.1", "127.0.0.1", false)]
    [InlineData("IP:127.0.0.1", "127.0.0.1", true)]
    [InlineData("IP:::1", "::1", true)]
    [InlineData("IP:127.0.0.1", "leaf.test", false)]
    public async Task Every_client_matches_a_host_alike(string names, string host, bool isValid)
    {
        var root = Issue("CN=root", null, Ca);
        var leaf = Issue("CN=leaf.test", root, Names(names), Usages(AnyUsage));

        Assert.Equal(
            (isValid, isValid, isValid),
            (leaf.IsValidFor(host),
                await AcceptsAsync(ReplicaTrusting(root), leaf, host),
                await AcceptsAsync(ClientTls.FromPem(root.ExportCertificatePem()).CreateOptions(), leaf, host)));
    }

    // This is the rule of Go up to 1.14, with which etcd 3.4 was built.
    [Theory]
    [InlineData("leaf.test", false, true)]
    [InlineData("other.test", false, false)]
    [InlineData("leaf.test", true, false)]
    public async Task A_source_may_have_only_a_common_name_unless_its_CA_has_constraints(string host, bool hasConstraints, bool isValid)
    {
        var root = Issue("CN=root", null, hasConstraints ? [Ca, Constraints("DNS:corp.test")] : [Ca]);

        Assert.Equal(isValid, await AcceptsAsync(ReplicaTrusting(root), Issue("CN=leaf.test", root), host));
    }

    [Fact]
    public async Task Without_a_CA_file_a_private_CA_is_not_trusted()
    {
        var leaf = Issue("CN=leaf", Issue("CN=root", null, Ca), Names("DNS:leaf"));

        Assert.False(await AcceptsAsync(SourceCredentials.ReadTls(new ReplicaOptions()), leaf, "leaf"));
        Assert.False(await AcceptsAsync(new ClientTls().CreateOptions(), leaf, "leaf"));
    }

    internal static async Task<bool> AcceptsAsync(
        SslClientAuthenticationOptions options, X509Certificate2 leaf, string host, X509Certificate2Collection? intermediates = null)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var connection = new TcpClient();
        await connection.ConnectAsync((IPEndPoint)listener.LocalEndpoint);
        using var accepted = await listener.AcceptTcpClientAsync();
        await using var client = new SslStream(connection.GetStream());
        await using var server = new SslStream(accepted.GetStream());
        options.TargetHost = host;
        var context = SslStreamCertificateContext.Create(leaf, intermediates, offline: true);
        var served = server.AuthenticateAsServerAsync(new SslServerAuthenticationOptions { ServerCertificateContext = context });
        try
        {
            await client.AuthenticateAsClientAsync(options).WaitAsync(TimeLimits.Response);
            await served;
            return true;
        }
        catch (AuthenticationException)
        {
            return false;
        }
    }

    private static bool IsValid(X509Certificate2 leaf, X509Certificate2 root, params X509Certificate2[] intermediates) =>
        CertificateChain.Find(leaf, [.. intermediates], [root], CertificateChain.ServerUsage, now: null).IsValid;

    private SslClientAuthenticationOptions ReplicaTrusting(X509Certificate2 root)
    {
        File.WriteAllText($"{folder}/ca.crt", root.ExportCertificatePem());
        return SourceCredentials.ReadTls(new ReplicaOptions { CaFile = $"{folder}/ca.crt" });
    }
}
