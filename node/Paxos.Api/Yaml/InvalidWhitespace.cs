using System.Text.RegularExpressions;
using YamlDotNet.Core;

namespace Paxos.Api.Yaml;

/// <summary>
/// Detects tabs and no-break spaces where YAML requires spaces, as editors and web pages leave them. The parser's own error points to a
/// different line.
/// </summary>
internal static partial class InvalidWhitespace
{
    /// <summary>An error that points to such a character; null if none caused the failure.</summary>
    /// <param name="fromLine">Where the last value that was read begins.</param>
    /// <param name="tryParse">Parses a text and returns its error, or null if it is valid.</param>
    public static YamlException? Explain(string text, YamlException failure, long fromLine, Func<string, YamlException?> tryParse)
    {
        var lines = text.Split('\n');
        var lineIndex = Array.FindIndex(lines, (int)Math.Clamp(fromLine - 1, 0, lines.Length - 1), BadWhitespace().IsMatch);

        // The whitespace is not the cause if the same error remains after replacing it with spaces.
        if (lineIndex < 0 || (tryParse(BadWhitespace().Replace(text, " ")) is { } retried && retried.Message == failure.Message))
        {
            return null;
        }

        var found = BadWhitespace().Match(lines[lineIndex]);
        var position = new Mark(0, lineIndex + 1, found.Index + 1);
        var characterName = found.Value == "\t" ? "a tab" : "a no-break space (U+00A0)";
        return new YamlException(position, position, $"found {characterName} where YAML allows only spaces. Replace it.");
    }

    // Matches in the indentation, and after a key's colon or a list item's hyphen. The length bounds keep long lines cheap.
    [GeneratedRegex(@"[\t\u00A0](?<=^[ \t\u00A0]{1,200})|\u00A0(?<=:.|^ {0,200}-.)", RegexOptions.Multiline)]
    private static partial Regex BadWhitespace();
}
