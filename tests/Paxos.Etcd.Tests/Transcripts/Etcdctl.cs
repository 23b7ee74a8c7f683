using System.Diagnostics;
using Paxos.Cli.Local;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Transcripts;

/// <summary>A real etcdctl.</summary>
/// <param name="path">Null for Debian's.</param>
internal sealed class Etcdctl(string? path = null) : IProgram
{
    private const int SigInterrupt = 2;

    /// <summary>What paxosctl is compared with: the program in <c>REFERENCE_ETCDCTL</c>, of any version, or Debian's.</summary>
    public static Etcdctl Reference { get; } = new(Environment.GetEnvironmentVariable("REFERENCE_ETCDCTL") is [_, ..] named ? named : null);

    /// <summary>Such as 3.5.</summary>
    public async Task<Version> ReadVersionAsync() =>
        Version.Parse((await RunAsync(["version"], "", lines: null)).Output.TrimEnd().Split(' ')[^1]);

    /// <inheritdoc/>
    public async Task<Outcome> RunAsync(IReadOnlyList<string> arguments, string input, int? lines)
    {
        using var process = Process.Start(new ProcessStartInfo(path ?? EtcdPrograms.Client, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var error = process.StandardError.ReadToEndAsync();
        await WriteAsync(process.StandardInput, input);
        if (lines is null)
        {
            var output = await process.StandardOutput.ReadToEndAsync().WaitAsync(TimeLimits.Process);
            await process.WaitForExitAsync().WaitAsync(TimeLimits.Process);
            return new Outcome(output, await error, process.ExitCode);
        }

        var beginning = await ReadAsync(process.StandardOutput, lines.Value);
        NativeMethods.SendSignal(process.Id, SigInterrupt);
        await process.StandardOutput.ReadToEndAsync().WaitAsync(TimeLimits.Process);
        await process.WaitForExitAsync().WaitAsync(TimeLimits.Process);
        return new Outcome(beginning, string.Empty, ExitCode: 0);
    }

    private static async Task WriteAsync(StreamWriter standardInput, string input)
    {
        try
        {
            await standardInput.WriteAsync(input);
            standardInput.Close();
        }
        catch (IOException)
        {
            // It ended without reading its input; its output has the reason.
        }
    }

    private static async Task<string> ReadAsync(StreamReader output, int lines)
    {
        using var text = new StringWriter { NewLine = "\n" };
        while (lines-- > 0 && await output.ReadLineAsync().WaitAsync(TimeLimits.Process) is { } line)
        {
            text.WriteLine(line);
        }

        return text.ToString();
    }
}
