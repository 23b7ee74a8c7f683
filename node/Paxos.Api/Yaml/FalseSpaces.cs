using System.Text.RegularExpressions;
using YamlDotNet.Core;

namespace Paxos.Api.Yaml;

/// <summary>
/// Tabs and no-break spaces where YAML wants spaces, as editors and web pages leave them. The parser stumbles lines away from them.
/// </summary>
internal static partial class FalseSpaces
{
    /// <summary>The failure at such a character; null if none is its cause.</summary>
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
        return new YamlException(place, place, $"here is {what}, where YAML takes only spaces. Replace it.");
    }

    // In the indentation, and behind the colon of a name or the hyphen of an item. The bounds keep long lines cheap.
    [GeneratedRegex(@"[\t\u00A0](?<=^[ \t\u00A0]{1,200})|\u00A0(?<=:.|^ {0,200}-.)", RegexOptions.Multiline)]
    private static partial Regex Suspect();
}
