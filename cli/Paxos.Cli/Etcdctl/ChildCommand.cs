using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Local;
using Paxos.Cli.Output;

namespace Paxos.Cli.Etcdctl;

/// <summary>The command that <c>lock</c> or <c>watch</c> runs. It inherits standard output and error, and has an empty input.</summary>
internal sealed class ChildCommand
{
    private const UnixFileMode Executable = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    // Ctrl-C in a terminal reaches the command, too. It gets this time to exit by itself.
    private static readonly TimeSpan TerminateDelay = TimeSpan.FromSeconds(1);

    private readonly CommandContext context;
    private readonly string[] words;
    private readonly string path;

    /// <param name="words">The program and its arguments.</param>
    /// <exception cref="CommandFailure">The program does not exist, or a word is not text.</exception>
    public ChildCommand(CommandContext context, string[] words)
    {
        if (Array.Find(words, word => !ByteText.IsText(word)) is { } badWord)
        {
            throw EtcdctlFailure.BadArguments($"COMMAND must be text in UTF-8. It has {GoText.Quote(ByteText.Encode(badWord).Span)}.");
        }

        this.context = context;
        this.words = words;
        path = FindProgram(words[0], context.Environment.ReadVariable("PATH") ?? "/usr/bin:/bin");
    }

    /// <summary>Runs the command, which must succeed.</summary>
    /// <exception cref="CommandFailure">It could not be started, or has failed.</exception>
    public async Task RunAsync(IEnumerable<(string Name, string Value)> variables, CancellationToken cancellationToken)
    {
        var exitCode = await RunAsync(variables, abort: CancellationToken.None, cancellationToken);
        if (exitCode != 0)
        {
            // If Ctrl-C killed the child, this process may not have seen the signal yet. Wait briefly, so that it is reported as a
            // cancellation.
            await Task.Delay(CommandContext.PauseAfterFailure, cancellationToken);
            var quoted = string.Join(' ', words.Select(word => GoText.Quote(ByteText.Encode(word).Span)));
            throw new EtcdctlFailure(EtcdctlExitCode.Error, $"command [{quoted}] error (exit status {exitCode})");
        }
    }

    /// <summary>Runs the command and returns its exit code. It has exited on return, also after a cancellation.</summary>
    /// <param name="abort">Kills the command within seconds.</param>
    /// <param name="cancellationToken">Asks the command to exit, and gives it the time that it needs.</param>
    /// <exception cref="CommandFailure">It could not be started.</exception>
    public async Task<int> RunAsync(
        IEnumerable<(string Name, string Value)> variables, CancellationToken abort, CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(abort, cancellationToken);
        stop.Token.ThrowIfCancellationRequested();
        using var process = Start(variables);
        process.StandardInput.Close();
        var exit = process.WaitForExitAsync(CancellationToken.None);
        await Task.WhenAny(exit.WaitAsync(stop.Token));
        await Task.WhenAny(exit.WaitAsync(TerminateDelay, abort));
        if (!exit.IsCompleted)
        {
            var termination = ProcessTree.TerminateAsync(process.Id, abort);
            context.WriteWarning($"Sent SIGTERM to '{words[0]}'; waiting until it exits.");
            await termination;
        }

        await exit;
        return process.ExitCode;
    }

    // .NET would prefer a file of that name in the working folder to the PATH.
    private static string FindProgram(string name, string searchPath)
    {
        var isPath = name.Contains('/');
        var candidates = isPath ? [name] : searchPath.Split(':').Where(Path.IsPathRooted).Select(folder => Path.Join(folder, name));
        return candidates.FirstOrDefault(file => File.Exists(file) && (new FileInfo(file).UnixFileMode & Executable) != 0) is { } found
            ? Path.GetFullPath(found)
            : throw new EtcdctlFailure(
                EtcdctlExitCode.Error,
                $"exec: \"{name}\": executable file not found{(isPath ? "" : " in $PATH")}. To run a shell line, use: -- sh -c '…'");
    }

    private Process Start(IEnumerable<(string Name, string Value)> variables)
    {
        var startInfo = new ProcessStartInfo(path, words[1..]) { RedirectStandardInput = true };
        foreach (var (name, value) in variables)
        {
            startInfo.Environment[name] = value;
        }

        try
        {
            NativeMethods.ResetSigPipeOnExec();
            return Process.Start(startInfo)!;
        }
        catch (Win32Exception exception)
        {
            const int ArgumentListTooLong = 7;
            var hint = exception.NativeErrorCode == ArgumentListTooLong ? " Variables are limited to 128 KiB; use get for more." : "";
            throw new EtcdctlFailure(
                EtcdctlExitCode.Error, $"'{path}' cannot be started: {Marshal.GetPInvokeErrorMessage(exception.NativeErrorCode)}.{hint}");
        }
    }
}
