using System.CommandLine;
using System.CommandLine.Help;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Api.Text;
using Paxos.Backup.Storage;
using Paxos.Cli.Archives;
using Paxos.Cli.Bench;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Etcdctl;
using Paxos.Cli.Etcdctl.Checks;
using Paxos.Cli.Etcdctl.Endpoints;
using Paxos.Cli.Etcdctl.Locking;
using Paxos.Cli.Etcdctl.Mirroring;
using Paxos.Cli.Etcdctl.Snapshots;
using Paxos.Cli.Etcdctl.Users;
using Paxos.Cli.Etcdctl.Watching;
using Paxos.Cli.Etcdutl;
using Paxos.Cli.Failures;
using Paxos.Cli.Inspecting;
using Paxos.Cli.Issuing;
using Paxos.Cli.Local;
using Paxos.Cli.Operator;
using Paxos.Cli.Reconfiguring;
using Paxos.Cli.Replicas;
using Paxos.Cli.Rescuing;
using Paxos.Cli.Shell;
using Paxos.Cli.Streams;
using Paxos.Cli.Swarm;
using Paxos.Swarm.Rollout;

namespace Paxos.Cli;

/// <summary>The command line program. It has the grammar, and turns failures into messages and exit codes.</summary>
internal sealed class Paxosctl
{
    private const string Description = """
        paxosctl talks to a Paxos cluster through its client nodes.

        Both forms work:
          paxosctl HOST PORT COMMAND …
          paxosctl [--endpoints HOST:PORT,…] COMMAND …

        An endpoint that is unreachable or does not respond is skipped. A write is retried at the next one
        only if it certainly did not happen.

        Exit codes:
          0  done
          1  the system refused
          2  wrong usage
          3  unreachable or timed out; the message says whether the write may have happened

        get, put, del, compaction, txn, watch, lease, lock, elect, member, move-leader, endpoint, alarm, defrag, downgrade, check, auth,
        user, role, snapshot and make-mirror are etcdctl's commands, with its options, formats (-w) and exit codes: 1 refused or
        unreachable, 2 login failed, 3 invalid input, 4 an invalid value of an option, 5 interrupted by the server or the disk,
        128 wrong arguments.
        """;

    private readonly CommandEnvironment environment;
    private readonly ProgramInvocation invocation;
    private readonly GlobalOptions globals = new();
    private readonly RootCommand root = new(Description);
    private readonly Command[] offlineCommands;

    public Paxosctl(CommandEnvironment environment)
    {
        this.environment = environment;
        invocation = ProgramInvocation.FromPath(environment.ProgramPath);
        foreach (var option in globals.All)
        {
            root.Add(option);
        }

        var resolver = new EndpointResolver(environment, globals, new LocalDiscovery(environment), StackEndpoints.ResolveAsync);
        var binder = new CommandBinder(environment, globals, resolver);
        if (invocation.IsEtcdutl)
        {
            root.Description = EtcdutlCommands.Description;
            offlineCommands = [.. EtcdutlCommands.Create(binder.Offline), CreateVersionCommand(), CreateHelpCommand()];
            Array.ForEach(offlineCommands, root.Add);
            return;
        }

        Command[] commands =
        [
            WriteCommand.Create(binder),
            ReadCommand.Create(binder),
            ResponsesCommand.Create(binder),
            StatusCommand.Create(binder),
            NodesCommand.Create(binder),
            ActivityCommands.CreateEvents(binder),
            ActivityCommands.CreateLogs(binder),
            DiskUsageCommand.Create(binder),
            TopCommand.Create(binder),
            QuotaCommand.Create(binder),
            AcceptorsCommand.Create(binder),
            CompareAndSetCommand.Create(binder),
            WatchValuesCommand.Create(binder),
            .. KeyCommands.Create(binder),
            TxnCommand.Create(binder),
            WatchCommand.Create(binder),
            LeaseCommand.Create(binder),
            LockCommand.Create(binder),
            ElectCommand.Create(binder),
            MemberCommand.Create(binder),
            MoveLeaderCommand.Create(binder),
            EndpointCommand.Create(binder),
            BackupCommand.Create(binder),
            HistoryCommand.Create(binder),
            UndoCommand.Create(binder),
            SnapshotCommand.Create(binder, invocation.IsEtcdctl ? new FolderRestore().Create(binder.Offline) : null),
            ReplicaCommand.Create(binder),
            RescueCommand.Create(binder),
            AlarmCommand.Create(binder),
            DefragCommand.Create(binder),
            DowngradeCommand.Create(binder),
            AuthCommand.Create(binder),
            UserCommand.Create(binder),
            RoleCommand.Create(binder),
            MirrorCommand.Create(binder),
            CheckCommand.Create(binder),
            BenchCommand.Create(binder),
        ];
        Array.ForEach(commands, root.Add);

        // Offline commands do not connect to the endpoints, so they need no credentials.
        var offline = binder.Offline;
        offlineCommands =
        [
            new TlsCommand([.. LocalLayout.Documented.Select(node => node.Name)]).Create(offline),
            LocalCommand.Create(offline),
            SwarmCommand.Create(offline),
            OperatorCommands.Create(offline),
            PluginCommand.Create(offline),
            CompletionCommand.Create(offline),
            CreateVersionCommand(),
            CreateHelpCommand(),
        ];
        Array.ForEach(offlineCommands, root.Add);
    }

