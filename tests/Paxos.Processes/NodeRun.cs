using System.Diagnostics;

namespace Paxos.Processes;

/// <summary>A node that is expected to end by itself, because something about its start is wrong.</summary>
/// <param name="ExitCode">How it ended.</param>
/// <param name="Output">What it wrote to its standard output and error.</param>
/// <param name="Error">What it wrote to its standard error.</param>
internal sealed record NodeRun(int ExitCode, string Output, string Error)
{
    /// <summary>Starts a node without the tests' variables, such as PAXOS_LONG_TESTS, which it would reject as unknown.</summary>
    public static Process Start(ProcessStartInfo start) => Process.Start(WithoutTestVariables(start))!;

    /// <summary>Runs the program until it ends.</summary>
    /// <exception cref="TimeoutException">It did not in time, and was killed.</exception>
    public static async Task<NodeRun> ToEndAsync(string binary, params string[] arguments)
    {
        var run = await ProgramRun.ToEndAsync(WithoutTestVariables(new ProcessStartInfo(binary, arguments)));
        return new NodeRun(run.ExitCode, run.Output + run.Error, run.Error);
    }

    private static ProcessStartInfo WithoutTestVariables(ProcessStartInfo start)
    {
        foreach (var name in start.Environment.Keys.Where(name => name.StartsWith("PAXOS_", StringComparison.Ordinal)).ToArray())
        {
            start.Environment.Remove(name);
        }

        return start;
    }
}
