using System.Diagnostics;

namespace Paxos.Etcd.Tests.Commands;

/// <summary>A named pipe, through which the command of a lock or a watch reports to a test.</summary>
internal sealed class CommandPipe : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("paxos-verbs-");
    private StreamReader? reader;

    public CommandPipe()
    {
        using var process = Process.Start("mkfifo", [PipePath]);
        process.WaitForExit();
    }

    private string PipePath => Path.Combine(folder.FullName, "pipe");

    /// <summary>The end of a command line that runs a script with its output in the pipe.</summary>
    public string Run(string script) => $"-- sh -c \"exec >'{PipePath}'; {script}\"";

    /// <summary>The next line; null when all processes of the script have ended.</summary>
    public Task<string?> ReadLineAsync() =>
        Task.Run(() => (reader ??= new StreamReader(PipePath)).ReadLine()).WaitAsync(TimeLimits.Procedure);

    public void Dispose()
    {
        reader?.Dispose();
        folder.Delete(recursive: true);
    }
}
