using System.Globalization;
using System.Net;
using Paxos.Api.Text;

namespace Paxos.Node.Settings;

/// <summary>What a value must be, in words and as a test, so that help, errors and checks cannot differ.</summary>
/// <param name="Requirement">The end of the sentence "it must be …".</param>
/// <param name="IsValid">Whether a value fits.</param>
internal sealed record SettingRule(string Requirement, Func<string, bool> IsValid)
{
    /// <summary>The length limit of a DNS label, because a node's name is also its host name in a container.</summary>
    public const int NameCharactersMax = 63;

    public static SettingRule NotEmpty { get; } = new("a text that is not empty", text => text.Length > 0);

    public static SettingRule Boolean { get; } = OneOf("true", "false") with { Normalize = Spellings.ToBoolean };

    public static SettingRule Name { get; } = new(
        $"1 to {NameCharactersMax} lower-case letters, digits and hyphens, without a hyphen at either end", IsName);

    public static SettingRule ListenAddress { get; } = new(
        "an IPv4 or IPv6 address, such as 127.0.0.1, 0.0.0.0 or [::]", text => IPAddress.TryParse(text, out _));

    public static SettingRule Host { get; } = new(
        "a host name or an IP address that others can connect to, not 0.0.0.0 or [::]",
        text => NamedEndpoint.IsHost(text) && !IsUnspecified(text));

    public static SettingRule Endpoint { get; } = new(
        "name=host:port, such as acceptor1=127.0.0.1:7004", text => NamedEndpoint.TryParse(text, out _));

    public static SettingRule ClusterId { get; } = new(
        "16 hexadecimal digits that are not all 0",
        text => text.Length == 16
            && ulong.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var id)
            && id != 0);

    public static SettingRule Retention { get; } = new(
        $"a whole number from 0 to {RetentionText.NumberMax}, or a duration from 1s to 87600h, such as 30m or 1h30m",
        RetentionText.IsValid);

    public static SettingRule ClientUrl { get; } = new(
        "http://host:port or unix://path, or the same with https or unixs, such as http://10.0.0.1:2379",
        text => text.Split("://", 2) is ["unix" or "unixs", not ""]
            || (text.Split("://", 2) is ["http" or "https", var rest] && NamedEndpoint.IsAddress(rest)));

    /// <summary>The inclusive bounds of a numeric rule.</summary>
    public (int Low, int High) Range { get; private init; }

    /// <summary>Brings a value into the one spelling that <see cref="IsValid"/> takes.</summary>
    public Func<string, string> Normalize { get; private init; } = text => text;

    /// <summary>A duration in a range, its ends included.</summary>
    public static SettingRule Duration(string low, string high) => new(
        $"a duration from {low} to {high}, such as 5s or 1m30s",
        text => DurationText.TryParse(text, out var time) && time >= DurationText.Parse(low) && time <= DurationText.Parse(high));

    /// <summary>A whole number in a range, its ends included.</summary>
    public static SettingRule Number(int low, int high) => new(
        $"a whole number from {low} to {high}",
        text => int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number >= low
            && number <= high)
    {
        Range = (low, high),
        Normalize = Spellings.ToWholeNumber,
    };

    public static SettingRule OneOf(params IReadOnlyList<string> words) => new(
        $"{string.Join(", ", words.SkipLast(1))} or {words[^1]}", words.Contains);

    /// <summary>Whether an address stands for all of a machine's addresses; no client can connect to such an address.</summary>
    public static bool IsUnspecified(string address) =>
        IPAddress.TryParse(address, out var parsed) && (parsed.Equals(IPAddress.Any) || parsed.Equals(IPAddress.IPv6Any));

    private static bool IsName(string text) =>
        text.Length is > 0 and <= NameCharactersMax
        && text.All(character => char.IsAsciiLetterLower(character) || char.IsAsciiDigit(character) || character == '-')
        && text[0] != '-'
        && text[^1] != '-';
}
