using System.Globalization;
using Paxos.Api.Text;

namespace Paxos.Node.Settings.Etcd;

/// <summary>
/// Parses the etcd flags that the user provided: from a configuration file, or else the command line and the environment.
/// </summary>
internal sealed class GivenFlags
{
    private const string ConfigFile = "config-file";
    private const string CommandLine = "command line";

    /// <summary>Variables that are not flags, but control etcd's self-checks. They are ignored.</summary>
    private static readonly string[] SelfCheckVariables = ["ETCD_UNSUPPORTED_ARCH", "ETCD_VERIFY"];

    private readonly Dictionary<EtcdFlag, (string Text, string Source)> values = [];

    // The names on the command line, which may begin with experimental-.
    private readonly Dictionary<EtcdFlag, string> spellings = [];

    public GivenFlags(IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string> environment)
    {
        Bitnami = new BitnamiVariables(environment);
        ReadArguments(arguments);
        var path = Has(ConfigFile) ? Text(ConfigFile) : environment.GetValueOrDefault(EtcdFlag.VariableOf(ConfigFile), Bitnami.ConfigFile);
        if (WantsHelp || IsOn("version"))
        {
            return;
        }

        if (path.Length > 0)
        {
            ReadFile(path, environment);
        }
        else
        {
            ReadEnvironment(environment);
        }

        Report(EtcdFlagSupport.NoEffect, (_, names, note) => Warnings.Add($"No effect: {names}. {note}."));
        Bitnami.Check(Variables(environment).Where(variable => variable.Flag is null).Select(variable => variable.Name), Errors);
    }

    public BitnamiVariables Bitnami { get; }

    public bool WantsHelp { get; private set; }

    public SettingErrors Errors { get; } = new();

    /// <summary>Warnings about flags that are ignored or adjusted.</summary>
    public List<string> Warnings { get; } = [];

    public bool Has(string name) => values.ContainsKey(Flag(name));

    /// <summary>The flag's value, or its default.</summary>
    public string Text(string name) => values.TryGetValue(Flag(name), out var value) ? value.Text : Flag(name).Default;

    public string[] Items(string name) =>
        [.. Text(name).Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Distinct()];

    public long Number(string name) => long.Parse(Text(name), CultureInfo.InvariantCulture);

    public bool IsOn(string name) => Text(name) == "true";

    public string Source(string name) => values.TryGetValue(Flag(name), out var value) ? value.Source : "the default";

    /// <summary>Reports a value, or one <paramref name="item"/> of it, that breaks a rule.</summary>
    public void Reject(string name, string requirement, string? item = null) =>
        Errors.Add($"--{name} must be {requirement}. It is \"{item ?? Text(name)}\" ({Source(name)}).");

    public void SetDiscovered(string members) => Set(Flag("initial-cluster"), members, "the discovery service");

    /// <summary>Reports the refused flags: with an error where etcd would act on them, and otherwise with a warning.</summary>
    public void CheckRefused(Func<string, bool> wouldAct) => Report(EtcdFlagSupport.Refused, (flag, names, note) =>
    {
        if (wouldAct(flag.Name))
        {
            Errors.Add($"Not supported: {names}. {note}.");
        }
        else
        {
            Warnings.Add($"No effect: {names}. It would change nothing in etcd either.");
        }
    });

    private static EtcdFlag Flag(string name) => EtcdFlagTable.Find(name) ?? throw new ArgumentException(name, nameof(name));

    private static string Suggest(string word, Func<string, string> formatName) =>
        WordSuggestion.Suggest(word, EtcdFlagTable.All.Select(flag => formatName(flag.Name)));

    private static IEnumerable<(string Name, string Text, EtcdFlag? Flag)> Variables(IReadOnlyDictionary<string, string> environment) =>
        environment
            .Where(variable => variable.Key.StartsWith(EtcdFlag.EnvironmentPrefix, StringComparison.Ordinal) && variable.Value.Length > 0)
            .Where(variable => !SelfCheckVariables.Contains(variable.Key) && !ServiceLinks.Contains(variable.Key, variable.Value))
            .Where(variable => !BitnamiVariables.Contains(variable.Key))
            .OrderBy(variable => variable.Key, StringComparer.Ordinal)
            .Select(variable => (variable.Key, variable.Value,
                EtcdFlagTable.Find(variable.Key[EtcdFlag.EnvironmentPrefix.Length..].ToLowerInvariant().Replace('_', '-'))));

