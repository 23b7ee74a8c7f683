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
        try
        {
            var run = await ProgramRun.ToEndAsync(new ProcessStartInfo(command, arguments));
            return (run.ExitCode, (run.Output + run.Error).Trim());
        }
        catch (TimeoutException failure)
        {
            return (124, failure.Message);
        }
        catch (Win32Exception failure)
        {
            return (127, failure.Message);
        }
    }
}
