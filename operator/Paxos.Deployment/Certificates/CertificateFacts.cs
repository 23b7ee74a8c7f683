using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Api.Certificates;

namespace Paxos.Deployment.Certificates;

/// <summary>A parsed certificate, without a native handle to dispose of.</summary>
public sealed class CertificateFacts(X509Certificate2 certificate)
{
    /// <summary>This certificate alone, with a final newline, so that several can be concatenated to a bundle.</summary>
    public string Pem { get; } = certificate.ExportCertificatePem() + "\n";

    /// <summary>The SHA-256 of the DER encoding, in lower-case hex.</summary>
    public string Fingerprint { get; } = Convert.ToHexStringLower(SHA256.HashData(certificate.RawDataMemory.Span));

    /// <summary>In upper-case hex, as OpenSSL prints it.</summary>
    public string Serial { get; } = certificate.SerialNumber;

    public string Subject { get; } = certificate.Subject;

    public string Issuer { get; } = certificate.Issuer;

    public Validity Validity { get; } = new(certificate.NotBefore.ToUniversalTime(), certificate.NotAfter.ToUniversalTime());

    public bool IsAuthority { get; } = certificate.Extensions.OfType<X509BasicConstraintsExtension>().Any(e => e.CertificateAuthority);

    public CertificateProfile Profile { get; } = ProfileEncoding.Decode(certificate);

    /// <summary>Reads the first certificate of a PEM text.</summary>
    /// <exception cref="CryptographicException">There is none, or it is malformed.</exception>
    public static CertificateFacts Read(string pem)
    {
        using var first = X509Certificate2.CreateFromPem(pem);
        return new(first);
    }

    /// <summary>Reads all certificates of a PEM text, which may have none.</summary>
    /// <exception cref="CryptographicException">One is malformed.</exception>
    public static IReadOnlyList<CertificateFacts> ReadAll(string pem)
    {
        var all = new X509Certificate2Collection();
        try
        {
            all.ImportFromPem(pem);
            return [.. all.Select(one => new CertificateFacts(one))];
        }
        finally
        {
            Dispose(all);
        }
    }

    /// <summary>Returns whether this certificate chains to one of the CAs. Validity periods are not checked.</summary>
    /// <param name="authorities">The trusted CAs, as PEM.</param>
    /// <param name="intermediates">Certificates that may complete the chain, as PEM.</param>
    public bool IsIssuedBy(string authorities, string intermediates = "")
    {
        using var leaf = X509Certificate2.CreateFromPem(Pem);
        X509Certificate2Collection trusted = [], untrusted = [];
        try
        {
            trusted.ImportFromPem(authorities);
            untrusted.ImportFromPem(intermediates);
            return CertificateChain.Find(leaf, untrusted, trusted, usage: null, now: null).IsValid;
        }
        finally
        {
            Dispose([.. trusted, .. untrusted]);
        }
    }

    private static void Dispose(IEnumerable<X509Certificate2> certificates)
    {
        foreach (var one in certificates)
        {
            one.Dispose();
        }
    }
}
