using System.Diagnostics;
using Paxos.Cli.Local;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Transcripts;

/// <summary>Debian's etcdctl.</summary>
internal sealed class Etcdctl : IProgram
{
    private const int SigInterrupt = 2;

    /// <inheritdoc/>
    public async Task<Outcome> RunAsync(IReadOnlyList<string> arguments, string input, int? lines)
    {
        using var process = Process.Start(new ProcessStartInfo(EtcdPrograms.Client, arguments)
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
