using System.Diagnostics;
using Paxos.ControlPlane.Starting;

namespace Paxos.ControlPlane.Client;

/// <summary>A program of Kubernetes, run against a server, with a home of its own, where it also finds its plugins.</summary>
internal sealed class Tool
{
    private readonly string _program;
    private readonly string _home;

    private Tool(string program, string home) => (_program, _home) = (program, home);

    /// <summary>The program of a name; its kubeconfig is the file of that name in its home.</summary>
    /// <exception cref="FileNotFoundException">It is missing; the message says how to get it.</exception>
    public static Tool Find(string name, string home) => new(ProgramFinder.Find(name), home);

    /// <summary>Runs it.</summary>
    /// <param name="input">What it reads; null for nothing.</param>
    /// <param name="arguments">Its arguments.</param>
    public async Task<(int Code, string Text)> TryAsync(string? input, params string[] arguments)
    {
        var start = new ProcessStartInfo(_program, arguments);
        start.Environment["HOME"] = _home;
        start.Environment["PATH"] = $"{_home}{Path.PathSeparator}{Environment.GetEnvironmentVariable("PATH")}";
        start.Environment["KUBECONFIG"] = Path.Combine(_home, "kubeconfig");
        var run = await ProgramRun.ToEndAsync(start, input, TimeLimits.Kubernetes);
        return (run.ExitCode, run.Output + run.Error);
    }

    /// <summary>Runs it; it must succeed.</summary>
    public async Task<string> RunAsync(params string[] arguments)
    {
        var (code, text) = await TryAsync(null, arguments);
        return code == 0
            ? text
            : throw new InvalidOperationException($"{Path.GetFileName(_program)} {string.Join(' ', arguments)} ended with {code}: {text}");
    }
}
