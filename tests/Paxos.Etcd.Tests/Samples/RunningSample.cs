using System.Collections.Concurrent;
using System.Diagnostics;
using Paxos.Cli.Local;

namespace Paxos.Etcd.Tests.Samples;

/// <summary>The process of a sample, and the lines that it has printed.</summary>
internal sealed class RunningSample : IDisposable
{
    private const int SigContinue = 18;
    private const int SigStop = 19;

    private readonly ConcurrentQueue<string> lines = [];
    private readonly ConcurrentQueue<string> errors = [];
    private readonly Process process;

    public RunningSample(string language, string[] arguments, IReadOnlyDictionary<string, string> variables)
    {
        Language = language;
        string[] command = [.. SampleLanguages.CommandOf(language, arguments[0]), .. arguments[1..]];
        var start = new ProcessStartInfo(command[0], command[1..]) { RedirectStandardOutput = true, RedirectStandardError = true };
        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        process = Process.Start(start)!;
        process.OutputDataReceived += (_, line) => Add(lines, line.Data);
        process.ErrorDataReceived += (_, line) => Add(errors, line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    public string Language { get; }

    public IReadOnlyList<string> Lines => [.. lines];

    /// <summary>Null while it runs.</summary>
    public int? ExitCode => process.HasExited ? process.ExitCode : null;

    /// <summary>The lines that begin with a word.</summary>
    public IReadOnlyList<string> Said(string word) => [.. lines.Where(line => line.Split(' ')[0] == word)];

    public void Pause() => Signal(SigStop);

    public void Resume() => Signal(SigContinue);

    public void Terminate() => Signal(NativeMethods.SigTerm);

    public override string ToString() => $"\n--- {Language} {string.Join(' ', process.StartInfo.ArgumentList)}, exit code {ExitCode}\n"
        + string.Join('\n', [.. lines.TakeLast(5), .. errors.TakeLast(12)]);

    public void Dispose()
    {
        process.Kill();
        process.WaitForExit();
        process.Dispose();
    }

    private static void Add(ConcurrentQueue<string> queue, string? line)
    {
        if (line is not null)
        {
            queue.Enqueue(line);
        }
    }

    private void Signal(int signal) => Assert.True(NativeMethods.SendSignal(process.Id, signal), $"{this}");
}
