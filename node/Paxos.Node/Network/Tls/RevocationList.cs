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
        var lists = contents[0].ToBytes() is [DerSequence, ..] der ? [der] : ReadPem(contents[0].ToText(Expected));
        ids = lists.Count > 0
            ? [.. lists.SelectMany(ReadIds)]
            : throw new TlsFileException($"{File} must have {Expected}. It has none.");
    }

    private static List<byte[]> ReadPem(string text)
    {
        var lists = new List<byte[]>();
        for (; PemEncoding.TryFind(text, out var block); text = text[block.Location.End..])
        {
            if (text[block.Label] == "X509 CRL")
            {
                lists.Add(Convert.FromBase64String(text[block.Base64Data]));
            }
        }

        return lists;
    }

    // In TBSCertList (RFC 5280, section 5.1) the issuer comes just before thisUpdate, and the entries are the only sequence after it.
    private static IEnumerable<CertificateId> ReadIds(byte[] list)
    {
        var fields = new AsnReader(list, AsnEncodingRules.DER).ReadSequence().ReadSequence();
        ReadOnlyMemory<byte> last = default;
        while (fields.PeekTag() != Asn1Tag.UtcTime && fields.PeekTag() != Asn1Tag.GeneralizedTime)
        {
            last = fields.ReadEncodedValue();
        }

        var issuer = new X500DistinguishedName(last.Span).Name;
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
