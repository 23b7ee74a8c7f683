using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using static System.Security.Cryptography.X509Certificates.X509ChainStatusFlags;

namespace Paxos.Api.Certificates;

/// <summary>
/// What Go's crypto/x509 asks of a chain. The runtime's verdict cannot be used: it knows no anyExtendedKeyUsage, takes a common name for a
/// host, and does not find a CA that was issued anew with its key.
/// </summary>
public static class ChainRules
{
    private const string AnyUsage = "2.5.29.37.0";
    private const int RsaBitsMin = 1024;

    // Key usage, alternative names, basic and name constraints, CRL distribution points, extended key usage, and those of policies.
    private static readonly string[] KnownExtensions =
        ["2.5.29.15", "2.5.29.17", "2.5.29.19", "2.5.29.30", "2.5.29.31", "2.5.29.37", "2.5.29.32", "2.5.29.33", "2.5.29.36", "2.5.29.54"];

    /// <summary>Whether the certificate has no extended key usages, or one that covers <paramref name="usage"/>.</summary>
    public static bool Allows(this X509Certificate2 certificate, Oid usage) =>
        certificate.Extensions.OfType<X509EnhancedKeyUsageExtension>()
            .All(listed => listed.EnhancedKeyUsages.Cast<Oid>().Any(oid => oid.Value == usage.Value || oid.Value == AnyUsage));

    /// <param name="path">The leaf first, and a trusted certificate last.</param>
    internal static X509ChainStatusFlags Check(X509Certificate2[] path, Oid? usage, DateTimeOffset? now)
    {
        try
        {
            var faults = path.Select(certificate => CheckAlone(certificate, usage, now))
                .Concat(Enumerable.Range(1, path.Length - 1).Select(index => CheckIssuer(path, index)));
            return faults.Aggregate((all, fault) => all | fault);
        }
        catch (Exception failure) when (failure is CryptographicException or AsnContentException)
        {
            return InvalidExtension;
        }
    }

    private static X509ChainStatusFlags CheckAlone(X509Certificate2 certificate, Oid? usage, DateTimeOffset? now)
    {
        var extensions = certificate.Extensions;
        using var rsa = certificate.GetRSAPublicKey();
        return If(now < certificate.NotBefore.ToUniversalTime() || now > certificate.NotAfter.ToUniversalTime(), NotTimeValid)
            | If(usage is not null && !certificate.Allows(usage), NotValidForUsage)
            | If(extensions.Any(one => one.Critical && !KnownExtensions.Contains(one.Oid?.Value)), HasNotSupportedCriticalExtension)
            | If(extensions.DistinctBy(one => one.Oid?.Value).Count() < extensions.Count, InvalidExtension)
            | If(rsa?.KeySize < RsaBitsMin, HasWeakSignature);
    }

    private static X509ChainStatusFlags CheckIssuer(X509Certificate2[] path, int index)
    {
        var issuer = path[index];

        // Version 1 has no extensions, so being trusted makes such a certificate a CA.
        var isCa = issuer.Extensions.OfType<X509BasicConstraintsExtension>().FirstOrDefault() is { } basic
            ? basic.CertificateAuthority && !(basic.HasPathLengthConstraint && index - 1 > basic.PathLengthConstraint)
            : issuer.Version < 3 && index == path.Length - 1;
        var maySign = issuer.Extensions.OfType<X509KeyUsageExtension>().All(key => key.KeyUsages.HasFlag(X509KeyUsageFlags.KeyCertSign));
        return If(!isCa || !maySign, InvalidBasicConstraints)
            | CertificateSignature.Check(path[index - 1], issuer)
            | If(!NameConstraints.Admit(issuer, path[..index]), HasNotPermittedNameConstraint);
    }

    private static X509ChainStatusFlags If(bool isBroken, X509ChainStatusFlags fault) => isBroken ? fault : NoError;
}
