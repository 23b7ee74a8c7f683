using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Api.Certificates;

namespace Paxos.Backup.Storage;

/// <summary>
/// Selects the CAs trusted for S3. AWS_CA_BUNDLE (CaBundle) replaces the system's CAs, as in AWS's tools. A private CA (CaFile) is trusted
/// in addition to either.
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
            var checkPrivateCa = options.RemoteCertificateValidationCallback!;
            options.CertificateChainPolicy = CertificateChain.CreateSystemPolicy();
            options.RemoteCertificateValidationCallback = settings.CaFile is null
                ? null
                : (sender, certificate, chain, errors) =>
                    errors == SslPolicyErrors.None || checkPrivateCa(sender, certificate, chain, errors);
        }

        return options;
    }

    private static X509Certificate2Collection Read(string? path)
    {
        if (path is null)
        {
            return [];
        }

        var errorMessage = $"{path} must contain complete PEM certificates, each starting with -----BEGIN CERTIFICATE-----. "
            + "Give the CA's certificate.";
        try
        {
            var certificates = new X509Certificate2Collection();
            certificates.ImportFromPem(SecretText.Read(path));
            return certificates.Count > 0 ? certificates : throw new BackupException(errorMessage);
        }
        catch (CryptographicException failure)
        {
            throw new BackupException(errorMessage, failure);
        }
    }
}
