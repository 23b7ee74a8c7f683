using Paxos.Api.Yaml;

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
            entry.Value is DocumentMapping section && Sections.Contains(entry.Key)
                ? Entries(section).SelectMany(Flatten).Select(inner => (Key: FlagName(entry.Key, inner.Key), inner.Value))
                : [entry]);
        foreach (var (key, value) in entries)
        {
            var source = FileSettings.FormatPosition(path, value);
            var items = (value as DocumentSequence)?.Items ?? [value];
            if (Sections.Contains(key))
            {
                errors.Add($"{source}: '{key}' must be a mapping.");
            }
            else if (items.Any(item => item is not DocumentScalar) && EtcdFlagTable.Find(key) is not null)
            {
                errors.Add($"{source}: '{key}' must be one value or a sequence of texts.");
            }
            else
            {
                yield return (key, string.Join(',', items.OfType<DocumentScalar>().Select(item => item.Text)), source);
            }
        }
    }

    /// <summary>
    /// Converts a file value to flag syntax. In the file, durations are nanoseconds and booleans follow YAML 1.1 (yes, on).
    /// </summary>
    public static string ToFlagValue(EtcdFlag flag, string text) => (flag.Type, Spellings.ToWholeNumber(text)) switch
    {
        (EtcdFlagType.Duration, not "" and var number) when number.All(char.IsAsciiDigit) => $"{number}ns",
        (EtcdFlagType.Number, var number) => number,
        (EtcdFlagType.Switch, _) => Spellings.ToBoolean(text),
        _ => text,
    };

    // As in Go, keys match in any case, the last of several counts, and << merges another mapping.
    private static IEnumerable<(string Key, DocumentNode Value)> Entries(DocumentMapping? mapping) => (mapping?.Entries ?? [])
        .Select(entry => (Key: (entry.Key as DocumentScalar)?.Text.ToLowerInvariant() ?? "", entry.Value))
        .SelectMany(entry => entry is ("<<", DocumentMapping merged) && merged.Find("<<") is null ? Entries(merged) : [entry])
        .GroupBy(entry => entry.Key, (_, duplicates) => duplicates.Last())
        .Where(entry => entry.Value is not DocumentScalar { IsEmpty: true });

    // The section of the discovery service has two sections of its own.
    private static IEnumerable<(string Key, DocumentNode Value)> Flatten((string Key, DocumentNode Value) entry) =>
        entry is ("secure" or "auth", DocumentMapping section) ? Entries(section) : [entry];

    private static string FlagName(string section, string key) => (section.Split('-')[0], key) switch
    {
        (var prefix, "allowed-cn" or "allowed-hostname") => $"{prefix}-cert-{key}",
        ("discovery", "username") => "discovery-user",
        ("client", _) => key,
        var (prefix, _) => key.StartsWith($"{prefix}-", StringComparison.Ordinal) ? key : $"{prefix}-{key}",
    };
}
