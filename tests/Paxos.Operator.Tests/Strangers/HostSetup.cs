using System.Text.RegularExpressions;

namespace Paxos.Operator.Tests.Strangers;

/// <summary>What a deployment gives one machine, pod or container.</summary>
/// <param name="Command">A program of <see cref="IsolatedHost"/>, and its arguments.</param>
internal sealed partial record HostSetup(string Name, IReadOnlyList<string> Command)
{
    public IReadOnlyDictionary<string, string> Variables { get; init; } = new Dictionary<string, string>();

    /// <summary>The texts by their paths. A relative one is in the working folder.</summary>
    public IReadOnlyDictionary<string, string> Files { get; init; } = new Dictionary<string, string>();

    /// <summary>Null for any.</summary>
    public string? Address { get; init; }

    /// <summary>What DNS has for it besides its name.</summary>
    public IReadOnlyList<string> Aliases { get; init; } = [];

    /// <summary>The ports that an engine publishes beyond loopback; null if the network reaches all.</summary>
    public IReadOnlyList<int>? Published { get; init; }

    /// <summary>Whether it only calls a store.</summary>
    public bool IsClient => Command is ["etcdctl" or "paxosctl", ..] and not [_, "local", ..];

    public bool HasEtcdsFlags => Command.Take(2).Any(word => word == "etcd");

    /// <summary>The value of an option or its variable; "true" for a switch, and null if it is not given.</summary>
    public string? Setting(string name)
    {
        var words = Command.SelectMany(word => word.StartsWith("--", StringComparison.Ordinal) ? word.Split('=', 2) : [word]).ToList();
        if (words.IndexOf($"--{name}") is >= 0 and var index)
        {
            return words.ElementAtOrDefault(index + 1) is { } value && !value.StartsWith("--", StringComparison.Ordinal) ? value : "true";
        }

        var variable = name.ToUpperInvariant().Replace('-', '_');
        return Variables.GetValueOrDefault($"PAXOS_{variable}") ?? Variables.GetValueOrDefault($"ETCD_{variable}");
    }

    /// <summary>The first members' addresses, as HOST:PORT by their names.</summary>
    public IReadOnlyDictionary<string, string> Members => (Setting("acceptors") ?? Setting("initial-cluster") ?? "")
        .Split(',', StringSplitOptions.RemoveEmptyEntries)
        .Select(member => member.Split('='))
        .ToDictionary(member => member[0], member => member[1].Split("://")[^1]);

    /// <summary>Leaves out what names a bucket or a backup. There is none here, and they open no port.</summary>
    public HostSetup WithoutBackups() => this with
    {
        Command = [.. Command.Where((word, index) => !IsOfBackups(word.StartsWith('-') || index == 0 ? word : Command[index - 1]))],
        Variables = Variables.Where(variable => !IsOfBackups(variable.Key)).ToDictionary(),
    };

    /// <summary>All that it is given, except names, addresses and sizes. Of a file it has the number of certificates and keys.</summary>
    public string Describe()
    {
        var setup = WithoutBackups();
        var command = setup.Command.Where((_, index) => index == 0 || setup.Command[index - 1] != "--name");
        var variables = from variable in setup.Variables
                        where !Incidental().IsMatch(variable.Key)
                        orderby variable.Key
                        let file = Files.GetValueOrDefault(variable.Value)
                        select file is null ? $"{variable}" : $"{variable.Key} {file.Split("-----BEGIN").Length}";
        var files = setup.Variables.Count == 0 ? Files.Values : [];
        return string.Join(' ', [.. command, .. variables, .. files, Published is null ? "all" : string.Join(',', Published)]);
    }

    private static bool IsOfBackups(string word) => BackupSetting().IsMatch(word);

    [GeneratedRegex("^(--|PAXOS_)(archive|restore|begin|at$)", RegexOptions.IgnoreCase)]
    private static partial Regex BackupSetting();

    [GeneratedRegex("^POD_|^PAXOS_(ACCEPTORS|ADVERTISE_.*|CLUSTER_NAME|LOG_FORMAT|.*_MEBIBYTES)$")]
    private static partial Regex Incidental();
}