    /// <summary>The root command with all commands and options.</summary>
    public Command Grammar => root;

    /// <summary>Runs one command line.</summary>
    /// <param name="arguments">The arguments without the program.</param>
    /// <returns>One of <see cref="PaxosctlExitCode"/>.</returns>
    public async Task<int> RunAsync(IReadOnlyList<string> arguments, CancellationToken cancellationToken)
    {
        try
        {
            var words = invocation.ToPaxosctlArguments(arguments);
            var exitCode = await (words switch
            {
                [] => RunParsedAsync(["--help"], cancellationToken),
                [ProgramInvocation.CompleteCommand, ..] => CompleteAsync([.. words.Skip(1)]),
                _ => RunParsedAsync(new LeadingArguments(root, globals, invocation.IsEtcdctl).Normalise(words), cancellationToken),
            });
            await environment.Output.FlushAsync(CancellationToken.None);
            return words.Count == 0 ? PaxosctlExitCode.Usage : exitCode;
        }
        catch (CommandFailure failure)
        {
            return await ReportFailureAsync(failure.Message, failure.ExitCode);
        }
        catch (BackupException failure)
        {
            return await ReportFailureAsync(PrintableText.FromText(failure.Message), PaxosctlExitCode.Rejected);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return await ReportFailureAsync(FileErrorText.FromException(exception), PaxosctlExitCode.Rejected);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return await ReportFailureAsync("Interrupted.", PaxosctlExitCode.Unreachable);
        }
    }

    private Command CreateVersionCommand()
    {
        var command = new Command("version", "Prints the version of paxosctl.");
        command.SetAction(async (_, cancellationToken) =>
        {
            if (!invocation.IsEtcdctl && !invocation.IsEtcdutl)
            {
                return await RunParsedAsync(["--version"], cancellationToken);
            }

            // Scripts that were written for etcdctl choose their options by these lines.
            await environment.Output.WriteLineAsync($"{invocation.FileName} version: 3.7.1\nAPI version: 3.7");
            return PaxosctlExitCode.Done;
        });
        return command;
    }

    private Command CreateHelpCommand()
    {
        var commands = new Argument<string[]>("COMMAND")
        {
            Description = "The command to describe, such as put; without one, all are listed.",
        };
        var command = new Command("help", "Shows the arguments and options of a command.") { commands };
        command.SetAction((parsed, cancellationToken) =>
            RunParsedAsync(
                new LeadingArguments(root, globals).Normalise([.. parsed.GetValue(commands) ?? [], "--help"]), cancellationToken));
        return command;
    }

    private async Task<int> CompleteAsync(IReadOnlyList<string> words)
    {
        await environment.Output.WriteLineAsync(string.Join('\n', WordCompleter.Complete(root, words)));
        return PaxosctlExitCode.Done;
    }

