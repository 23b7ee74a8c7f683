using System.Diagnostics;
using System.Globalization;
using Paxos.Processes.Isolation;

namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>The operator's program, as a process of its own.</summary>
internal sealed class OperatorProcess : IAsyncDisposable
{
    /// <summary>How it ends after the loss of its lease.</summary>
    public const int LostExitCode = 1;

    /// <summary>How it ends if SIGTERM comes before it handles signals.</summary>
    public const int TerminatedExitCode = 128 + 15;

    private readonly Process process;
    private readonly FileStream log;
    private readonly Task writing;

    private OperatorProcess(string identity, Process process, FileStream log)
    {
        (Identity, this.process, this.log) = (identity, process, log);
        writing = Task.WhenAll(
            process.StandardOutput.BaseStream.CopyToAsync(log), process.StandardError.BaseStream.CopyToAsync(log));
        Ended = EndAsync();
    }

    /// <summary>Its identity in the lease.</summary>
    public string Identity { get; }

    /// <summary>Starts one.</summary>
    /// <param name="program">The program.</param>
    /// <param name="kubeconfig">How it reaches the API server.</param>
    /// <param name="namespace">Where it is installed, and manages clusters.</param>
    /// <param name="identity">Who it is.</param>
    /// <param name="folder">Where its log is written.</param>
    public static OperatorProcess Start(string program, string kubeconfig, string @namespace, string identity, string folder)
    {
        string[] arguments =
        [
            "--kubeconfig", kubeconfig, "--namespace", @namespace, "--watch-namespace", @namespace, "--identity", identity,
            "--health-port", "0", "--log-format", "text",
        ];
        var start = new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true };
        start.Environment["DOTNET_ROOT"] = Path.GetDirectoryName(Environment.ProcessPath)!;

        // Unbuffered, so that a failing test sees the last line.
        var log = new FileStream(LogOf(folder, identity), FileMode.Append, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        return new OperatorProcess(identity, Process.Start(start)!, log);
    }

    /// <summary>Where an instance writes its log.</summary>
    public static string LogOf(string folder, string identity) => Path.Combine(folder, $"{identity}.log");

    /// <summary>Ends when it has ended and its log is complete, with its exit code.</summary>
    public Task<int> Ended { get; }

    /// <summary>SIGKILL.</summary>
    public Task<int> KillAsync()
    {
        process.Kill();
        return Ended;
    }

    /// <summary>SIGTERM.</summary>
    public async Task<int> TerminateAsync()
    {
        await Shell.RunAsync("kill", "-TERM", process.Id.ToString(CultureInfo.InvariantCulture));
        return await Ended.WaitAsync(TimeLimits.Process);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (!Ended.IsCompleted)
        {
            await KillAsync();
        }

        await log.DisposeAsync();
        process.Dispose();
    }

    private async Task<int> EndAsync()
    {
        await process.WaitForExitAsync();
        await writing;
        return process.ExitCode;
    }
}
