using System.Security.Cryptography;
using System.Text;
using Paxos.Administration.Security;
using Paxos.Administration.Tls;

namespace Paxos.Swarm.Rollout;

/// <summary>A hash of the keys, CAs and passwords in a TLS folder.</summary>
internal static class FolderDigest
{
    public static string Of(TlsFolder folder)
    {
        var passwords = Path.Combine(folder.Root, StackUsers.Folder);
        var files = folder.Pairs.Select(pair => pair.KeyFile).Concat(folder.Authorities.Select(authority => authority.TrustFile))
            .Concat([folder.WebPasswordFile, Path.Combine(folder.Root, StackUsers.RootFile)])
            .Concat(Directory.Exists(passwords) ? Directory.EnumerateFiles(passwords) : []);
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var file in files.Where(File.Exists).Order(StringComparer.Ordinal))
        {
            hash.AppendData(Encoding.UTF8.GetBytes($"{Path.GetFileName(file)}\0{SecretFile.Read("The file", file).Text}\0"));
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
