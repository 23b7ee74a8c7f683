using System.Globalization;
using Paxos.Api.Text;

namespace Paxos.Node.Settings.Etcd;

/// <summary>One flag of etcd's server, and what this node does with it.</summary>
/// <param name="Name">Without hyphens in front.</param>
/// <param name="Type">What its value is.</param>
/// <param name="Default">
/// For a supported flag, its default. For a refused flag, the value that turns the feature off and is therefore accepted.
/// </param>
internal sealed record EtcdFlag(string Name, EtcdFlagType Type, string Default = "")
{
    public const string EnvironmentPrefix = "ETCD_";

    public EtcdFlagSupport Support { get; init; }

    /// <summary>What it does, why it has no effect, or what to do instead; sentences without the last full stop.</summary>
    public string Note { get; init; } = "";

    public string Requirement => Type switch
    {
        EtcdFlagType.Switch => "true or false",
        EtcdFlagType.Number => "a whole number",
        EtcdFlagType.Duration => "a duration with its unit, such as 5s or 1m30s",
        _ => "a text",
    };

    public static string VariableOf(string name) => EnvironmentPrefix + name.ToUpperInvariant().Replace('-', '_');

    /// <summary>The value in canonical form; null if Go's flag parser would reject it.</summary>
    public string? Normalize(string text) => Type switch
    {
        EtcdFlagType.Switch => text switch
        {
            "1" or "t" or "T" or "true" or "TRUE" or "True" => "true",
            "0" or "f" or "F" or "false" or "FALSE" or "False" => "false",
            _ => null,
        },
        EtcdFlagType.Number => ParseNumber(text)?.ToString(CultureInfo.InvariantCulture),
        EtcdFlagType.Duration when !DurationText.TryParse(StripSign(text), out _) => null,
        EtcdFlagType.Duration => text.StartsWith('-') ? "0" : StripSign(text),
        _ => text,
    };

    private static string StripSign(string text) => text is ['-' or '+', .. var rest] ? rest : text;

    // Go's flags take the literals of the language: 0x10, 0o20, 020, 0b10000, 1_000.
    private static long? ParseNumber(string text)
    {
        var (radix, digits) = StripSign(text).Replace("_", "", StringComparison.Ordinal) switch
        {
            ['0', 'x' or 'X', .. var rest] => (16, rest),
            ['0', 'o' or 'O', .. var rest] => (8, rest),
            ['0', 'b' or 'B', .. var rest] => (2, rest),
            var all => (all.StartsWith('0') ? 8 : 10, all),
        };
        try
        {
            return (long)Math.Min(Convert.ToUInt64(digits, radix), long.MaxValue) * (text.StartsWith('-') ? -1 : 1);
        }
        catch (Exception failure) when (failure is FormatException or OverflowException or ArgumentException)
        {
            return null;
        }
    }
}

internal enum EtcdFlagType
{
    Text,

    /// <summary>A boolean flag: true if given without a value. It never consumes the next argument.</summary>
    Switch,
    Number,
    Duration,

    /// <summary>Stands alone like a switch, and takes any value after '='.</summary>
    Obsolete,
}

internal enum EtcdFlagSupport
{
    Honoured,

    /// <summary>Accepted with a warning, because clients see no difference, or it only tunes etcd's internals.</summary>
    NoEffect,

    /// <summary>The node does not start where etcd would act on the flag, because ignoring it would form a different cluster.</summary>
    Refused,
}
