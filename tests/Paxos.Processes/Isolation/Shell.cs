using System.ComponentModel;
using System.Diagnostics;

namespace Paxos.Processes.Isolation;

internal static class Shell
{
    /// <summary>Runs a command that must succeed.</summary>
    /// <exception cref="InvalidOperationException">It failed; the message has its output.</exception>
    public static async Task RunAsync(string command, params string[] arguments)
    {
        var (exitCode, output) = await TryAsync(command, arguments);
        if (exitCode != 0)
        {
            throw new InvalidOperationException($"{command} {string.Join(' ', arguments)}: {output}");
        }
    }

    /// <summary>Runs a command that may fail.</summary>
    /// <returns>Its exit code, 127 if there is no such command, 124 if it did not end in time; and its output.</returns>
    public static async Task<(int ExitCode, string Output)> TryAsync(string command, params string[] arguments)
    {
        var start = new ProcessStartInfo(command, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        try
        {
            using var process = Process.Start(start)!;
            process.StandardInput.Close();
            var output = process.StandardOutput.ReadToEndAsync();
            var error = process.StandardError.ReadToEndAsync();
            using var limit = new CancellationTokenSource(TimeLimits.Process);
            try
            {
                await process.WaitForExitAsync(limit.Token);
            }
            catch (OperationCanceledException)
            {
                process.Kill();
                return (124, $"has not ended within {TimeLimits.Process.TotalSeconds} s");
            }

            return (process.ExitCode, (await output + await error).Trim());
        }
        catch (Win32Exception failure)
        {
            return (127, failure.Message);
        }
    }
}
