using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Paxos.Deployment.Certificates;

/// <summary>A certificate authority (CA). Every key that it generates is ECDSA P-256.</summary>
public sealed class CertificateAuthority
{
    public static readonly TimeSpan DefaultLifetime = TimeSpan.FromDays(5 * 365);

    /// <summary>Opens an existing CA with an ECDSA or RSA key.</summary>
    /// <exception cref="CryptographicException">The pair is malformed, does not match, or is not a CA's.</exception>
    public CertificateAuthority(CertificatePair pair)
    {
        using var certificate = pair.Load();
        Pair = pair;
        Facts = new(certificate);
        if (!Facts.IsAuthority)
        {
            throw new CryptographicException($"{Facts.Subject} is not a certificate authority.");
        }
    }

    public CertificatePair Pair { get; }

    public CertificateFacts Facts { get; }

    /// <summary>The CA's certificate as PEM: what others trust.</summary>
    public string Certificate => Facts.Pem;

    /// <summary>Creates a root CA.</summary>
    public static CertificateAuthority Create(string name, Validity validity) => CreateAuthority(name, validity, issuer: null);

    /// <summary>Creates a certificate that no CA has signed.</summary>
    public static CertificatePair SelfSign(CertificateProfile profile, Validity validity) => CreateLeaf(profile, validity, issuer: null);

    /// <summary>Creates an intermediate CA. The certificates that it issues include the chain.</summary>
    public CertificateAuthority CreateIntermediate(string name, Validity validity) => CreateAuthority(name, validity, this);

    /// <summary>Issues a certificate with a new key. The validity is taken as given, also where it exceeds the CA's.</summary>
    public CertificatePair Issue(CertificateProfile profile, Validity validity) => CreateLeaf(profile, validity, this);

    private static CertificateAuthority CreateAuthority(string name, Validity validity, CertificateAuthority? issuer)
    {
        // A CA and its replacement are trusted side by side, and some TLS libraries look an issuer up by its subject alone.
        var subject = new X500DistinguishedNameBuilder();
        subject.AddCommonName(name);
        subject.AddOrganizationalUnitName(RandomNumberGenerator.GetHexString(8, lowercase: true));
        X509Extension[] extensions =
        [
            X509BasicConstraintsExtension.CreateForCertificateAuthority(),
            new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, critical: true),
        ];
        return new(Sign(subject.Build(), extensions, validity, issuer));
    }

    private static CertificatePair CreateLeaf(CertificateProfile profile, Validity validity, CertificateAuthority? issuer)
    {
        var subject = new X500DistinguishedNameBuilder();
        subject.AddCommonName(profile.CommonName);
        X509Extension[] extensions =
        [
            X509BasicConstraintsExtension.CreateForEndEntity(critical: true),
            new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true),
            .. ProfileEncoding.Encode(profile),
        ];
        return Sign(subject.Build(), extensions, validity, issuer);
    }

    private static CertificatePair Sign(
        X500DistinguishedName subject, X509Extension[] extensions, Validity validity, CertificateAuthority? issuer)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var signer = issuer?.Pair.Load();
        using var ecdsa = signer?.GetECDsaPrivateKey();
        using var rsa = signer?.GetRSAPrivateKey();
        var request = new CertificateRequest(subject, key, HashAlgorithmName.SHA256);
        foreach (var extension in extensions.Append(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false)))
        {
            request.CertificateExtensions.Add(extension);
        }

        if (signer?.Extensions.OfType<X509SubjectKeyIdentifierExtension>().FirstOrDefault() is { } signerKey)
        {
            request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(signerKey));
        }

        // Positive and without a leading zero, so that every tool prints the same digits.
        var serial = RandomNumberGenerator.GetBytes(16);
        serial[0] = (byte)((serial[0] & 0x3F) | 0x40);
        var generator = rsa is null
            ? X509SignatureGenerator.CreateForECDsa(ecdsa ?? key)
            : X509SignatureGenerator.CreateForRSA(rsa, RSASignaturePadding.Pkcs1);
        using var certificate = request.Create(signer?.SubjectName ?? subject, generator, validity.NotBefore, validity.NotAfter, serial);
        var chain = issuer is not null && issuer.Facts.Subject != issuer.Facts.Issuer ? issuer.Pair.Certificate : "";
        return new(certificate.ExportCertificatePem() + "\n" + chain, key.ExportPkcs8PrivateKeyPem() + "\n");
    }
}
