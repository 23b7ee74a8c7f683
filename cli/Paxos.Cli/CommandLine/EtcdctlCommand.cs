using System.CommandLine;

namespace Paxos.Cli.CommandLine;

/// <summary>A command with the options, formats and exit codes of etcdctl's command of the same name.</summary>
internal sealed class EtcdctlCommand : Command
{
    /// <param name="showsKeys">Whether the command prints keys and values, and so takes <c>--hex</c>.</param>
    public EtcdctlCommand(string name, string description, bool showsKeys = false)
        : base(name, description)
    {
        if (showsKeys)
        {
            Add(Hexadecimal);
        }
    }

    /// <summary>
    /// Whether the <c>--</c> separator is passed on as an argument, for a command that parses its positional arguments itself.
    /// </summary>
    public bool KeepsSeparator { get; init; }

    /// <summary>Whether it calls a second cluster, which may have other CAs.</summary>
    public bool HasDestination { get; init; }

    public Option<bool> Hexadecimal { get; } = new("--hex") { Description = "Prints keys and values as hexadecimal numbers." };

    /// <summary>The only one of etcdctl's commands below a parent that begins with a word; null if there is none, or several.</summary>
    public static Command? FindAbbreviated(Command parent, string word) =>
        parent.Subcommands.Where(it => it.Name.StartsWith(word, StringComparison.Ordinal) && IsOfEtcdctl(it)).ToList() is [var only]
            ? only
            : null;

    private static bool IsOfEtcdctl(Command command) => command is EtcdctlCommand || command.Subcommands.Any(IsOfEtcdctl);
}
