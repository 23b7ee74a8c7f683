using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Paxos.Api.Certificates;

/// <summary>Verifies a certificate's signature, with the algorithms that Go accepts. SHA-1 and MD5 are not among them.</summary>
internal static class CertificateSignature
{
    private static readonly HashAlgorithmName[] Hashes = [HashAlgorithmName.SHA256, HashAlgorithmName.SHA384, HashAlgorithmName.SHA512];

    public static X509ChainStatusFlags Check(X509Certificate2 certificate, X509Certificate2 issuer)
    {
        var fields = new AsnReader(certificate.RawDataMemory, AsnEncodingRules.DER).ReadSequence();
        var signed = fields.ReadEncodedValue().ToArray();
        var algorithm = fields.ReadSequence().ReadObjectIdentifier();
        var signature = fields.ReadBitString(out _);
        bool? isValid = algorithm switch
        {
            "1.2.840.113549.1.1.10" => Hashes.Any(hash => ByRsa(hash, RSASignaturePadding.Pss)),
            "1.2.840.113549.1.1.11" => ByRsa(HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1),
            "1.2.840.113549.1.1.12" => ByRsa(HashAlgorithmName.SHA384, RSASignaturePadding.Pkcs1),
            "1.2.840.113549.1.1.13" => ByRsa(HashAlgorithmName.SHA512, RSASignaturePadding.Pkcs1),
            "1.2.840.10045.4.3.2" => ByEcdsa(HashAlgorithmName.SHA256),
            "1.2.840.10045.4.3.3" => ByEcdsa(HashAlgorithmName.SHA384),
            "1.2.840.10045.4.3.4" => ByEcdsa(HashAlgorithmName.SHA512),
            "1.3.101.112" => ByEd25519(certificate, issuer),
            _ => null,
        };
        return isValid switch
        {
            true => X509ChainStatusFlags.NoError,
            false => X509ChainStatusFlags.NotSignatureValid,
            null => X509ChainStatusFlags.HasWeakSignature,
        };

        bool ByRsa(HashAlgorithmName hash, RSASignaturePadding padding)
        {
            using var key = issuer.GetRSAPublicKey();
            return key is not null && key.VerifyData(signed, signature, hash, padding);
        }

        bool ByEcdsa(HashAlgorithmName hash)
        {
            using var key = issuer.GetECDsaPublicKey();
            return key is not null && key.VerifyData(signed, signature, hash, DSASignatureFormat.Rfc3279DerSequence);
        }
    }

    // The runtime has no class for this algorithm, but it verifies a chain of the two.
    private static bool ByEd25519(X509Certificate2 certificate, X509Certificate2 issuer)
    {
        using var chain = new X509Chain { ChainPolicy = CertificateChain.CreatePolicy() };
        chain.ChainPolicy.CustomTrustStore.Add(issuer);
        chain.ChainPolicy.ExtraStore.Add(issuer);
        chain.Build(certificate);
        var elements = chain.ChainElements.ToList();
        var isValid = elements is [var first, var second] && CertificateChain.IsSame(second.Certificate, issuer)
            && !first.ChainElementStatus.Any(status => status.Status.HasFlag(X509ChainStatusFlags.NotSignatureValid));
        elements.ForEach(element => element.Certificate.Dispose());
        return isValid;
    }
}
