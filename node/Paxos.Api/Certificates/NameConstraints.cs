using System.Formats.Asn1;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Paxos.Api.Certificates;

/// <summary>A CA's name constraints (RFC 5280, section 4.2.1.10) as Go applies them: to alternative names only.</summary>
internal static class NameConstraints
{
    public const string ExtensionOid = "2.5.29.30";

    /// <param name="below">The certificates for which the CA vouches.</param>
    public static bool Admit(X509Certificate2 ca, IEnumerable<X509Certificate2> below)
    {
        if (ca.Extensions[ExtensionOid] is not { } extension)
        {
            return true;
        }

        var lists = new AsnReader(extension.RawData, AsnEncodingRules.DER).ReadSequence();
        var permitted = ReadSubtrees(lists, tag: 0);
        var excluded = ReadSubtrees(lists, tag: 1);
        lists.ThrowIfNotEmpty();
        return !(extension.Critical && permitted.Concat(excluded).Any(subtree => !Enum.IsDefined(subtree.Kind)))
            && below.SelectMany(GeneralName.AlternativesOf).Where(name => Enum.IsDefined(name.Kind)).All(IsAdmitted);

        bool IsAdmitted(GeneralName name)
        {
            var allowed = permitted.FindAll(subtree => subtree.Kind == name.Kind);
            return (name.Kind == GeneralNameKind.Address || DomainOf(name) is not null)
                && (allowed.Count == 0 || allowed.Exists(subtree => Contains(subtree, name)))
                && !excluded.Exists(subtree => subtree.Kind == name.Kind && (Contains(subtree, name) || Overlaps(subtree, name)));
        }
    }

    private static List<GeneralName> ReadSubtrees(AsnReader lists, int tag)
    {
        var names = new List<GeneralName>();
        var expected = new Asn1Tag(TagClass.ContextSpecific, tag, isConstructed: true);
        for (var list = lists.HasData && lists.PeekTag() == expected ? lists.ReadSequence(expected) : null; list is { HasData: true };)
        {
            names.Add(GeneralName.Read(list.ReadSequence()));
        }

        return names;
    }

    /// <summary>Null if the name has no well-formed domain, so that no constraint can be applied to it.</summary>
    private static string? DomainOf(GeneralName name)
    {
        var domain = name.Kind switch
        {
            GeneralNameKind.Email => name.Text.Split('@') is [not "", var host] ? host : "",
            GeneralNameKind.Uri => Uri.TryCreate(name.Text, UriKind.Absolute, out var uri) && !IPAddress.IsValid(uri.Host) ? uri.Host : "",
            _ => name.Text,
        };
        return domain.Split('.').All(label => label.Length > 0 && label.All(letter => letter is > ' ' and <= '~')) ? domain : null;
    }

    private static bool Contains(GeneralName subtree, GeneralName name)
    {
        if (name.Kind == GeneralNameKind.Address)
        {
            // The subtree is an address and its mask.
            var length = name.Value.Length;
            return subtree.Value.Length == 2 * length && Enumerable.Range(0, length)
                .All(index => ((name.Value[index] ^ subtree.Value[index]) & subtree.Value[length + index]) == 0);
        }

        var domain = DomainOf(name)!;
        return subtree.Text.Split('@') switch
        {
            [var user, var host] => name.Text.StartsWith($"{user}@", StringComparison.Ordinal) && Ascii.EqualsIgnoreCase(domain, host),
            [""] => true,
            [['.', ..] suffix] => domain.EndsWith(suffix, StringComparison.OrdinalIgnoreCase),
            _ => $".{domain}".EndsWith($".{subtree.Text}", StringComparison.OrdinalIgnoreCase),
        };
    }

    // A wildcard must not stand for an excluded host.
    private static bool Overlaps(GeneralName subtree, GeneralName name) => name.Kind != GeneralNameKind.Address
        && DomainOf(name)!.Split('.', 2) is [['*', ..], var parent]
        && subtree.Text.Split('.', 2) is [_, var other] && Ascii.EqualsIgnoreCase(parent, other);
}
