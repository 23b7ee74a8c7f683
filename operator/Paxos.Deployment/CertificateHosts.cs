using System.Globalization;
using System.Net;

namespace Paxos.Deployment;

/// <summary>The DNS names and IP addresses in a server's certificate.</summary>
public static class CertificateHosts
{
    public static bool IsAddress(string host) => IPAddress.TryParse(host, out _);

    /// <summary>Whether a host that matches the schema's pattern is an address, or a name without a port.</summary>
    public static bool IsValid(string host)
    {
        try
        {
            return IsAddress(host) || !new IdnMapping().GetUnicode(host).Contains(':');
        }
        catch (ArgumentException)
        {
            // The name starts with xn-- but is not valid Punycode.
            return false;
        }
    }

    /// <summary>Returns a host as it is read back from a certificate, which stores the bytes of an address and not its spelling.</summary>
    public static string Normalize(string host) => IPAddress.TryParse(host, out var address) ? address.ToString() : host;
}
