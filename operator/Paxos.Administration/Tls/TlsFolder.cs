using System.Security.Cryptography;
using Paxos.Administration.Failures;
using Paxos.Administration.Security;
using Paxos.Deployment.Certificates;

namespace Paxos.Administration.Tls;

/// <summary>The nodes, hosts and users to issue certificates for.</summary>
/// <param name="Hosts">The names and addresses by which applications and browsers reach the nodes.</param>
/// <param name="Users">Users beside root.</param>
public sealed record TlsRequest(
    string Cluster, IReadOnlyList<(string Name, string[] Roles)> Nodes, IReadOnlyList<string> Hosts, IReadOnlyList<string> Users)
{
    public TimeSpan Lifetime { get; init; } = TlsFolder.DefaultLifetime;
}

/// <summary>A folder with a cluster's two CAs, the certificates that they issued, and the password of the web UI.</summary>
/// <remarks>
/// <c>paxosctl tls</c> and <c>paxosctl local up --tls</c> maintain it. The nodes' CA signs the certificates for peer ports: one for each
/// node, and the operator certificate for administrative calls. The clients' CA signs those of users, and the one that client and web ports
/// present. Every change can be repeated after an interruption.
/// </remarks>
public sealed class TlsFolder
{
    public const string RootUser = "root";

    /// <summary>The default of the nodes' setting cluster-name.</summary>
    public const string DefaultCluster = "paxos";

    /// <summary>That of a CA, and so of its certificates. It is long because nothing renews the files of a folder.</summary>
    public static readonly TimeSpan DefaultLifetime = TimeSpan.FromDays(10 * 365);

    private static readonly string[] Loopback = ["localhost", "127.0.0.1", "::1"];

    private readonly TimeProvider time;

    public TlsFolder(string root, TimeProvider time)
    {
        TlsMaterial.RequireOpenSsl();
        Root = root;
        this.time = time;
        NodesAuthority = new(root, "nodes");
        ClientsAuthority = new(root, "clients");
    }

    public string Root { get; }

    public AuthorityFiles NodesAuthority { get; }

    /// <summary>The CA of user certificates, which also signs the server certificate.</summary>
    public AuthorityFiles ClientsAuthority { get; }

    public IReadOnlyList<AuthorityFiles> Authorities => [NodesAuthority, ClientsAuthority];

    public bool Exists => File.Exists(LockFile) || File.Exists(NodesAuthority.TrustFile);

    /// <summary>The server certificate and key that all client and web ports share.</summary>
    public PairFiles Server => new(Path.Combine(Root, "server"), ClientsAuthority);

    public PairFiles Operator => new(Path.Combine(Root, "operator"), NodesAuthority);

    public string WebPasswordFile => Path.Combine(Root, "web-password");

    /// <summary>Exists from the creation of a stack's folder until a deployment has read the archive's CA and passwords.</summary>
    public string ProvisionalFile => Path.Combine(Root, "provisional");

    public string WebPassword => SecretFile.Read("The password", WebPasswordFile).Text.TrimEnd('\n');

    public IReadOnlyList<string> NodeNames => NamesIn("nodes");

    /// <summary>All certificate and key pairs that exist in the folder.</summary>
    public IReadOnlyList<PairFiles> Pairs =>
        [.. NodeNames.Select(Node).Concat([Operator, Server]).Concat(NamesIn("users").Select(User)).Where(pair => pair.Exists)];

    /// <summary>The cluster that the certificates name; null before the first is issued.</summary>
    public string? Cluster => Pairs.Where(pair => pair.Authority == NodesAuthority).SelectMany(pair => pair.Facts.Profile.Uris)
        .Select(uri => uri.Split('/').ElementAtOrDefault(2)).FirstOrDefault();

    public ConnectionFiles FilesOfRoot => new(ClientsAuthority.TrustFile, User(RootUser).CertificateFile, User(RootUser).KeyFile);

    private string LockFile => Path.Combine(Root, ".lock");

    public PairFiles Node(string name) => new(Path.Combine(Root, "nodes", name), NodesAuthority);

    public PairFiles User(string name) => new(Path.Combine(Root, "users", name), ClientsAuthority);

    /// <summary>When a certificate or a CA is due: after two thirds of its lifetime, when nodes start to warn.</summary>
    public static DateTimeOffset RenewalTime(CertificateFacts facts) => facts.Validity.At(2 / 3.0);

    /// <summary>Whether a certificate is due, and a renewal would give it more time.</summary>
    public bool NeedsRenewal(PairFiles pair) => IsDue(pair.Facts) && !pair.EndsWithAuthority;

