using System.Diagnostics;

namespace Paxos.Simulator.Tests;

/// <summary>The simulator's program with the planted bugs, which <c>./test.sh node</c> builds.</summary>
internal static class SimulatorProgram
{
    /// <summary>Where it is, in the build that these tests are of.</summary>
    public static string Path { get; } = Find();

    /// <summary>Runs it to its end.</summary>
    public static (int ExitCode, string Output) Run(params string[] arguments)
    {
        Assert.True(File.Exists(Path), $"{Path} is missing. Build tests/Paxos.Simulator.Planted first.");
        var start = new ProcessStartInfo(Environment.ProcessPath!) { RedirectStandardOutput = true, RedirectStandardError = true };
        start.ArgumentList.Add(Path);
        foreach (var argument in arguments)
        {
            start.ArgumentList.Add(argument);
        }

        using var process = Process.Start(start)!;
        process.ErrorDataReceived += (_, _) => { };
        process.BeginErrorReadLine();
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output.TrimEnd());
    }

    private static string Find()
    {
        const string Project = "Paxos.Simulator.Planted";
        var framework = new DirectoryInfo(AppContext.BaseDirectory);
        return System.IO.Path.Combine(Repository.Root, "tests", Project, "bin", framework.Parent!.Name, framework.Name, $"{Project}.dll");
    }
}
