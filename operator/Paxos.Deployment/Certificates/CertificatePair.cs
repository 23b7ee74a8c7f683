using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Paxos.Deployment.Certificates;

/// <summary>A certificate, followed by its intermediates if it has any, and its private key, both as PEM.</summary>
public sealed record CertificatePair(string Certificate, string Key)
{
    /// <exception cref="CryptographicException">The text has no certificate.</exception>
    public CertificateFacts Facts => CertificateFacts.Read(Certificate);

    /// <summary>Returns the certificate with its key.</summary>
    /// <exception cref="CryptographicException">One of them is malformed, or the key is another certificate's.</exception>
    public X509Certificate2 Load()
    {
        try
        {
            return X509Certificate2.CreateFromPem(Certificate, Key);
        }
        catch (ArgumentException mismatch)
        {
            throw new CryptographicException("The private key does not match the certificate.", mismatch);
        }
    }

    /// <summary>Keeps the key out of logs.</summary>
    public override string ToString() => nameof(CertificatePair);
}
