using System.Formats.Asn1;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Paxos.Api.Certificates;

/// <summary>An alternative name of a certificate, or the base of a name constraint (RFC 5280, section 4.2.1.6).</summary>
internal sealed record GeneralName(GeneralNameKind Kind, byte[] Value)
{
    public const string AlternativesOid = "2.5.29.17";

    public string Text => Encoding.Latin1.GetString(Value);

    public static IEnumerable<GeneralName> AlternativesOf(X509Certificate2 certificate)
    {
        if (certificate.Extensions[AlternativesOid] is not { } extension)
        {
            yield break;
        }

        var names = new AsnReader(extension.RawData, AsnEncodingRules.DER).ReadSequence();
        while (names.HasData)
        {
            yield return Read(names);
        }
    }

    public static GeneralName Read(AsnReader reader)
    {
        var kind = reader.PeekTag() is { TagClass: TagClass.ContextSpecific, IsConstructed: false } tag ? tag.TagValue : 0;
        var name = new GeneralName((GeneralNameKind)kind, reader.PeekContentBytes().ToArray());
        reader.ReadEncodedValue();
        return name;
    }

    /// <summary>Whether it names the host. As in Go, a wildcard is a whole first label, and may stand before a single label.</summary>
    public bool Matches(string host)
    {
        if (IPAddress.TryParse(host, out var address))
        {
            return Kind == GeneralNameKind.Address && Value.Length is 4 or 16
                && new IPAddress(Value).MapToIPv6().Equals(new IPAddress(address.GetAddressBytes()).MapToIPv6());
        }

        var relative = host.EndsWith('.') ? host[..^1] : host;
        return Kind == GeneralNameKind.Dns && (Ascii.EqualsIgnoreCase(Text, host) || Ascii.EqualsIgnoreCase(Text, relative)
            || (relative.Split('.', 2) is [not "", var parent] && Ascii.EqualsIgnoreCase(Text, $"*.{parent}")));
    }
}

/// <summary>The tags of the kinds that Go knows.</summary>
internal enum GeneralNameKind
{
    Email = 1,
    Dns = 2,
    Uri = 6,
    Address = 7,
}
