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
    /// <param name="tryParse">Gives the failure of a text, or null.</param>
    public static YamlException? Explain(string text, YamlException failure, long fromLine, Func<string, YamlException?> tryParse)
    {
        var lines = text.Split('\n');
        var number = Array.FindIndex(lines, (int)Math.Clamp(fromLine - 1, 0, lines.Length - 1), Suspect().IsMatch);
        if (number < 0 || (tryParse(Suspect().Replace(text, " ")) is { } other && other.Message == failure.Message))
        {
            return null;
        }

        var found = Suspect().Match(lines[number]);
        var place = new Mark(0, number + 1, found.Index + 1);
        var what = found.Value == "\t" ? "a tab" : "a no-break space (U+00A0)";
        return new YamlException(place, place, $"found {what} where YAML allows only spaces. Replace it.");
    }

    // In the indentation, and after the colon of a name or the hyphen of an item. The bounds keep long lines cheap.
    [GeneratedRegex(@"[\t\u00A0](?<=^[ \t\u00A0]{1,200})|\u00A0(?<=:.|^ {0,200}-.)", RegexOptions.Multiline)]
    private static partial Regex Suspect();
}
