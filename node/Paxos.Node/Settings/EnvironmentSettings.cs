namespace Paxos.Node.Settings;

/// <summary>Settings from environment variables.</summary>
internal static class EnvironmentSettings
{
    /// <summary>Variables with our prefix that belong to paxosctl, which may run in the same shell.</summary>
    private static readonly string[] PaxosctlVariables = ["PAXOS_ENDPOINTS", "PAXOS_NODE_BINARY"];

    /// <summary>Reads every variable that begins with <see cref="Setting.EnvironmentPrefix"/>.</summary>
    public static IReadOnlyList<SettingValue> Read(IReadOnlyDictionary<string, string> environment, SettingErrors errors)
    {
        var values = new List<SettingValue>();
        var names = environment.Keys
            .Where(name => name.StartsWith(Setting.EnvironmentPrefix, StringComparison.Ordinal) && !PaxosctlVariables.Contains(name))
            .Where(name => !ServiceLinks.Contains(name, environment[name]))
            .Order(StringComparer.Ordinal);
        foreach (var name in names)
        {
            var setting = SettingTable.All.FirstOrDefault(
                candidate => candidate.EnvironmentName == name || candidate.UnderAlias?.EnvironmentName == name);
            if (setting is null)
            {
                var known = SettingTable.All.Select(candidate => candidate.EnvironmentName);
                errors.AddUnknown("setting", name, known, "environment");
                continue;
            }

            if (values.Find(earlier => earlier.Setting == setting) is { } first)
            {
                errors.Add($"{setting.Name} must be given once. It is given as {name} and as the {first.Source}; unset one of them.");
                continue;
            }

            values.Add(SettingValue.Parse(setting, [environment[name]], $"environment variable {name}"));
        }

        return values;
    }
}