    /// <summary>A warning for each CA that is due, with the command that begins or continues its replacement.</summary>
    public IEnumerable<string> DescribeDueAuthorities() => Authorities.Where(authority => IsDue(authority.Trusted[^1])).Select(authority =>
        $"warning: the {authority.Name} CA expires at {authority.Trusted[^1].Validity.NotAfter:u}, and its certificates with it. "
        + $"Replace it: {authority.CommandFor(authority.NextRotationStep)}");

    /// <summary>The options of paxos-node that use this folder, in groups that belong together.</summary>
    public string[][] NodeOptions(string name) =>
    [
        ["--cluster-name", Cluster ?? DefaultCluster, "--peer-trusted-ca-file", NodesAuthority.TrustFile],
        ["--peer-cert-file", Node(name).CertificateFile, "--peer-key-file", Node(name).KeyFile],
        ["--cert-file", Server.CertificateFile, "--key-file", Server.KeyFile],
        ["--trusted-ca-file", ClientsAuthority.TrustFile, "--client-cert-auth", "--web-password-file", WebPasswordFile],
    ];

    /// <summary>TLS for client and web ports with a user's certificate.</summary>
    public ClientTls ConnectAs(string user, string? serverName = null) => CreateClientTls(User(user), serverName);

    /// <summary>TLS for peer ports with the operator's certificate.</summary>
    /// <param name="serverUri">The node that must respond.</param>
    public ClientTls ConnectAsOperator(string? serverUri = null) => CreateClientTls(Operator, serverName: null, serverUri);

    /// <summary>
    /// Issues the certificates that are missing, unusable or lack a requested name. Keeps all others, even unlisted ones.
    /// </summary>
    /// <returns>The pairs that were written.</returns>
    /// <exception cref="CommandFailure">The folder has other files or another cluster's, or a CA cannot sign.</exception>
    public IReadOnlyList<PairFiles> Ensure(TlsRequest request)
    {
        using var directoryLock = Lock();
        CheckCluster(request);
        foreach (var authority in Authorities.Where(authority => !File.Exists(authority.TrustFile)))
        {
            if (File.Exists(authority.SignerFile) || Pairs.Any(pair => pair.Authority == authority))
            {
                // Rebuild the trust file from the existing CA, because running nodes would not trust a new one.
                var signerFiles = new[] { authority.SuccessorFile }.Where(File.Exists).Prepend(authority.SignerFile);
                SecretFile.WriteAll((authority.TrustFile, string.Concat(signerFiles.Select(path => authority.Open(path).Certificate))));
            }
            else
            {
                authority.Create(authority.SignerFile, request.Cluster, time.GetUtcNow());
            }
        }

        if (!File.Exists(WebPasswordFile))
        {
            SecretFile.WriteAll((WebPasswordFile, RandomNumberGenerator.GetHexString(32, lowercase: true) + "\n"));
        }

        var toIssue = ListMissing(request);
        SecretFile.WriteAll([.. toIssue.SelectMany(one => Issue(one.Pair, one.Profile, one.Pair.Authority.SignerFile, request.Lifetime))]);
        return [.. toIssue.Select(one => one.Pair)];
    }

    /// <summary>Creates the folder with nothing but <see cref="ProvisionalFile"/>.</summary>
    /// <exception cref="CommandFailure">The folder has other files.</exception>
    public void CreateProvisional()
    {
        using var directoryLock = Lock();
        SecretFile.WriteAll((ProvisionalFile, "The next deployment may replace the clients' CA and the passwords with the archive's.\n"));
    }

    /// <summary>The pairs that <see cref="Ensure"/> would write.</summary>
    /// <exception cref="CommandFailure">The folder is another cluster's.</exception>
    public IReadOnlyList<PairFiles> FindMissing(TlsRequest request)
    {
        CheckCluster(request);
        return [.. ListMissing(request).Select(one => one.Pair)];
    }

    /// <summary>Issues certificates again, with the same names and new keys.</summary>
    public void Renew(IEnumerable<PairFiles> pairs, TimeSpan lifetime)
    {
        using var directoryLock = Lock();
        SecretFile.WriteAll([.. pairs.SelectMany(pair => Issue(pair, pair.Facts.Profile, pair.Authority.SignerFile, lifetime))]);
    }

