using System.Text.RegularExpressions;

namespace Paxos.Backup.Storage;

/// <summary>The settings in AWS's files <c>config</c> and <c>credentials</c>, or in a shell's variables. The last value wins.</summary>
/// <param name="source">Where they are from, for messages.</param>
internal sealed partial class AwsProfiles(string source)
{
    /// <summary>The default profile, which also gets the settings before the first section.</summary>
    public const string Default = "default";

    private const string Quoted = """'(?<literal>[^']*)'|"(?<escaped>(\\.|[^"\\])*)(")""";

    private readonly SortedDictionary<string, Dictionary<string, string>> sections = new(StringComparer.Ordinal);

    public string Source => source;

    /// <summary>The profiles that have a setting.</summary>
    public IReadOnlyList<string> Names => [.. sections.Keys.Where(name => name.Split(' ') is not ["services" or "sso-session", _, ..])];

    /// <param name="name">Case-insensitive. A nested setting is <c>OUTER.INNER</c>.</param>
    /// <returns>Null if it is absent or empty.</returns>
    public string? Find(string section, string name) =>
        sections.GetValueOrDefault(section)?.GetValueOrDefault(name) is { Length: > 0 } value ? value : null;

    public void Set(string section, string name, string value)
    {
        sections.TryAdd(section, new(StringComparer.OrdinalIgnoreCase));
        sections[section][name] = value;
    }

    /// <summary>Adds the settings of a file. Lines of any other form are skipped, as a script's commands are.</summary>
    public void Add(string text)
    {
        var section = Default;
        (string Name, int Indent)? parentSetting = null;
        foreach (var line in text.Split('\n').Select(line => line.TrimEnd()))
        {
            if (Header().Match(line) is { Success: true } header)
            {
                section = header.Groups["name"].Value.Trim('"', '\'');
                parentSetting = null;
            }
            else if (Export().Matches(line) is { Count: > 0 } exports)
            {
                exports.ToList().ForEach(export => Set(section, export.Groups["name"].Value, ValueOf(export)));
            }
            else if (Assignment().Match(line) is { Success: true } pair)
            {
                var name = pair.Groups["name"].Value;
                var indent = pair.Groups["indent"].Length;
                if (indent > parentSetting?.Indent)
                {
                    name = $"{parentSetting.Value.Name}.{name}";
                }
                else
                {
                    parentSetting = ValueOf(pair).Length == 0 ? (name, indent) : null;
                }

                Set(section, name, ValueOf(pair));
            }
        }
    }

    private static string ValueOf(Match pair) =>
        pair.Groups["escaped"] is { Success: true } escaped ? Escape().Replace(escaped.Value, "$1") : pair.Groups["literal"].Value;

    [GeneratedRegex(@"^\s*\[\s*(profile\s+)?(?<name>[^\]]+?)\s*\]")]
    private static partial Regex Header();

    // A shell allows several exports on a line, so each match starts where the last one ended.
    [GeneratedRegex($@"\G(^\s*export\s+|(?!^)[\s;]+(export\s+)?)(?<name>\w+)=({Quoted}|(?<literal>[^\s;]+))")]
    private static partial Regex Export();

    // A comment starts only after a space, so a secret may contain '#' or ';'. The name may follow a word such as 'set', or '$env:'.
    [GeneratedRegex($@"^(?<indent>\s*)([-\w]+\s+)*(\$[Ee]nv:)?(?<name>\w+)\s*[=:](\s*(({Quoted});?|(?<literal>.+?)))??(\s+[#;].*)?$")]
    private static partial Regex Assignment();

    [GeneratedRegex("""\\(["\\$`])""")]
    private static partial Regex Escape();
}
