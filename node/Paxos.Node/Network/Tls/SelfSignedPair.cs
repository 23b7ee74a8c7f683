using System.Net;
using System.Runtime.Versioning;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Paxos.Api.Files;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Tls;

/// <summary>
/// Creates the certificate and key for etcd's <c>--auto-tls</c>. It is kept in files as etcd's is, because clients may pin the
/// certificate.
/// </summary>
[SupportedOSPlatform("linux")]
internal static class SelfSignedPair
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Makes the files if <paramref name="pair"/> asks for that and they are missing.</summary>
    /// <exception cref="TlsFileException">They cannot be written.</exception>
    public static void Ensure(PairOptions? pair, DateTimeOffset now)
    {
        if (pair?.SelfSigned is not { } selfSigned || (File.Exists(pair.Certificate.Path) && File.Exists(pair.Key.Path)))
        {
            return;
        }

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("O=paxos-node", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        foreach (var host in selfSigned.Hosts.Append("localhost").Distinct())
        {
            if (IPAddress.TryParse(host, out var address))
            {
                names.AddIpAddress(address);
            }
            else if (Uri.CheckHostName(host) == UriHostNameType.Dns)
            {
                names.AddDnsName(host);
            }
        }

        request.CertificateExtensions.Add(names.Build());
        using var certificate = request.CreateSelfSigned(now.AddHours(-1), now.AddYears(selfSigned.Years));
        Write(pair.Key, key.ExportPkcs8PrivateKeyPem());
        Write(pair.Certificate, certificate.ExportCertificatePem());
    }

    private static void Write(SettingFile file, string pem)
    {
        try
        {
            CreateFolder(new FileInfo(file.Path).Directory!);
            var fileOptions = new FileStreamOptions
            {
                Mode = FileMode.Create,
                Access = FileAccess.Write,
                UnixCreateMode = OwnerOnly,
            };
            using (var written = new FileStream($"{file.Path}.new", fileOptions))
            {
                written.Write(Encoding.ASCII.GetBytes($"{pem}\n"));
                written.Sync();
            }

            File.Move($"{file.Path}.new", file.Path, overwrite: true);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new TlsFileException($"{file} cannot be written: {failure.Message} Give a data folder that the node's user may write.");
        }
    }

    // Creates each level separately: .NET applies the mode only to the last folder, and a new data folder must be private too.
    private static void CreateFolder(DirectoryInfo folder)
    {
        if (!folder.Exists)
        {
            CreateFolder(folder.Parent!);
            Directory.CreateDirectory(folder.FullName, OwnerOnly | UnixFileMode.UserExecute);
        }
    }
}
