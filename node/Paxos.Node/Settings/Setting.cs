namespace Paxos.Node.Settings;

/// <summary>One setting of the node: its names (option, variable, file key), unit, default and validation rule.</summary>
/// <param name="Name">In words with hyphens; the command line's option is this with two hyphens in front.</param>
/// <param name="Unit">What its value is, for help: a unit or a form.</param>
/// <param name="Default">Its value when no source has it; null when there is none.</param>
/// <param name="Rule">What each of its values must be.</param>
/// <param name="Help">What it is for, as the end of a sentence without a full stop.</param>
internal sealed record Setting(string Name, string Unit, string? Default, SettingRule Rule, string Help)
{
    /// <summary>What every environment variable of a setting begins with.</summary>
    public const string EnvironmentPrefix = "PAXOS_";

    /// <summary>Whether it holds several values, with commas between them or as a YAML sequence.</summary>
    public bool IsList { get; init; }

    /// <summary>Whether its option without a value means <c>true</c>.</summary>
    public bool IsSwitch { get; init; }

    /// <summary>Whether it may appear in a settings file; only the file's own path may not.</summary>
    public bool IsInFile { get; init; } = true;

    /// <summary>Describes the default in the help text where it is no fixed value.</summary>
    public string? DefaultText { get; init; }

    /// <summary>Another name of its variable and file key, which our tools have written into pods, stacks and files.</summary>
    public string? Alias { get; init; }

    /// <summary>The setting under its alias; null if it has none.</summary>
    public Setting? UnderAlias => Alias is null ? null : this with { Name = Alias, Alias = null };

    public string OptionName => $"--{Name}";

    public string EnvironmentName => EnvironmentPrefix + Name.ToUpperInvariant().Replace('-', '_');

    public string FileKey
    {
        get
        {
            var words = Name.Split('-');
            return words[0] + string.Concat(words.Skip(1).Select(word => char.ToUpperInvariant(word[0]) + word[1..]));
        }
    }
}

/// <summary>The value of a setting from one source.</summary>
/// <param name="Setting">Which one.</param>
/// <param name="Items">Its values: one, or any number where it is a list.</param>
/// <param name="Source">Where it was given, for errors.</param>
internal sealed record SettingValue(Setting Setting, IReadOnlyList<string> Items, string Source)
{
    /// <summary>A value from a source that writes lists with commas.</summary>
    public static SettingValue Parse(Setting setting, IEnumerable<string> texts, string source) => new(
        setting,
        setting.IsList
            ? [.. texts.SelectMany(text => text.Split(',')).Select(item => item.Trim())]
            : [.. texts.Select(setting.Rule.Normalize)],
        source);
}
