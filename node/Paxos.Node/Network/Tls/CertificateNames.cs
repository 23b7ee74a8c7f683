using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Api.Certificates;

namespace Paxos.Node.Network.Tls;

/// <summary>Extracts names, fingerprints and dates from certificates, for validation and messages.</summary>
internal static class CertificateNames
{
    private const string CommonNameOid = "2.5.4.3";

    public static string Fingerprint(this X509Certificate2 certificate) =>
        Convert.ToHexStringLower(certificate.GetCertHash(HashAlgorithmName.SHA256));

    /// <summary>The subject's last CN, as in Go. The runtime's "simple name" would fall back to other fields.</summary>
    public static string? CommonName(this X509Certificate2 certificate) => certificate.SubjectName.EnumerateRelativeDistinguishedNames()
        .FirstOrDefault(name => !name.HasMultipleElements && name.GetSingleElementType().Value == CommonNameOid)
        ?.GetSingleElementValue() is { Length: > 0 } value ? value : null;

    /// <summary>The host names and addresses among its alternative names.</summary>
    public static IReadOnlyList<string> Hosts(this X509Certificate2 certificate) =>
    [
        .. certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(names => names.EnumerateDnsNames().Concat(names.EnumerateIPAddresses().Select(address => address.ToString()))),
    ];

    public static bool IsValidFor(this X509Certificate2 certificate, string host) => CertificateChain.IsValidFor(certificate, host);

    public static string Format(DateTimeOffset time) => time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);
}
