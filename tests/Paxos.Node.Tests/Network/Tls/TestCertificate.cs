using System.Formats.Asn1;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Paxos.Node.Tests.Network.Tls;

/// <summary>Makes certificates that the product's own CA would never issue.</summary>
internal static class TestCertificate
{
    public const string Server = "1.3.6.1.5.5.7.3.1";
    public const string Client = "1.3.6.1.5.5.7.3.2";
    public const string AnyUsage = "2.5.29.37.0";

    public static X509Extension Ca { get; } = new X509BasicConstraintsExtension(true, false, 0, critical: true);

    /// <param name="issuer">Null: it signs itself.</param>
    public static X509Certificate2 Issue(string subject, X509Certificate2? issuer, params X509Extension[] extensions) =>
        Issue(subject, ECDsa.Create(ECCurve.NamedCurves.nistP256), issuer, extensions);

    public static X509Certificate2 Issue(string subject, AsymmetricAlgorithm key, X509Certificate2? issuer, params X509Extension[] more)
    {
        var request = new CertificateRequest(new X500DistinguishedName(subject), new PublicKey(key), HashAlgorithmName.SHA256);
        Array.ForEach(more, request.CertificateExtensions.Add);
        var signingKey = issuer is null ? key : issuer.GetECDsaPrivateKey() ?? (AsymmetricAlgorithm)issuer.GetRSAPrivateKey()!;
        var signer = signingKey is RSA rsa
            ? X509SignatureGenerator.CreateForRSA(rsa, RSASignaturePadding.Pss)
            : X509SignatureGenerator.CreateForECDsa((ECDsa)signingKey);
        var valid = TlsFiles.Valid;
        using var signed = request.Create(
            issuer?.SubjectName ?? request.SubjectName, signer, valid.NotBefore, valid.NotAfter, [1, .. RandomNumberGenerator.GetBytes(8)]);
        return key is RSA own ? signed.CopyWithPrivateKey(own) : signed.CopyWithPrivateKey((ECDsa)key);
    }

    public static X509Extension Usages(params string[] oids) =>
        new X509EnhancedKeyUsageExtension([.. oids.Select(it => new Oid(it))], false);

    /// <summary>Alternative names, written as for OpenSSL: <c>DNS:a IP:10.0.0.1 URI:b://c email:d@e</c>.</summary>
    public static X509Extension Names(string names)
    {
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        {
            Array.ForEach(names.Split(' '), name => WriteName(writer, name));
        }

        return new("2.5.29.17", writer.Encode(), critical: false);
    }

    /// <summary>Name constraints. An address is followed by a slash and its mask.</summary>
    public static X509Extension Constraints(string names, bool areExcluded = false, bool isCritical = true)
    {
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        using (writer.PushSequence(new Asn1Tag(TagClass.ContextSpecific, areExcluded ? 1 : 0)))
        {
            foreach (var name in names.Split(' '))
            {
                using var subtree = writer.PushSequence();
                WriteName(writer, name);
            }
        }

        return new("2.5.29.30", writer.Encode(), isCritical);
    }

    private static void WriteName(AsnWriter writer, string name)
    {
        var parts = name.Split(':', 2);
        var tag = new Asn1Tag(TagClass.ContextSpecific, parts[0] switch { "email" => 1, "DNS" => 2, "dirName" => 4, "URI" => 6, _ => 7 });
        if (parts[0] == "dirName")
        {
            using var directory = writer.PushSequence(tag);
            writer.WriteEncodedValue(new X500DistinguishedName(parts[1]).RawData);
            return;
        }

        var value = parts[0] == "IP"
            ? [.. parts[1].Split('/').SelectMany(it => IPAddress.Parse(it).GetAddressBytes())]
            : Encoding.ASCII.GetBytes(parts[1]);
        writer.WriteOctetString(value, tag);
    }
}
