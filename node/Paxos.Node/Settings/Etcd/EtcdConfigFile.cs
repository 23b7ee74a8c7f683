using YamlDotNet.RepresentationModel;

namespace Paxos.Node.Settings.Etcd;

/// <summary>etcd's configuration file. Its keys are the names of the flags, apart from a few sections.</summary>
internal static class EtcdConfigFile
{
    private static readonly string[] Sections =
        ["client-transport-security", "peer-transport-security", "discovery-config", "socket-options"];

    /// <summary>The keys that have a value, named as their flags are.</summary>
    public static IEnumerable<(string Key, string Text, string Source)> Read(string path, SettingErrors errors)
    {
        var entries = Entries(FileSettings.Load("--config-file", path, errors)).SelectMany(entry =>
            entry.Value is YamlMappingNode section && Sections.Contains(entry.Key)
                ? Entries(section).SelectMany(Flatten).Select(inner => (Key: FlagName(entry.Key, inner.Key), inner.Value))
                : [entry]);
        foreach (var (key, value) in entries)
        {
            var source = FileSettings.FormatPosition(path, value.Start);
            var items = (value as YamlSequenceNode)?.Children ?? [value];
            if (Sections.Contains(key))
            {
                errors.Add($"{source}: '{key}' must be a mapping.");
            }
            else if (items.Any(item => item is not YamlScalarNode) && EtcdFlagTable.Find(key) is not null)
            {
                errors.Add($"{source}: '{key}' must be one value or a sequence of texts.");
            }
            else
            {
                yield return (key, string.Join(',', items.OfType<YamlScalarNode>().Select(item => item.Value)), source);
            }
        }
    }

    /// <summary>In the file a duration is a number of nanoseconds, and a switch has the words of YAML 1.1.</summary>
    public static string ToFlagValue(EtcdFlag flag, string text) => (flag.Type, text.ToLowerInvariant()) switch
    {
        (EtcdFlagType.Duration, not "") when text.All(char.IsAsciiDigit) => $"{text}ns",
        (EtcdFlagType.Switch, "y" or "yes" or "on") => "true",
        (EtcdFlagType.Switch, "n" or "no" or "off") => "false",
        _ => text,
    };

    // Go matches the keys in any case.
    private static IEnumerable<(string Key, YamlNode Value)> Entries(YamlMappingNode mapping) => mapping.Children
        .Where(entry => !FileSettings.IsEmpty(entry.Value))
        .Select(entry => ((entry.Key as YamlScalarNode)?.Value?.ToLowerInvariant() ?? "", entry.Value));

    // The section of the discovery service has two sections of its own.
    private static IEnumerable<(string Key, YamlNode Value)> Flatten((string Key, YamlNode Value) entry) =>
        entry is ("secure" or "auth", YamlMappingNode section) ? Entries(section) : [entry];

    private static string FlagName(string section, string key) => (section.Split('-')[0], key) switch
    {
        (var side, "allowed-cn" or "allowed-hostname") => $"{side}-cert-{key}",
        ("discovery", "username") => "discovery-user",
        ("client", _) => key,
        var (side, _) => key.StartsWith($"{side}-", StringComparison.Ordinal) ? key : $"{side}-{key}",
    };
}
