using System.Diagnostics;

namespace Paxos.Bench.Calls;

/// <summary>Calls by running etcdctl or paxosctl.</summary>
internal sealed class CommandCaller(string folder, string program, string[] arguments) : ICaller
{
    private readonly ProcessStartInfo start = new(program, ["--command-timeout=60s", "--dial-timeout=60s", .. arguments])
    {
        WorkingDirectory = folder,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
    };

    public async Task CallAsync()
    {
        using var process = Process.Start(start)!;
        var error = process.StandardError.ReadToEndAsync();
        await Task.WhenAll(process.StandardOutput.BaseStream.CopyToAsync(Stream.Null), error, process.WaitForExitAsync());
        if (process.ExitCode != 0)
        {
            throw new InvalidOperationException($"{program} has ended with {process.ExitCode}: {await error}");
        }
    }

    public void Dispose()
    {
    }
}