    /// <summary>Runs one step of a CA rotation: trust the new CA, reissue the certificates, or drop the old CA.</summary>
    /// <exception cref="CommandFailure">The step is out of order.</exception>
    public void Replace(AuthorityFiles authority, ReplacementStep step, TimeSpan lifetime)
    {
        using var directoryLock = Lock();
        if (step != authority.NextRotationStep)
        {
            throw CommandFailure.Rejected("A CA is replaced by the steps trust, issue and drop, in this order. Nothing was changed. "
                + $"The next one is: {authority.CommandFor(authority.NextRotationStep)}");
        }

        if (step == ReplacementStep.Trust)
        {
            authority.Create(authority.SuccessorFile, Cluster ?? DefaultCluster, time.GetUtcNow());
        }
        else if (step == ReplacementStep.Issue)
        {
            var pairs = Pairs.Where(pair => pair.Authority == authority);
            SecretFile.WriteAll([.. pairs.SelectMany(pair => Issue(pair, pair.Facts.Profile, authority.SuccessorFile, lifetime))]);
            File.Move(authority.SuccessorFile, authority.SignerFile, overwrite: true);
        }
        else
        {
            SecretFile.WriteAll((authority.TrustFile, authority.Open(authority.SignerFile).Certificate));
        }
    }

    private static bool HasNames(PairFiles pair, CertificateProfile desired) => pair.Facts.Profile is var actual
        && actual.CommonName == desired.CommonName
        && actual.Hosts.Concat(actual.Uris).ToHashSet().SetEquals(desired.Hosts.Concat(desired.Uris));

    private static ClientTls CreateClientTls(PairFiles pair, string? serverName, string? serverUri = null) =>
        new(SecretFile.Read("the CA", pair.Authority.TrustFile), pair.ReadCertificate(), pair.ReadKey())
        {
            ServerName = serverName,
            ServerUri = serverUri,
        };

    private bool IsDue(CertificateFacts facts) => time.GetUtcNow() >= RenewalTime(facts);

    private void CheckCluster(TlsRequest request)
    {
        if (Cluster is { } other && other != request.Cluster)
        {
            throw CommandFailure.Rejected($"'{Root}' has the certificates of cluster {other}, not {request.Cluster}. Name another folder.");
        }
    }

    private List<(PairFiles Pair, CertificateProfile Profile)> ListMissing(TlsRequest request)
    {
        var hosts = (Server.Exists ? Server.Facts.Profile.Hosts : Loopback).Union(request.Hosts, StringComparer.OrdinalIgnoreCase);
        (PairFiles Pair, CertificateProfile Profile)[] desired =
        [
            .. request.Nodes.Select(node => (Node(node.Name), CertificateProfile.Node(request.Cluster, node.Name, node.Roles))),
            (Operator, CertificateProfile.Operator(request.Cluster)),
            (Server, CertificateProfile.Server(request.Cluster, hosts)),
            .. request.Users.Union([RootUser]).Select(user => (User(user), CertificateProfile.User(user))),
        ];
        return [.. desired.Where(one => one.Pair.FindProblem(time.GetUtcNow()) is not null || !HasNames(one.Pair, one.Profile))];
    }

    private (string, string)[] Issue(PairFiles pair, CertificateProfile profile, string signerFile, TimeSpan lifetime)
    {
        var signer = pair.Authority.Open(signerFile);
        var now = time.GetUtcNow();
        var caTimeLeft = signer.Facts.Validity.NotAfter - now;
        if (caTimeLeft <= TimeSpan.Zero)
        {
            throw CommandFailure.Rejected($"The CA in '{signerFile}' expired at {signer.Facts.Validity.NotAfter:u}. "
                + $"Replace it: {pair.Authority.CommandFor(pair.Authority.NextRotationStep)}");
        }

        var issued = signer.Issue(profile, Validity.From(now, lifetime < caTimeLeft ? lifetime : caTimeLeft));
        return [(pair.KeyFile, issued.Key), (pair.CertificateFile, issued.Certificate)];
    }

    private string[] NamesIn(string folder) => Path.Combine(Root, folder) is var path && Directory.Exists(path)
        ? [.. Directory.EnumerateFiles(path, "*.crt").Select(file => Path.GetFileNameWithoutExtension(file)).Order(StringComparer.Ordinal)]
        : [];

    private FileStream Lock()
    {
        if (!Exists && Directory.Exists(Root)
            && Directory.EnumerateFileSystemEntries(Root).FirstOrDefault(entry => Path.GetFileName(entry) != "lost+found")
                is { } foreignEntry)
        {
            throw CommandFailure.Rejected($"'{foreignEntry}' was not written by paxosctl, so '{Root}' is left alone. Name a new folder.");
        }

        var isNew = !Exists;
        SecretFile.CreateFolder(Root);
        var lockStream = new FileStream(LockFile, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
        if (isNew)
        {
            // Keep the private keys out of Git, because the folder is often inside a repository.
            File.WriteAllText(Path.Combine(Root, ".gitignore"), "*\n");
        }

        return lockStream;
    }
}
