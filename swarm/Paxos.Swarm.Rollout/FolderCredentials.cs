using Paxos.Administration.Failures;
using Paxos.Administration.Security;
using Paxos.Administration.Tls;
using Paxos.Deployment.Resource;
using Paxos.Node.Protos;

namespace Paxos.Swarm.Rollout;

/// <summary>Converts between the files of a stack's TLS folder and the CA and passwords that an archive holds.</summary>
internal sealed class FolderCredentials(TlsFolder folder, AuthSpec auth)
{
    private AuthorityFiles Authority => folder.ClientsAuthority;

    /// <exception cref="CommandFailure">A file is missing or damaged.</exception>
    public ClusterCredentials Read()
    {
        var credentials = new ClusterCredentials
        {
            Authority = ReadPair(Authority.SignerFile),
            NextAuthority = File.Exists(Authority.SuccessorFile) ? ReadPair(Authority.SuccessorFile) : null,
            WebPassword = folder.WebPassword,
        };
        credentials.PreviousAuthorities = string.Concat(Authority.Trusted.Select(trusted => trusted.Pem)
            .Where(pem => pem != credentials.Authority.Certificate && pem != credentials.NextAuthority?.Certificate));
        foreach (var (user, file) in StackUsers.ListPasswordFiles(auth, folder.Root))
        {
            credentials.Passwords[user] = SecretFile.Read($"The password of {user} in", file).Text.TrimEnd('\r', '\n');
        }

        return credentials;
    }

    /// <summary>Replaces the files. The next deployment issues the certificates again, because their CA is then not trusted.</summary>
    public void Write(ClusterCredentials credentials, DateTimeOffset now)
    {
        var (signer, next) = (credentials.Authority, credentials.NextAuthority);
        var isPreviousTrusted = credentials.PreviousUntil == 0 || now.ToUnixTimeSeconds() < credentials.PreviousUntil;
        string?[] trusted = [isPreviousTrusted ? credentials.PreviousAuthorities : null, signer.Certificate, next?.Certificate];
        List<(string Path, string Text)> files =
        [
            (Authority.SignerFile, JoinPem(signer.Certificate, signer.Key)),
            (Authority.TrustFile, JoinPem(trusted)),
            (folder.WebPasswordFile, $"{credentials.WebPassword}\n"),
            .. StackUsers.ListPasswordFiles(auth, folder.Root).Where(it => credentials.Passwords.ContainsKey(it.User))
                .Select(it => (it.File, $"{credentials.Passwords[it.User]}\n")),
        ];
        SecretFile.WriteAll(next is null ? files : [.. files, (Authority.SuccessorFile, JoinPem(next.Certificate, next.Key))]);
    }

    /// <summary>Lists the files with a CA or a password that the archive did not have.</summary>
    public IEnumerable<string> ListNew(ClusterCredentials? archived) =>
    [
        .. archived is null ? [Authority.TrustFile, folder.WebPasswordFile] : Array.Empty<string>(),
        .. StackUsers.ListPasswordFiles(auth, folder.Root).Where(it => archived?.Passwords.ContainsKey(it.User) != true)
            .Select(it => it.File),
    ];

    private static string JoinPem(params IEnumerable<string?> parts) =>
        string.Concat(parts.Where(part => !string.IsNullOrEmpty(part)).Select(part => $"{part!.TrimEnd()}\n"));

    // The file has both the certificate and the key.
    private AuthorityPair ReadPair(string path)
    {
        var authority = Authority.Open(path);
        var key = authority.Pair.Key.Replace(authority.Certificate, "", StringComparison.Ordinal);
        return new() { Certificate = authority.Certificate, Key = key };
    }
}
