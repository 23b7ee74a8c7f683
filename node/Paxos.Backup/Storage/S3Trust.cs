using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Api.Certificates;

namespace Paxos.Backup.Storage;

/// <summary>
/// Builds the TLS trust for S3. AWS's bundle replaces the system's CAs, as in its own tools; a private CA adds to either.
/// </summary>
internal static class S3Trust
{
    /// <exception cref="BackupException">A file cannot be read, or has no certificate.</exception>
    public static SslClientAuthenticationOptions Create(AwsSettings settings)
    {
        var options = new SslClientAuthenticationOptions();
        CertificateChain.TrustOnly(options, [.. Read(settings.CaBundle), .. Read(settings.CaFile)], TimeProvider.System);
        if (settings.CaBundle is null)
        {
            var checkPrivate = options.RemoteCertificateValidationCallback!;
            options.CertificateChainPolicy = CertificateChain.CreateSystemPolicy();
            options.RemoteCertificateValidationCallback = settings.CaFile is null
                ? null
                : (sender, shown, chain, errors) => errors == SslPolicyErrors.None || checkPrivate(sender, shown, chain, errors);
        }

        return options;
    }

    private static X509Certificate2Collection Read(string? path)
    {
        if (path is null)
        {
            return [];
        }

        var refusal = $"{path} must contain complete PEM certificates, each starting with -----BEGIN CERTIFICATE-----. "
            + "Give the CA's certificate.";
        try
        {
            var certificates = new X509Certificate2Collection();
            certificates.ImportFromPem(SecretText.Read(path));
            return certificates.Count > 0 ? certificates : throw new BackupException(refusal);
        }
        catch (CryptographicException failure)
        {
            throw new BackupException(refusal, failure);
        }
    }
}
