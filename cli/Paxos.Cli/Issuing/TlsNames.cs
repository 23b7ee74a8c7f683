using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Paxos.Administration.Failures;
using Paxos.Api.Text;
using Paxos.Deployment.Nodes;

namespace Paxos.Cli.Issuing;

/// <summary>Checks the names that go into certificates and name their files.</summary>
internal static partial class TlsNames
{
    public static string ParseLabel(string option, string text) => Label().IsMatch(text) ? text : throw CommandFailure.Usage(
        $"{option} must have a name of 1 to 63 lower-case letters, digits and hyphens, without a hyphen at either end. It is '{text}'.");

    // Elsewhere --user takes NAME:PASSWORD, and no password belongs in a certificate or a message.
    public static string ParseUser(string text) => UserName().IsMatch(text) ? text : throw CommandFailure.Usage(text.Contains(':')
        ? "--user must be a name without a password here: a certificate needs none."
        : $"--user must be 1 to 64 letters, digits, '-', '.', '_' and '@', and begin with a letter or digit. It is '{text}'.");

    /// <summary>
    /// Parses <c>NAME[=ROLE,…]</c>. Without roles, a name such as acceptor1 implies its role; any other name gets all four.
    /// </summary>
    public static (string Name, string[] Roles) ParseNode(string text)
    {
        var parts = text.Split('=', 2);
        var name = ParseLabel("--node", parts[0]);
        var baseName = name.TrimEnd([.. "-0123456789"]);
        string[] roles = parts switch
        {
            [_, var list] => [.. list.Split(',', StringSplitOptions.TrimEntries).Distinct()],
            _ when NodeNames.AllRoles.Contains(baseName) => [baseName],
            _ => [.. NodeNames.AllRoles],
        };
        return roles.Except(NodeNames.AllRoles).FirstOrDefault() is not { } unknown ? (name, roles) : throw CommandFailure.Usage(
            $"A role of --node {name} must be one of {string.Join(", ", NodeNames.AllRoles)}. It is '{unknown}'."
            + WordSuggestion.Suggest(unknown, NodeNames.AllRoles));
    }

    /// <summary>Validates a host name or IP address, and normalizes it for use in a certificate.</summary>
    public static string ParseHost(string text)
    {
        var isAddress = IPAddress.TryParse(text, out var address);

        // The parser also accepts a port after brackets, and 10.1 for 10.0.0.1.
        if (isAddress && (text.Contains(':') ? !text.Contains("]:", StringComparison.Ordinal) : address!.ToString() == text))
        {
            return new IPAddress(address!.GetAddressBytes()).ToString();
        }

        return !isAddress && ToAscii(text) is { } name && HostName().IsMatch(name) ? name : throw CommandFailure.Usage(
            $"--host must be a DNS name, such as db.example.com or *.example.com, or an IP address, without a port. It is '{text}'.");
    }

    private static string? ToAscii(string host)
    {
        try
        {
            return new IdnMapping().GetAscii(host.TrimEnd('.').ToLowerInvariant());
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    [GeneratedRegex(@"^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\z")]
    private static partial Regex Label();

    [GeneratedRegex(@"^[\p{L}\p{N}][-._@\p{L}\p{N}]{0,63}\z")]
    private static partial Regex UserName();

    [GeneratedRegex(@"^(?![0-9.]*\z)(\*\.)?[-._a-z0-9]+\z")]
    private static partial Regex HostName();
}
