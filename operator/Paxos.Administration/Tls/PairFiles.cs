using System.Security.Cryptography;
using Paxos.Administration.Failures;
using Paxos.Administration.Security;
using Paxos.Deployment.Certificates;

namespace Paxos.Administration.Tls;

/// <summary>The files of one certificate and its private key, in the folder that <c>paxosctl tls</c> maintains.</summary>
/// <param name="Stem">Their path without the extension.</param>
public sealed record PairFiles(string Stem, AuthorityFiles Authority)
{
    public string CertificateFile => $"{Stem}.crt";

    public string KeyFile => $"{Stem}.key";

    public bool Exists => File.Exists(CertificateFile);

    /// <summary>The parsed certificate: its names, issuer and validity period.</summary>
    /// <exception cref="CommandFailure">The certificate is missing or damaged.</exception>
    public CertificateFacts Facts => TlsMaterial.ReadCertificates(ReadCertificate())[0];

    /// <summary>Whether it is valid as long as its CA, so that only a new CA can give it more time.</summary>
    public bool EndsWithAuthority => Facts is var facts
        && Authority.Trusted.Any(issuer => issuer.Subject == facts.Issuer && issuer.Validity.NotAfter <= facts.Validity.NotAfter);

    public static string? CheckValidity(CertificateFacts facts, DateTimeOffset now)
    {
        if (now > facts.Validity.NotAfter)
        {
            return "expired";
        }

        return now < facts.Validity.NotBefore ? "not valid yet" : null;
    }

    public SecretFile ReadCertificate() => SecretFile.Read("the certificate", CertificateFile);

    public SecretFile ReadKey() => SecretFile.Read("the key", KeyFile);

    public CertificatePair Read() => new(ReadCertificate().Text, ReadKey().Text);

    /// <summary>Why the pair cannot be used, in a few words; null if it can.</summary>
    public string? FindProblem(DateTimeOffset now)
    {
        try
        {
            var pair = Read();
            using var loaded = pair.Load();
            var facts = new CertificateFacts(loaded);
            var trusted = string.Concat(Authority.Trusted.Select(authority => authority.Pem));
            return CheckValidity(facts, now) ?? (facts.IsIssuedBy(trusted, pair.Certificate) ? null : "from an untrusted CA");
        }
        catch (Exception exception) when (exception is CryptographicException or CommandFailure)
        {
            return "without its key";
        }
    }
}
