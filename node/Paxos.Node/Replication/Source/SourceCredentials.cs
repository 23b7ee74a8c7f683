using System.Net.Security;
using System.Security.Cryptography;
using Paxos.Api.Certificates;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;

namespace Paxos.Node.Replication.Source;

/// <summary>
/// Reads the files with which a node identifies itself at the source. They are read anew each time, so they can be rotated.
/// </summary>
internal static class SourceCredentials
{
    /// <exception cref="TlsFileException">A file cannot be used.</exception>
    public static SslClientAuthenticationOptions ReadTls(ReplicaOptions options)
    {
        var tls = new SslClientAuthenticationOptions();
        try
        {
            var trusted = options.CaFile is { } caFile ? Read(ReplicaSettings.CaFile, caFile).ToCertificates() : null;
            CertificateChain.TrustOnly(tls, trusted, TimeProvider.System);
            if (options is { CertFile: { } certFile, KeyFile: { } keyFile })
            {
                var content = Read(ReplicaSettings.CertFile, certFile);
                var chain = content.ToCertificates();
                var leaf = CertificatePair.WithPrivateKey(chain[0], content.File, Read(ReplicaSettings.KeyFile, keyFile));
                tls.ClientCertificateContext = SslStreamCertificateContext.Create(leaf, [.. chain.Skip(1)], offline: true);
            }
        }
        catch (CryptographicException failure)
        {
            throw new TlsFileException($"replica-ca-file or replica-cert-file has a damaged certificate: {failure.Message}");
        }

        return tls;
    }

    /// <returns>Null if the node does not log in.</returns>
    /// <exception cref="TlsFileException">The file cannot be used.</exception>
    public static string? ReadPassword(ReplicaOptions options) =>
        options.PasswordFile is { } path ? Read(ReplicaSettings.PasswordFile, path).ToText("a password").TrimEnd('\n') : null;

    private static FileContent Read(Setting setting, string path) => FileContent.Read(new SettingFile(setting.Name, path));
}