    // Flushes pending output before the error message. A failure of that flush is reported too.
    private async Task<int> ReportFailureAsync(string message, int exitCode)
    {
        try
        {
            await environment.Output.FlushAsync(CancellationToken.None);
        }
        catch (IOException exception) when (exception.Message != message)
        {
            await environment.Error.WriteLineAsync($"{invocation.CommandName}: {exception.Message}");
        }
        catch (IOException)
        {
            // The flush failed with the same error that is printed below.
        }

        await environment.Error.WriteLineAsync($"{invocation.CommandName}: {message}");
        return exitCode;
    }

    private async Task<int> RunParsedAsync(IReadOnlyList<string> arguments, CancellationToken cancellationToken)
    {
        var normaliser = new ArgumentNormaliser(root) { IsEtcdctl = invocation.IsEtcdctl };
        try
        {
            // '@file' and bundled letters are switched off, so that a value is taken as it was typed.
            var parser = new ParserConfiguration { ResponseFileTokenReplacer = null, EnablePosixBundling = false };
            return await RunCheckedAsync(root.Parse(normaliser.Normalise(arguments), parser), cancellationToken);
        }
        catch (CommandFailure failure) when (normaliser.Command is EtcdctlCommand)
        {
            throw EtcdctlFailure.FromCommandFailure(failure);
        }
    }

    private async Task<int> RunCheckedAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        if (parsed.Errors.Count > 0 && parsed.Action is null or System.CommandLine.Invocation.ParseErrorAction)
        {
            throw CommandFailure.Usage($"{DescribeError(parsed)} See '{invocation.AdaptCommands(CommandPath(parsed))} --help'.");
        }

        return parsed.Action is HelpAction help
            ? await PrintHelpAsync(parsed, help, cancellationToken)
            : await parsed.InvokeAsync(Configuration(environment.Output), cancellationToken);
    }

    // The help text names paxosctl's commands, so it is rewritten when running as the kubectl plugin.
    private async Task<int> PrintHelpAsync(ParseResult parsed, HelpAction action, CancellationToken cancellationToken)
    {
        // Without a width the parser asks .NET's Console, which changes the terminal's settings.
        action.MaxWidth = environment.Columns ?? int.MaxValue;
        foreach (var option in globals.Security.All)
        {
            option.Hidden |= offlineCommands.Any(child => parsed.GetResult(child) is not null);
        }

        foreach (var option in globals.All)
        {
            option.Hidden |= invocation.IsEtcdutl && option != globals.Output;
        }

        using var help = new StringWriter { NewLine = "\n" };
        var exitCode = await parsed.InvokeAsync(Configuration(help), cancellationToken);
        var hasGroups = parsed.CommandResult.Command == root && !invocation.IsEtcdutl;
        var text = hasGroups ? RootHelp.GroupCommands(help.ToString(), root) : help.ToString();
        await environment.Output.WriteAsync(invocation.AdaptCommands(text, RootCommand.ExecutableName));
        return exitCode;
    }

    private InvocationConfiguration Configuration(TextWriter output) => new()
    {
        Output = output,
        Error = environment.Error,
        EnableDefaultExceptionHandler = false,
        // This program handles signals itself: stopping nodes that were just started may take longer than any fixed time.
        ProcessTerminationTimeout = null,
    };

    // The parser only reports that a command is missing, even when there is an unknown word in its place.
    private static string DescribeError(ParseResult parsed)
    {
        var commands = parsed.CommandResult.Command.Subcommands.Where(command => !command.Hidden).Select(command => command.Name).ToList();
        return commands.Count > 0 && parsed.UnmatchedTokens is [var word, ..]
            ? $"Unknown command '{word}'.{WordSuggestion.Suggest(word, commands)} The commands are {string.Join(", ", commands)}."
            : parsed.Errors[0].Message;
    }

    private static string CommandPath(ParseResult parsed)
    {
        var path = parsed.CommandResult.Command.Name;
        for (var parent = parsed.CommandResult.Parent; parent is not null; parent = parent.Parent)
        {
            path = parent is System.CommandLine.Parsing.CommandResult { Command: not RootCommand } command
                ? $"{command.Command.Name} {path}"
                : $"paxosctl {path}";
        }

        return path;
    }
}