    // Go's flag syntax: one or two hyphens, and the value after '=' or as the next argument. If a flag is repeated, the last value wins.
    private void ReadArguments(IReadOnlyList<string> arguments)
    {
        var remaining = new Queue<string>(arguments);
        while (remaining.TryDequeue(out var argument) && !(argument == "--" && remaining.Count == 0))
        {
            if (argument is not ['-', _, ..] or "--")
            {
                Errors.Add(argument is "gateway" or "grpc-proxy"
                    ? $"etcd's subcommand '{argument}' is not supported. For a proxy run 'paxos-node --role client'."
                    : $"'{argument}' is not a valid flag. Write flags as --name=value; a switch takes its value only after '='.");
                return;
            }

            var parts = argument[(argument[1] == '-' ? 2 : 1)..].Split('=', 2);
            WantsHelp = parts[0] is "h" or "help";
            if (WantsHelp)
            {
                return;
            }

            if (EtcdFlagTable.Find(parts[0]) is not { } flag)
            {
                var hint = Suggest($"--{parts[0]}", name => $"--{name}");
                Errors.Add($"flag provided but not defined: -{parts[0]}.{hint} 'paxos-node etcd --help' lists all.");
                return;
            }

            var impliedValue = flag.Type is EtcdFlagType.Switch or EtcdFlagType.Obsolete ? "true" : null;
            var text = parts is [_, var attached] ? attached : impliedValue;
            if (text is null && !remaining.TryDequeue(out text))
            {
                Errors.Add($"--{parts[0]} needs a value: {flag.Requirement} (command line).");
                return;
            }

            if (!spellings.TryAdd(flag, parts[0]) && spellings[flag] != parts[0])
            {
                Errors.Add($"cannot set --{EtcdFlagTable.Experimental}{flag.Name} and --{flag.Name} at the same time. Keep the second.");
            }

            Set(flag, text, CommandLine);
        }
    }

    private void ReadEnvironment(IReadOnlyDictionary<string, string> environment)
    {
        bool IsSet(string name) => environment.GetValueOrDefault(name, "").Length > 0;
        foreach (var (name, text, flag) in Variables(environment))
        {
            // Container images set ETCD_VERSION, which must not be read as --version.
            if (flag is null or { Name: "version" })
            {
                Warnings.Add($"The environment variable {name} is not used.{(flag is null ? Suggest(name, EtcdFlag.VariableOf) : "")}");
            }
            else if (spellings.TryGetValue(flag, out var spelling) && EtcdFlag.VariableOf(spelling) == name)
            {
                Errors.Add($"The environment variable {name} conflicts with --{spelling} ({CommandLine}). Give only one of them.");
            }
            else if (spelling is not null || (name != EtcdFlag.VariableOf(flag.Name) && IsSet(EtcdFlag.VariableOf(flag.Name))))
            {
                // Most versions of etcd know only one of the two spellings.
                Warnings.Add($"The environment variable {name} is not used: --{flag.Name} is also given in its other spelling.");
            }
            else
            {
                Set(flag, text, $"environment variable {name}");
            }
        }

        foreach (var (name, text) in Bitnami.FindDefaults())
        {
            values.TryAdd(Flag(name), (text, "the default of Bitnami's image"));
        }
    }

    private void ReadFile(string path, IReadOnlyDictionary<string, string> environment)
    {
        var unused = values.Keys.Where(flag => flag.Name != ConfigFile).Select(flag => $"--{flag.Name}")
            .Concat(Variables(environment).Where(variable => variable.Flag?.Name != ConfigFile).Select(variable => variable.Name))
            .ToList();
        if (unused.Count > 0)
        {
            Warnings.Add($"Not used, because the configuration file {path} replaces all flags and variables: {string.Join(", ", unused)}.");
        }

        values.Clear();
        foreach (var (key, text, source) in EtcdConfigFile.Read(path, Errors))
        {
            if (EtcdFlagTable.Find(key) is { Name: not "version" } flag)
            {
                Set(flag, EtcdConfigFile.ToFlagValue(flag, text), source);
            }
            else
            {
                Warnings.Add($"The key '{key}' is not used ({source}).{Suggest(key, name => name)}");
            }
        }
    }

    private void Set(EtcdFlag flag, string text, string source)
    {
        switch (flag.Normalize(text))
        {
            // A version of etcd that lacks the flag runs with any value in its variable or key.
            case null when source != CommandLine && (flag.Support == EtcdFlagSupport.NoEffect || flag.Name == "debug"):
                Warnings.Add($"--{flag.Name} is not used: it must be {flag.Requirement} ({source}).");
                break;
            case null:
                Errors.Add($"--{flag.Name} must be {flag.Requirement}. It is \"{text}\" ({source}).");
                break;
            case "":
                values.Remove(flag);
                break;
            case var value:
                values[flag] = (value, source);
                break;
        }
    }

    // Flags with the same note share a message. It omits the values, because some are secrets.
    private void Report(EtcdFlagSupport support, Action<EtcdFlag, string, string> report)
    {
        var given = values.Where(value => value.Key.Support == support && value.Value.Text != value.Key.Default);
        foreach (var group in given.GroupBy(value => value.Key.Note))
        {
            report(group.First().Key, string.Join(", ", group.Select(value => $"--{value.Key.Name} ({value.Value.Source})")), group.Key);
        }
    }
}
