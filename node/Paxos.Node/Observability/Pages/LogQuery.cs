using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace Paxos.Node.Observability.Pages;

/// <summary>The query of <c>/logs</c> and <c>/logs/stream</c>.</summary>
/// <param name="After">Only lines with a higher sequence number; null if not given.</param>
/// <param name="Instance">The id of the process run that <paramref name="After"/> refers to; null if not given.</param>
/// <param name="Level">Only lines of at least this level.</param>
internal sealed record LogQuery(long? After, string? Instance, LogLevel Level)
{
    private const int ShownCharactersMax = 100;

    private static readonly IReadOnlyList<LogLevel> Levels =
    [
        LogLevel.Trace, LogLevel.Debug, LogLevel.Information, LogLevel.Warning, LogLevel.Error, LogLevel.Critical,
    ];

    /// <summary>Parses a query; false, with the value and the rule it breaks in <paramref name="error"/>, where it is invalid.</summary>
    public static bool TryParse(
        IQueryCollection query, [NotNullWhen(true)] out LogQuery? parsed, [NotNullWhen(false)] out string? error)
    {
        parsed = null;
        long? after = null;
        string? instance = null;
        var level = LogLevel.Trace;
        error = null;
        foreach (var (name, values) in query)
        {
            var value = values.Count == 1 ? values[0] ?? "" : "";
            error = (name, values.Count) switch
            {
                (_, not 1) => $"{Truncate(name)} may be given once. It is given {values.Count} times.",
                ("after", _) => ParseAfter(value, out after),
                ("instance", _) => ParseInstance(value, out instance),
                ("level", _) => ParseLevel(value, out level),
                _ => $"The query may hold after, instance and level. It holds \"{Truncate(name)}\".",
            };
            if (error is not null)
            {
                return false;
            }
        }

        parsed = new LogQuery(after, instance, level);
        return true;
    }

    /// <summary>
    /// The sequence number to resume after. Null if the query refers to a process run other than <paramref name="current"/>, because the
    /// reader has then seen no line of this run.
    /// </summary>
    public long? AfterInInstance(string current) => Instance is null || Instance == current ? After : null;

    private static string? ParseAfter(string value, out long? after)
    {
        var isNumber = long.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        after = number;
        return isNumber && number < long.MaxValue
            ? null
            : $"after must be a whole number from 0 to {long.MaxValue - 1}. It is \"{Truncate(value)}\".";
    }

    private static string? ParseInstance(string value, out string? instance)
    {
        instance = value;
        return value.Length is > 0 and <= 32 && value.All(char.IsAsciiHexDigitLower)
            ? null
            : $"instance must be 1 to 32 lower-case hexadecimal digits. It is \"{Truncate(value)}\".";
    }

    private static string? ParseLevel(string value, out LogLevel level)
    {
        level = Levels.FirstOrDefault(known => value.Equals(known.ToString(), StringComparison.OrdinalIgnoreCase), LogLevel.None);
        return level != LogLevel.None ? null : $"level must be one of {string.Join(", ", Levels)}. It is \"{Truncate(value)}\".";
    }

    private static string Truncate(string value) =>
        value.Length <= ShownCharactersMax ? value : $"{value.AsSpan(0, ShownCharactersMax)}…";
}
