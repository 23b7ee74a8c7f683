using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DnsClient;
using Paxos.Administration.Security;
using Paxos.Api.Certificates;
using Paxos.Deployment.Certificates;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;

namespace Paxos.Node.Tests.Network.Tls;

/// <summary>Certificates as OpenSSL's recipes make them: serials from 1000, no key ids, and CA files without the root.</summary>
public sealed class CertificateChainTests : IDisposable
{
    private static readonly X509Certificate2 Root = Issue("root", issuer: null);
    private static readonly X509Certificate2 Team = Issue("team", Root);
    private static readonly X509Certificate2 Namesake = Issue("team", Root);
    private static readonly X509Certificate2 Leaf = Issue("leaf", Team);

    private readonly string folder = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData("root", true)]
    [InlineData("team", true)]
    [InlineData("namesake team", true)]
    [InlineData("team namesake", true)]
    [InlineData("namesake", false)]
    public async Task Every_program_validates_a_chain_as_Go_does(string names, bool isTrusted)
    {
        X509Certificate2Collection trusted = [.. names.Split(' ').Select(name => name switch
        {
            "root" => Root,
            "team" => Team,
            _ => Namesake,
        })];
        X509Certificate2Collection sent = names == "root" ? [Namesake, Team] : [];
        var pem = trusted.ExportCertificatePems();
        var kubernetes = new SslClientAuthenticationOptions();
        CertificateChain.TrustOnly(kubernetes, trusted, TimeProvider.System);

        bool[] verdicts =
        [
            LoadCas(pem).Verify(Leaf, sent, CertificateChain.ServerUsage, DateTimeOffset.UtcNow, out _) is null,
            new CertificateFacts(Leaf).IsIssuedBy(pem, sent.ExportCertificatePems()),
            await GoVerdictTests.AcceptsAsync(kubernetes, Leaf, "leaf", [Team]),
            await GoVerdictTests.AcceptsAsync(ClientTls.FromPem(pem).CreateOptions(), Leaf, "leaf", [Team]),
        ];

        Assert.All(verdicts, verdict => Assert.Equal(isTrusted, verdict));
    }

    [Theory]
    [InlineData("team", 0x1000, false, true)]
    [InlineData("root", 0x1000, false, false)]
    [InlineData("root", 0x1001, true, true)]
    public void A_revocation_names_issuer_and_serial(string issuer, int serial, bool isLeafTaken, bool isSiblingTaken)
    {
        var list = new CertificateRevocationListBuilder();
        list.AddEntry(new[] { (byte)(serial >> 8), (byte)serial });
        var signer = issuer == "root" ? Root : Team;
        File.WriteAllBytes($"{folder}/crl", list.Build(
            signer.SubjectName,
            X509SignatureGenerator.CreateForECDsa(signer.GetECDsaPrivateKey()!),
            1,
            DateTimeOffset.UtcNow.AddDays(1),
            HashAlgorithmName.SHA256,
            X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier([1])));
        var revoked = new RevocationList(new SettingFile("crl", $"{folder}/crl"));
        revoked.Load();
        var cas = LoadCas(Root.ExportCertificatePem(), revoked);
        using var sibling = Issue("sibling", Team, serial: 1);

        Assert.Equal((isLeafTaken, isSiblingTaken), (IsTaken(Leaf), IsTaken(sibling)));

        bool IsTaken(X509Certificate2 one) => cas.Verify(one, [Team], CertificateChain.ClientUsage, DateTimeOffset.UtcNow, out _) is null;
    }

    [Fact]
    public void Many_intermediates_that_sign_each_other_cost_a_bounded_search()
    {
        X509Certificate2Collection circle = [.. Enumerable.Range(0, 30).Select(_ => Issue("team", Namesake))];

        Assert.False(CertificateChain.Find(Leaf, circle, [Root], usage: null, now: null).IsValid);
    }

    [Fact]
    public async Task An_address_has_all_its_names()
    {
        await File.WriteAllTextAsync($"{folder}/hosts", "10.0.0.1\ta b # c\n10.0.0.3 other\n10.0.0.1 d\n");
        using var server = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        var names = new AddressNames($"{folder}/hosts", [new NameServer((IPEndPoint)server.Client.LocalEndPoint!)]);
        Assert.Equal(["a", "b", "d"], await names.FindAsync(IPAddress.Parse("10.0.0.1"), CancellationToken.None));

        var found = names.FindAsync(IPAddress.Parse("10.0.0.2"), CancellationToken.None);
        var query = await server.ReceiveAsync();
        var question = query.Buffer[12..(Array.IndexOf(query.Buffer, (byte)0, 12) + 5)];
        byte[] Pointer(char name) => [0xC0, 12, 0, 12, 0, 1, 0, 0, 0, 9, 0, 3, 1, (byte)name, 0];
        byte[] answer = [.. query.Buffer[..2], 0x81, 0x80, 0, 1, 0, 2, 0, 0, 0, 0, .. question, .. Pointer('x'), .. Pointer('y')];
        await server.SendAsync(answer, query.RemoteEndPoint);

        Assert.Equal(["x", "y"], await found);
    }

    private static X509Certificate2 Issue(string name, X509Certificate2? issuer, byte serial = 0)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var hosts = new SubjectAlternativeNameBuilder();
        hosts.AddDnsName(name);
        request.CertificateExtensions.Add(hosts.Build());
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(name is "root" or "team", false, 0, critical: true));
        using var signingKey = issuer?.GetECDsaPrivateKey();
        using var signed = request.Create(
            issuer?.SubjectName ?? request.SubjectName,
            X509SignatureGenerator.CreateForECDsa(signingKey ?? key),
            TlsFiles.Valid.NotBefore,
            TlsFiles.Valid.NotAfter,
            [0x10, issuer is null ? (byte)9 : serial]);
        return signed.CopyWithPrivateKey(key);
    }

    private TrustedCas LoadCas(string pem, RevocationList? revoked = null)
    {
        File.WriteAllText($"{folder}/ca.crt", pem);
        var cas = new TrustedCas(new SettingFile("ca", $"{folder}/ca.crt"), revoked);
        cas.Load();
        return cas;
    }
}
