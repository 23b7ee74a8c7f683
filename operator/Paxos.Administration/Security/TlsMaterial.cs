using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Administration.Failures;
using Paxos.Api;
using Paxos.Deployment.Certificates;

namespace Paxos.Administration.Security;

/// <summary>A client's trusted CAs, certificate and key, parsed and checked.</summary>
public sealed class TlsMaterial
{
    private readonly SecretFile? key;

    /// <exception cref="CommandFailure">Usage: a file does not hold what it should.</exception>
    public TlsMaterial(SecretFile? authorities, SecretFile? certificate, SecretFile? key)
    {
        RequireOpenSsl();
        AuthoritiesFile = authorities;
        CertificateFile = certificate;
        this.key = key;
        Authorities = authorities is null ? null : Load(authorities);
        if (certificate is not null && key is not null)
        {
            Certificate = ReadCertificates(certificate)[0];
            Context = SslStreamCertificateContext.Create(LoadPair(certificate, key), [.. Load(certificate).Skip(1)], offline: true);
        }
    }

    public SecretFile? AuthoritiesFile { get; }

    public SecretFile? CertificateFile { get; }

    /// <summary>The trusted CAs; null to use the system's trust store.</summary>
    public X509Certificate2Collection? Authorities { get; }

    public CertificateFacts? Certificate { get; }

    public SslStreamCertificateContext? Context { get; }

    /// <exception cref="CommandFailure">Rejected: the library is missing, so that any cryptography would abort the process.</exception>
    public static void RequireOpenSsl()
    {
        if (!OpenSsl.IsAvailable)
        {
            throw CommandFailure.Rejected(OpenSsl.Missing("TLS"));
        }
    }

    /// <exception cref="CommandFailure">Usage: the file has no certificate, or a damaged one.</exception>
    public static IReadOnlyList<CertificateFacts> ReadCertificates(SecretFile file)
    {
        try
        {
            return CertificateFacts.ReadAll(file.Text) is [_, ..] all ? all : throw CommandFailure.Usage(
                $"{file} must hold a certificate as PEM (-----BEGIN CERTIFICATE-----). It has {(HasKey(file) ? "a key only" : "none")}.");
        }
        catch (CryptographicException)
        {
            throw CommandFailure.Usage($"{file} has a damaged certificate. Copy the file again.");
        }
    }

    /// <summary>Reloads the files. Returns this instance while they are unusable, as in the middle of a renewal.</summary>
    public TlsMaterial Refresh()
    {
        try
        {
            var authorities = AuthoritiesFile?.ReadAgain();
            var certificate = CertificateFile?.ReadAgain();
            return authorities?.Text == AuthoritiesFile?.Text && certificate?.Text == CertificateFile?.Text
                ? this
                : new(authorities, certificate, key?.ReadAgain());
        }
        catch (CommandFailure)
        {
            return this;
        }
    }

    private static bool HasKey(SecretFile file) => file.Text.Contains("PRIVATE KEY-----", StringComparison.Ordinal);

    private static X509Certificate2Collection Load(SecretFile file) =>
        [.. ReadCertificates(file).Select(facts => X509Certificate2.CreateFromPem(facts.Pem))];

    private static X509Certificate2 LoadPair(SecretFile certificate, SecretFile key)
    {
        try
        {
            return new CertificatePair(certificate.Text, key.Text).Load();
        }
        catch (CryptographicException)
        {
            throw CommandFailure.Usage(HasKey(key) switch
            {
                false => $"{key} must hold a private key as PEM (-----BEGIN PRIVATE KEY-----). It has none.",
                true when key.Text.Contains("ENCRYPTED", StringComparison.Ordinal) =>
                    $"{key} is encrypted. Decrypt it: openssl pkey -in FILE",
                true => $"{key} is not the key of {certificate}. Give the ECDSA or RSA key that was issued with it.",
            });
        }
    }
}
