using System.Globalization;
using System.Net;

namespace Paxos.Deployment;

/// <summary>Ranges of IP addresses in CIDR notation.</summary>
public static class AddressRanges
{
    private const int MappedPrefixBits = 96;

    /// <summary>
    /// Returns the range as Kubernetes has always understood it, in the only form that it accepts from 1.36 on: 10.0.0.5/24 becomes
    /// 10.0.0.0/24. Text that is no range stays as it is, so that the API server names it.
    /// </summary>
    public static string Normalize(string range)
    {
        if (range.Split('/') is not [var text, var length] || ParseAddress(text) is not { } address
            || !int.TryParse(length, NumberStyles.None, CultureInfo.InvariantCulture, out var bits))
        {
            return range;
        }

        if (address.IsIPv4MappedToIPv6 && bits >= MappedPrefixBits)
        {
            (address, bits) = (address.MapToIPv4(), bits - MappedPrefixBits);
        }

        var bytes = address.GetAddressBytes();
        if (bits > bytes.Length * 8)
        {
            return range;
        }

        for (var bit = bits; bit < bytes.Length * 8; bit++)
        {
            bytes[bit / 8] &= (byte)~(0x80 >> (bit % 8));
        }

        return string.Create(CultureInfo.InvariantCulture, $"{new IPAddress(bytes)}/{bits}");
    }

    // .NET reads 010 as octal and 10.1 as 10.0.0.1. Kubernetes reads the first as decimal, and refuses the second.
    private static IPAddress? ParseAddress(string text)
    {
        if (text.Contains(':', StringComparison.Ordinal))
        {
            return IPAddress.TryParse(text, out var address) ? address : null;
        }

        var parts = text.Split('.').Select(ParseOctet).ToList();
        return parts.Count == 4 && !parts.Contains(null) ? new IPAddress([.. parts.OfType<byte>()]) : null;
    }

    private static byte? ParseOctet(string text) =>
        byte.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var octet) ? octet : null;
}
