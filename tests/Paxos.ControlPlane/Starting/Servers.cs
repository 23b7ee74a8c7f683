using System.Diagnostics;

namespace Paxos.ControlPlane.Starting;

/// <summary>Processes and their folder, which go when they are disposed, and also when this process is killed.</summary>
internal sealed class Servers : IAsyncDisposable
{
    private const int TailLines = 20;

    // Its input closes however this process ends. Each line names all the processes that run.
    private const string SweeperScript = """
        trap '' HUP INT TERM
        while read -r line; do running=$line; done
        [ -z "$running" ] || kill -KILL $running
        rm -rf "$0"
        """;

    private readonly Lock gate = new();
    private readonly Dictionary<string, Process> processes = [];
    private readonly Process sweeper;
    private bool isEnding;

    public Servers() => sweeper = Process.Start(new ProcessStartInfo("sh", ["-c", SweeperScript, Folder])
    {
        RedirectStandardInput = true,
        RedirectStandardOutput = true,
    })!;

    /// <summary>Has a log of each process.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("paxos-control-plane-").FullName;

    /// <summary>The last lines of every log.</summary>
    public string Tails => string.Join('\n', Directory.EnumerateFiles(Folder, "*.log").Order(StringComparer.Ordinal)
        .Select(log => $"--- {Path.GetFileName(log)}\n{string.Join('\n', File.ReadLines(log).TakeLast(TailLines))}"));

    public void Start(string name, string program, params string[] arguments)
    {
        var start = new ProcessStartInfo("sh", ["-c", "exec \"$@\" > \"$0.log\" 2>&1", name, program, .. arguments])
        {
            WorkingDirectory = Folder,
        };

        // The node takes these for its settings, and refuses those of the tests as unknown.
        foreach (var variable in start.Environment.Keys.Where(key => key.Split('_')[0] is "PAXOS" or "ETCD").ToList())
        {
            start.Environment.Remove(variable);
        }

        // Memory is plentiful in tests, and cores are not.
        start.Environment["GOGC"] = "300";
        var process = Process.Start(start)!;
        lock (gate)
        {
            processes[name] = process;
        }

        process.Exited += (_, _) => TellSweeper();
        process.EnableRaisingEvents = true;
        TellSweeper();
    }

    /// <exception cref="InvalidOperationException">One has ended.</exception>
    public void ThrowIfEnded()
    {
        foreach (var (name, process) in processes.Where(pair => pair.Value.HasExited))
        {
            throw new InvalidOperationException($"{name} has ended with {process.ExitCode}.\n{Tails}");
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var process in processes.Values)
        {
            process.Kill();
            await process.WaitForExitAsync();
        }

        lock (gate)
        {
            isEnding = true;
            sweeper.StandardInput.WriteLine();
            sweeper.StandardInput.Close();
        }

        await sweeper.WaitForExitAsync();
        foreach (var process in processes.Values.Append(sweeper))
        {
            process.Dispose();
        }
    }

    // The id of a process that has ended may be given to another, which the sweeper must not kill.
    private void TellSweeper()
    {
        lock (gate)
        {
            if (!isEnding)
            {
                sweeper.StandardInput.WriteLine(string.Join(' ', processes.Values.Where(one => !one.HasExited).Select(one => one.Id)));
            }
        }
    }
}
