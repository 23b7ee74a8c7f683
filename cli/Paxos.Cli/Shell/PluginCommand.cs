using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Streams;

namespace Paxos.Cli.Shell;

/// <summary><c>plugin install|uninstall</c>: the links by which kubectl finds paxosctl. Unlike copies, links follow an upgrade.</summary>
internal static class PluginCommand
{
    public static Command Create(CommandBinder binder)
    {
        var directory = new Option<string?>("--directory")
        {
            Description = "The folder for the plugin's symlinks, which must be on the PATH. [default: ~/.local/bin]",
            HelpName = "FOLDER",
            Recursive = true,
        };
        return new Command("plugin", "Makes paxosctl a plugin of kubectl: 'kubectl paxos'.")
        {
            directory,
            Bind(new Command("install", "Creates the symlinks to paxosctl that provide 'kubectl paxos' and its completion."), Install),
            Bind(new Command("uninstall", "Removes the plugin's links."), Uninstall),
        };

        Command Bind(Command command, Action<CommandContext, string> action) => binder.Bind(command, (parsed, context, _) =>
        {
            var folder = (parsed.GetValue(directory), context.Environment.ReadVariable("HOME")) switch
            {
                ({ Length: > 0 } given, _) => given,
                (null, { Length: > 0 } home) => Path.Combine(home, ".local", "bin"),
                (null, _) => throw CommandFailure.Usage("HOME is not set. Name a folder on the PATH with --directory."),
                _ => throw CommandFailure.Usage("--directory must be a folder on the PATH. It is empty."),
            };
            action(context, Normalise(folder));
            return Task.CompletedTask;
        });
    }

    private static void Install(CommandContext context, string folder)
    {
        var program = FindProgram(context.Environment);
        var links = CheckLinks(folder, program);
        Directory.CreateDirectory(folder);
        foreach (var link in links.Where(link => link.LinkTarget != program))
        {
            link.Delete();
            link.CreateAsSymbolicLink(program);
        }

        context.Printer.PrintMessage($"Linked {links[0].FullName} to {program}. Try: kubectl paxos --help");
        if (!SearchPath(context.Environment).Contains(folder))
        {
            context.WriteWarning($"'{folder}' is not on the PATH, so kubectl does not find the plugin yet: export PATH=\"{folder}:$PATH\"");
        }
    }

    private static void Uninstall(CommandContext context, string folder)
    {
        var links = CheckLinks(folder, FindProgram(context.Environment)).FindAll(link => link.LinkTarget is not null);
        links.ForEach(link => link.Delete());
        context.Printer.PrintMessage(links.Count > 0 ? $"Removed the plugin from {folder}." : $"The plugin is not installed in {folder}.");
    }

    // Returns the paths of both links, after checking that each is unused or already links to paxosctl.
    private static List<FileInfo> CheckLinks(string folder, string program)
    {
        List<FileInfo> links = [new($"{folder}/{ProgramInvocation.PluginFile}"), new($"{folder}/{ProgramInvocation.PluginCompletionFile}")];
        var blocker = links.Find(link =>
            link.LinkTarget is { } target ? target != program && Path.GetFileName(target) != "paxosctl" : Path.Exists(link.FullName));
        return blocker is null ? links : throw CommandFailure.Rejected(
            $"'{blocker.FullName}' is not a link to paxosctl, so nothing was changed. Remove it, or name another folder with --directory.");
    }

    // Prefer the path that the user invoked, which survives upgrades. The running binary may be in a versioned folder.
    private static string FindProgram(CommandEnvironment environment) => environment.ProgramPath.Contains('/', StringComparison.Ordinal)
        ? Path.GetFullPath(environment.ProgramPath)
        : SearchPath(environment).Select(folder => Path.Combine(folder, environment.ProgramPath)).FirstOrDefault(File.Exists)
            ?? Environment.ProcessPath!;

    private static IEnumerable<string> SearchPath(CommandEnvironment environment) =>
        (environment.ReadVariable("PATH") ?? "").Split(':', StringSplitOptions.RemoveEmptyEntries).Select(Normalise);

    private static string Normalise(string folder) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
}
