using System.Diagnostics;
using System.Text.Json;
using Paxos.Bench.Systems;
using Paxos.Processes;

namespace Paxos.Bench.Rounds;

/// <summary>Runs the program in the folder <c>GoClient</c>, which sends loads through etcd's client for Go.</summary>
internal sealed class GoClient(string program)
{
    /// <summary>The keys of its loads.</summary>
    public const string Prefix = "/load/";

    private const string DebianLibraries = "/usr/share/gocode";

    /// <param name="program">A build of it; null to build it with Debian's client.</param>
    /// <exception cref="NotSupportedException">That is not installed.</exception>
    public static async Task<GoClient> FindAsync(string? program)
    {
        if (program is not null)
        {
            return new(program);
        }

        if (!Directory.Exists($"{DebianLibraries}/src/go.etcd.io/etcd/clientv3"))
        {
            throw new NotSupportedException("etcd's client for Go is not installed. Run: apt-get install golang-go golang-etcd-server-dev");
        }

        var root = Programs.FindRoot();
        var built = "artifacts/bench/go-client";
        await Command.RunAsync(
            root, "bash", "-c", $"source tests/samples/tools.sh && debian_go build -o {built} ./tests/Paxos.Bench/GoClient");
        return new(Path.Combine(root, built));
    }

    public async Task<string> ReadNameAsync() => (await Command.RunAsync(".", program, "--version")).Trim();

    public async Task<Sample> RunAsync(ILoadTarget system, UsualLoad load, int seconds)
    {
        var endpoints = string.Join(',', system.Endpoints.Select(endpoint => $"{endpoint.Host}:{endpoint.Port}"));
        string[] arguments = [$"--endpoints={endpoints}", $"--duration={seconds}s", .. system.LoginOptions, .. load.Options.Split(' ')];
        using var process = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true })!;
        await ReadLineAsync();
        var before = Sampling.ProcessorTimeOf(system);
        var outcome = JsonSerializer.Deserialize<Outcome>(await ReadLineAsync(), JsonSerializerOptions.Web)!;
        var after = Sampling.ProcessorTimeOf(system);
        await process.WaitForExitAsync();
        return new Sample(
            outcome.Answered / outcome.Seconds,
            outcome.MedianMilliseconds,
            outcome.SlowMilliseconds,
            outcome.TailMilliseconds,
            (after - before).TotalMicroseconds / outcome.Answered,
            outcome.Failed);

        async Task<string> ReadLineAsync() =>
            await process.StandardOutput.ReadLineAsync() ?? throw new InvalidOperationException($"{load.Name} failed on {system.Name}.");
    }

    private sealed record Outcome(
        long Answered, long Failed, double Seconds, double MedianMilliseconds, double SlowMilliseconds, double TailMilliseconds);
}
