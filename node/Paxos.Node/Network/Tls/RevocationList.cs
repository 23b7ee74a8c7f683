using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Tls;

/// <summary>Identifies a certificate in a CRL. Serial numbers are only unique per issuer; many CAs start at 1000.</summary>
internal sealed record CertificateId(string Issuer, string Serial)
{
    public static CertificateId Of(X509Certificate2 certificate) => new(certificate.IssuerName.Name, certificate.SerialNumber);
}

/// <summary>The revoked certificates of a CRL file. As in etcd, the file's signature and dates are not verified.</summary>
internal sealed class RevocationList(SettingFile file) : WatchedFiles([file])
{
    private const byte DerSequence = 0x30;

    private volatile HashSet<CertificateId> ids = [];

    public override string Summary => $"{ids.Count} revoked";

    public bool Contains(CertificateId id) => ids.Contains(id);

    protected override void Apply(IReadOnlyList<FileContent> contents, bool isFirst)
    {
        const string Expected = "a CRL in DER or PEM (-----BEGIN X509 CRL-----)";
        var crls = contents[0].ToBytes() is [DerSequence, ..] der ? [der] : ReadPem(contents[0].ToText(Expected));
        ids = crls.Count > 0
            ? [.. crls.SelectMany(ReadIds)]
            : throw new TlsFileException($"{File} must have {Expected}. It has none.");
    }

    private static List<byte[]> ReadPem(string text)
    {
        var crls = new List<byte[]>();
        for (; PemEncoding.TryFind(text, out var block); text = text[block.Location.End..])
        {
            if (text[block.Label] == "X509 CRL")
            {
                crls.Add(Convert.FromBase64String(text[block.Base64Data]));
            }
        }

        return crls;
    }

    // In TBSCertList (RFC 5280, section 5.1) the issuer comes just before thisUpdate, and the entries are the only sequence after it.
    private static IEnumerable<CertificateId> ReadIds(byte[] crl)
    {
        var fields = new AsnReader(crl, AsnEncodingRules.DER).ReadSequence().ReadSequence();
        ReadOnlyMemory<byte> previousField = default;
        while (fields.PeekTag() != Asn1Tag.UtcTime && fields.PeekTag() != Asn1Tag.GeneralizedTime)
        {
            previousField = fields.ReadEncodedValue();
        }

        var issuer = new X500DistinguishedName(previousField.Span).Name;
        while (fields.HasData && fields.PeekTag() != Asn1Tag.Sequence)
        {
            fields.ReadEncodedValue();
        }

        var entries = fields.HasData ? fields.ReadSequence() : fields;
        while (entries.HasData)
        {
            yield return new CertificateId(issuer, Convert.ToHexString(entries.ReadSequence().ReadIntegerBytes().Span));
        }
    }
}
