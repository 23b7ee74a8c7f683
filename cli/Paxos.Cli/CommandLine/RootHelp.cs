using System.CommandLine;

namespace Paxos.Cli.CommandLine;

/// <summary>Prints the program's commands in groups, where the parser's help has one long list.</summary>
internal static class RootHelp
{
    private const string CommandsHeading = "Commands:";

    private static readonly (string Title, string[] Names)[] Groups =
    [
        ("Keys and values, as in etcdctl", ["get", "put", "del", "txn", "watch", "lease", "compaction"]),
        ("Locks and elections", ["lock", "elect"]),
        ("Values, the simple way", ["write", "read", "cas", "watch-values"]),
        ("Inspecting a cluster", ["status", "nodes", "events", "logs", "responses", "endpoint", "member", "alarm"]),
        ("Usage and quotas", ["du", "top", "quota"]),
        ("Users and certificates", ["auth", "user", "role", "tls"]),
        ("Backups and benchmarks", ["backup", "history", "undo", "snapshot", "make-mirror", "rescue", "bench", "check"]),
        ("Running a cluster", ["local", "swarm", "operator", "acceptors", "replica", "move-leader", "defrag", "downgrade"]),
        ("About paxosctl", ["help", "version"]),
        ("Setting up kubectl and the shell", ["plugin", "completion"]),
    ];

    private const string Examples = """
        Examples:
          paxosctl put greeting "good morning"    puts a value under a key
          paxosctl get greeting                   reads it
          paxosctl get app/ --prefix              reads all keys that begin with app/
          paxosctl watch app/ --prefix            follows them
          paxosctl nodes                          who belongs to the cluster, who leads, who is down
          paxosctl help put                       shows a command's options
        """;

    /// <summary>Groups the commands of a help text.</summary>
    /// <param name="help">The parser's help, which ends with the commands.</param>
    public static string GroupCommands(string help, Command root)
    {
        var start = help.LastIndexOf(CommandsHeading, StringComparison.Ordinal) + CommandsHeading.Length;
        var entries = ParseEntries(help[start..].Split('\n', StringSplitOptions.RemoveEmptyEntries));
        var groups = Groups.Select(group => $"{group.Title}\n{string.Concat(group.Names.Select(word => TakeEntry(entries, root, word)))}");
        return $"{help[..start]}\n{string.Join('\n', groups)}{string.Concat(entries)}\n{Examples.ReplaceLineEndings("\n")}\n";
    }

    // On a narrow terminal a command's description continues on further lines, which are indented more.
    private static List<string> ParseEntries(string[] lines)
    {
        var entries = new List<string>();
        foreach (var line in lines)
        {
            if (line.StartsWith("   ", StringComparison.Ordinal) && entries.Count > 0)
            {
                entries[^1] += $"{line}\n";
            }
            else
            {
                entries.Add($"{line}\n");
            }
        }

        return entries;
    }

    private static string TakeEntry(List<string> entries, Command root, string word)
    {
        var command = root.Subcommands.Single(command => command.Name == word);
        var index = entries.FindIndex(entry =>
            entry.Trim().Split(' ', ',')[0] is var name && (name == word || command.Aliases.Contains(name)));
        var entry = entries[index];
        entries.RemoveAt(index);
        return entry;
    }
}
