using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Deployment.Certificates;

namespace Paxos.Node.Tests.Network.Tls;

/// <summary>A folder with both CAs, the pairs and the password of a node <c>n1</c> that has all roles.</summary>
internal sealed class TlsFiles : IDisposable
{
    public const string Password = "pässword";

    public TlsFiles()
    {
        Write("clients.crt", Clients.Certificate);
        Write("nodes.crt", Nodes.Certificate);
        Write("server", Clients.Issue(Server, Valid));
        Write("peer", Nodes.Issue(Node, Valid));
        Write("password", $"\uFEFF{Password}\r\n");
        Revoke();
    }

    public static DateTimeOffset Now { get; } = DateTimeOffset.UtcNow;

    public static Validity Valid => Days(-1, 89);

    public static CertificateProfile Server => CertificateProfile.Server("server", "localhost", "127.0.0.1");

    public static CertificateProfile Node => CertificateProfile.Node("paxos", "n1", "proposer", "acceptor", "learner", "client");

    public string Folder { get; } = Directory.CreateTempSubdirectory().FullName;

    public CertificateAuthority Clients { get; } = CreateAuthority("clients");

    public CertificateAuthority Nodes { get; } = CreateAuthority("nodes");

    /// <summary>The options that name the certificates; etcd's are the same.</summary>
    public string[] Flags =>
    [
        $"--cert-file={Folder}/server.crt", $"--key-file={Folder}/server.key", $"--trusted-ca-file={Folder}/clients.crt",
        $"--peer-cert-file={Folder}/peer.crt", $"--peer-key-file={Folder}/peer.key", $"--peer-trusted-ca-file={Folder}/nodes.crt",
        $"--client-crl-file={Folder}/clients.crl",
    ];

    public static Validity Days(int from, int until) => new(Now.AddDays(from), Now.AddDays(until));

    public static CertificateAuthority CreateAuthority(string name) => CertificateAuthority.Create(name, Days(-100, 1_000));

    /// <summary>The node's command line.</summary>
    public string[] Arguments(int peerPort) =>
    [
        "--name=n1", "--role=proposer,acceptor,learner,client", $"--acceptors=n1=127.0.0.1:{peerPort}", $"--peer-port={peerPort}",
        $"--data={Folder}/data", "--journal-segment-mebibytes=4", $"--web-password-file={Folder}/password", .. Flags,
    ];

    public CertificatePair User(string name) => Clients.Issue(CertificateProfile.User(name), Valid);

    public void Write(string name, string text) => File.WriteAllText($"{Folder}/{name}", text);

    public void Write(string name, CertificatePair pair)
    {
        Write($"{name}.crt", pair.Certificate);
        Write($"{name}.key", pair.Key);
    }

    public void Revoke(params CertificatePair[] pairs)
    {
        var list = new CertificateRevocationListBuilder();
        Array.ForEach(pairs, pair => list.AddEntry(Convert.FromHexString(pair.Facts.Serial)));
        using var issuer = Clients.Pair.Load();
        Write("clients.crl", PemEncoding.WriteString("X509 CRL", list.Build(issuer, 1, Valid.NotAfter, HashAlgorithmName.SHA256)));
    }

    public void Dispose() => Directory.Delete(Folder, recursive: true);
}
