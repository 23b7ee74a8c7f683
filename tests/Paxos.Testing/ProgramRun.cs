using System.Diagnostics;

namespace Paxos.Testing;

/// <summary>How a program has ended, and what it wrote to its standard output and its standard error.</summary>
public sealed record ProgramRun(int ExitCode, string Output, string Error)
{
    /// <summary>Runs a program to its end.</summary>
    /// <param name="input">Its standard input, which is closed afterwards.</param>
    /// <param name="limit">One of <see cref="TimeLimits"/>; by default <see cref="TimeLimits.Process"/>.</param>
    /// <exception cref="TimeoutException">It did not end in time, and was killed.</exception>
    public static async Task<ProgramRun> ToEndAsync(ProcessStartInfo start, string? input = null, TimeSpan? limit = null)
    {
        limit ??= TimeLimits.Process;
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        using var process = Process.Start(start)!;
        var texts = Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.StandardInput.WriteAsync(input);
        process.StandardInput.Close();
        try
        {
            await Task.WhenAll(texts, process.WaitForExitAsync()).WaitAsync(limit.Value);
        }
        catch (TimeoutException)
        {
            process.Kill(entireProcessTree: true);
            throw new TimeoutException(
                $"{start.FileName} {string.Join(' ', start.ArgumentList)} has not ended within {limit.Value.TotalSeconds} s.\n"
                + string.Concat(await texts.WaitAsync(TimeLimits.Response)));
        }

        return new ProgramRun(process.ExitCode, (await texts)[0], (await texts)[1]);
    }
}
