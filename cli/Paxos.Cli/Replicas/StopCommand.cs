using System.Diagnostics;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;

namespace Paxos.Cli.Replicas;

/// <summary>The administrator's shell command that stops a fenced etcd.</summary>
internal sealed class StopCommand : IDisposable
{
    private const string Shell = "/bin/sh";

    private readonly CommandContext context;
    private readonly string line;
    private Process? process;

    public StopCommand(CommandContext context, string line)
    {
        this.context = context;
        this.line = File.Exists(Shell)
            ? line
            : throw CommandFailure.Usage($"--stop-command needs {Shell}, which is missing here. Omit it, and stop etcd when asked to.");
    }

    /// <summary>How long ago the command has failed; null if it has not.</summary>
    public TimeSpan? TimeSinceFailure => process is { HasExited: true, ExitCode: not 0 } ? DateTime.Now - process.ExitTime : null;

    // Standard output is kept for the result.
    public void Start() => process = Process.Start(Shell, ["-c", $"exec >&2\n{line}"]);

    public Task WaitAsync(CancellationToken cancellationToken) => process?.WaitForExitAsync(cancellationToken) ?? Task.CompletedTask;

    /// <summary>Ends a command that still runs, because it would stop an etcd that is the primary again.</summary>
    public void Dispose()
    {
        if (process is { HasExited: false })
        {
            process.Kill(entireProcessTree: true);
            context.WriteWarning("--stop-command had not finished, and was ended. Check which members of etcd run.");
        }
        else if (process is { ExitCode: not 0 and var code })
        {
            context.WriteWarning($"--stop-command exited with {code}. Check which members of etcd run.");
        }

        process?.Dispose();
    }
}
