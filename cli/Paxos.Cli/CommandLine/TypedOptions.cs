using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Paxos.Api.Text;

namespace Paxos.Cli.CommandLine;

/// <summary>
/// Creates validated command-line options. Their error messages state the option, the allowed values and the given value.
/// </summary>
internal static class TypedOptions
{
    private static readonly TimeSpan DurationMax = TimeSpan.FromHours(24);

    public static Option<long> Number(string name, string description, long low, long high, long? fallback = null)
    {
        return new Option<long>(name)
        {
            Description = description,
            HelpName = "N",
            DefaultValueFactory = fallback is { } number ? _ => number : null,
            CustomParser = result => ParseNumber(result, name, low, high),
        };
    }

    /// <summary>A number; null if the option is not given.</summary>
    public static Option<int?> OptionalNumber(string name, string description, int low, int high) =>
        new(name) { Description = description, HelpName = "N", CustomParser = result => (int)ParseNumber(result, name, low, high) };

    /// <summary>The <c>--file</c> option, which names a PaxosCluster manifest.</summary>
    public static Option<string> Resource() => new("--file", "-f")
    {
        Description = "A PaxosCluster as YAML; - reads standard input.",
        HelpName = "FILE",
        Required = true,
    };

    /// <summary>A duration above zero; null if the option is not given.</summary>
    public static Option<TimeSpan?> Duration(string name, string description) =>
        Duration(name, description, TimeSpan.FromTicks(1), "above zero");

    /// <summary>A duration that may be zero; null if the option is not given.</summary>
    public static Option<TimeSpan?> DurationOrZero(string name, string description) =>
        Duration(name, description, TimeSpan.Zero, "of zero or more");

    private static Option<TimeSpan?> Duration(string name, string description, TimeSpan minimum, string minimumText) => new(name)
    {
        Description = description,
        HelpName = "DURATION",
        CustomParser = result =>
        {
            var text = result.Tokens[0].Value;
            if (DurationText.TryParse(text, out var duration) && duration >= minimum && duration <= DurationMax)
            {
                return duration;
            }

            result.AddError(
                $"{name} must be a duration {minimumText} and at most 24h, such as 500ms, 10s or 1m30s. It is '{text}'.");
            return null;
        },
    };

    /// <summary>An option whose value is an enum member's name in lower case. The default is the member with the value 0.</summary>
    public static Option<T> Choice<T>(string name, string[] aliases, string description)
        where T : struct, Enum
    {
        var words = ChoiceNames<T>();
        return new Option<T>(name, aliases)
        {
            Description = $"{description} [default: {words[0]}]",
            HelpName = string.Join('|', words),
            CustomParser = result => ParseChoice<T>(result, name) ?? default,
        };
    }

    /// <summary>An option whose value is an enum member's name in lower case; null if the option is not given.</summary>
    public static Option<T?> OptionalChoice<T>(string name, string[] aliases, string helpName, string description)
        where T : struct, Enum => new(name, aliases)
        {
            Description = description,
            HelpName = helpName,
            CustomParser = result => ParseChoice<T>(result, name),
        };

    private static string[] ChoiceNames<T>()
        where T : struct, Enum => [.. Enum.GetNames<T>().Select(word => word.ToLowerInvariant())];

    private static T? ParseChoice<T>(ArgumentResult result, string name)
        where T : struct, Enum
    {
        var words = ChoiceNames<T>();
        var text = result.Tokens[0].Value;
        if (words.Contains(text, StringComparer.Ordinal))
        {
            return Enum.Parse<T>(text, ignoreCase: true);
        }

        result.AddError($"{name} must be one of {string.Join(", ", words)}. It is '{text}'.{WordSuggestion.Suggest(text, words)}");
        return null;
    }

    private static long ParseNumber(ArgumentResult result, string name, long low, long high)
    {
        var text = result.Tokens[0].Value;
        if (long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            && number >= low && number <= high)
        {
            return number;
        }

        result.AddError($"{name} must be a whole number from {low} to {high}. It is '{text}'.");
        return low;
    }
}
