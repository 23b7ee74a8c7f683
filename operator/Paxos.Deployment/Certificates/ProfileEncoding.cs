using System.Formats.Asn1;
using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Paxos.Deployment.Certificates;

/// <summary>Converts between a profile and X.509 extensions (RFC 5280, 4.2.1.6 and 4.2.1.12).</summary>
/// <remarks>.NET's own classes for alternative names rewrite URIs and cannot read them back.</remarks>
internal static class ProfileEncoding
{
    private const string AlternativeNames = "2.5.29.17";
    private const string CommonName = "2.5.4.3";
    private const string AnyUsage = "2.5.29.37.0";

    private static readonly Asn1Tag DnsTag = new(TagClass.ContextSpecific, 2);
    private static readonly Asn1Tag UriTag = new(TagClass.ContextSpecific, 6);
    private static readonly Asn1Tag AddressTag = new(TagClass.ContextSpecific, 7);

    private static readonly (CertificateUsages Usage, string Oid)[] UsageOids =
        [(CertificateUsages.Server, "1.3.6.1.5.5.7.3.1"), (CertificateUsages.Client, "1.3.6.1.5.5.7.3.2")];

    public static IEnumerable<X509Extension> Encode(CertificateProfile profile)
    {
        ArgumentOutOfRangeException.ThrowIfZero((int)profile.Usages);
        yield return new X509EnhancedKeyUsageExtension(
            [.. UsageOids.Where(entry => profile.Usages.HasFlag(entry.Usage)).Select(entry => new Oid(entry.Oid))], critical: false);
        if (profile.Hosts.Count + profile.Uris.Count == 0)
        {
            yield break;
        }

        var writer = new AsnWriter(AsnEncodingRules.DER);
        writer.PushSequence();
        foreach (var host in profile.Hosts)
        {
            if (IPAddress.TryParse(host, out var address))
            {
                writer.WriteOctetString(address.GetAddressBytes(), AddressTag);
            }
            else
            {
                writer.WriteCharacterString(UniversalTagNumber.IA5String, new IdnMapping().GetAscii(host), DnsTag);
            }
        }

        foreach (var uri in profile.Uris)
        {
            writer.WriteCharacterString(UniversalTagNumber.IA5String, uri, UriTag);
        }

        writer.PopSequence();
        yield return new X509Extension(AlternativeNames, writer.Encode(), critical: false);
    }

    public static CertificateProfile Decode(X509Certificate2 certificate)
    {
        List<string> hosts = [], uris = [];
        try
        {
            var names = certificate.Extensions[AlternativeNames] is { } extension
                ? new AsnReader(extension.RawData, AsnEncodingRules.DER).ReadSequence()
                : null;
            while (names is { HasData: true })
            {
                var tag = names.PeekTag();
                if (tag == DnsTag || tag == UriTag)
                {
                    (tag == DnsTag ? hosts : uris).Add(names.ReadCharacterString(UniversalTagNumber.IA5String, tag));
                }
                else if (tag == AddressTag)
                {
                    hosts.Add(new IPAddress(names.ReadOctetString(tag)).ToString());
                }
                else
                {
                    names.ReadEncodedValue();
                }
            }
        }
        catch (Exception malformed) when (malformed is AsnContentException or ArgumentException)
        {
            throw new CryptographicException("The certificate's alternative names are malformed.", malformed);
        }

        var name = certificate.SubjectName.EnumerateRelativeDistinguishedNames()
            .FirstOrDefault(part => !part.HasMultipleElements && part.GetSingleElementType().Value == CommonName);
        return new(name?.GetSingleElementValue() ?? "", UsagesOf(certificate)) { Hosts = hosts, Uris = uris };
    }

    private static CertificateUsages UsagesOf(X509Certificate2 certificate)
    {
        var listed = certificate.Extensions.OfType<X509EnhancedKeyUsageExtension>().FirstOrDefault()?.EnhancedKeyUsages;
        return UsageOids.Where(entry => listed is null || listed.Cast<Oid>().Any(oid => oid.Value == entry.Oid || oid.Value == AnyUsage))
            .Aggregate(CertificateUsages.None, (usages, entry) => usages | entry.Usage);
    }
}
