using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Paxos.Primitives;

namespace Paxos.Node.Settings;

/// <summary>The raw settings: for each, the value from the source with the highest precedence, or the default.</summary>
internal sealed class GivenSettings
{
    private readonly Dictionary<Setting, SettingValue> values = [];

    /// <summary>Reads the command line, then the environment, then the settings file if one is named.</summary>
    public GivenSettings(IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string> environment, SettingErrors errors)
    {
        Merge(new CommandLineSettings().Read(arguments, errors), errors);
        Merge(EnvironmentSettings.Read(environment, errors), errors);
        if (TryGet(SettingTable.Config, out var config))
        {
            var inFile = FileSettings.Read(config.Items[0], errors);
            IsComplete = inFile is not null;
            Merge(inFile ?? [], errors);
        }
    }

    /// <summary>Whether all sources could be read, so that a setting which none has is really missing.</summary>
    public bool IsComplete { get; } = true;

    /// <summary>Whether a source has the setting.</summary>
    public bool Has(Setting setting) => values.ContainsKey(setting);

    /// <summary>The setting as the source with the highest precedence has it.</summary>
    public bool TryGet(Setting setting, [NotNullWhen(true)] out SettingValue? value) => values.TryGetValue(setting, out value);

    /// <summary>The setting's values; none when there is no default either.</summary>
    public IReadOnlyList<string> Items(Setting setting)
    {
        if (values.TryGetValue(setting, out var value))
        {
            return value.Items;
        }

        return setting.Default is { } fallback ? [fallback] : [];
    }

    /// <summary>The setting's only value, or null.</summary>
    public string? Optional(Setting setting) => Items(setting) is [var text, ..] ? text : null;

    /// <summary>The value of a setting that is known to be set or to have a default.</summary>
    public string Text(Setting setting) => Items(setting)[0];

    /// <summary>Like <see cref="Text"/>, parsed as an integer.</summary>
    public int Number(Setting setting) => int.Parse(Text(setting), NumberStyles.None, CultureInfo.InvariantCulture);

    /// <summary>The setting's values as nodes with their addresses.</summary>
    public IReadOnlyList<NamedEndpoint> Endpoints(Setting setting) =>
        [.. Items(setting).Select(text => NamedEndpoint.TryParse(text, out var endpoint) ? endpoint : throw new FormatException(text))];

    public IReadOnlyList<int> ClientPorts() =>
        [.. Items(SettingTable.ClientPorts).Select(text => int.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture))];

    public bool HasRole(Role role) => Items(SettingTable.Role).Contains(NodeOptions.NameOf(role));

    /// <summary>Checks a value, and puts it in the place of whatever the sources have.</summary>
    public void Override(SettingValue value, SettingErrors errors)
    {
        values.Remove(value.Setting);
        Merge([value], errors);
    }

    /// <summary>Adds the values that no source of higher precedence has set. All values are validated, even overridden ones.</summary>
    private void Merge(IEnumerable<SettingValue> sourceValues, SettingErrors errors)
    {
        foreach (var value in sourceValues)
        {
            foreach (var item in value.Items.Where(item => !value.Setting.Rule.IsValid(item)))
            {
                errors.Add($"{value.Setting.Name} must be {value.Setting.Rule.Requirement}. It is \"{item}\" ({value.Source}).");
            }

            if (value.Setting.IsList && value.Items.Distinct(StringComparer.Ordinal).Count() != value.Items.Count)
            {
                errors.Add($"{value.Setting.Name} must not contain duplicates. It is {string.Join(',', value.Items)} ({value.Source}).");
            }

            values.TryAdd(value.Setting, value);
        }
    }
}
