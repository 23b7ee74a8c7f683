using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Google.Protobuf;
using Paxos.Bench.Systems;
using Paxos.Cli.Bench;
using Paxos.Cli.Connections;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Rounds;

/// <summary>
/// etcd's own program <c>benchmark</c>, with the Go client that most users have and one connection to each endpoint. It sends a number of
/// requests, not for a time, so all stores grow alike. Its gets read a single key.
/// </summary>
internal sealed partial class GoClient(string program) : ILoadClient
{
    private const string ReadKey = "read";

    // What counts as a second: roughly what two cores answer in one.
    private const int RequestsPerWorker = 1_200;
    private const int RequestsMax = 20_000;

    public string Name => "etcd's benchmark (Go)";

    [GeneratedRegex(@"^\s*\[(\d+)\]\s", RegexOptions.Multiline)]
    private static partial Regex FailureCounts { get; }

    public async Task FillAsync(ISystem system)
    {
        using var channel = new EndpointChannel(system.Endpoints[0], Load.Timeout);
        await channel.Etcd.Keys.PutAsync(
            new PutRequest { Key = ByteString.CopyFromUtf8(ReadKey), Value = ByteString.CopyFrom(new byte[Load.ValueBytes]) });
        await PutAsync(system, Load.Keys, Load.Keys);
    }

    public async Task<Sample> RunAsync(ISystem system, Run run, int seconds)
    {
        var requests = seconds * Math.Min(RequestsMax, RequestsPerWorker * run.Workers);
        var verb = run.Workload == EtcdWorkload.Put ? Puts(Load.Keys) : ["range", ReadKey];
        if (run.Workers > 1)
        {
            return await MeasureAsync(system, run.Workers, requests, verb, firstEndpoint: 0);
        }

        // A lone worker has one connection, and is faster at the leader. So it visits each endpoint.
        var samples = new List<Sample>();
        for (var endpoint = 0; endpoint < system.Endpoints.Count; endpoint++)
        {
            samples.Add(await MeasureAsync(system, workers: 1, requests / system.Endpoints.Count, verb, endpoint));
        }

        return Sample.MedianOf(samples) with { PerSecond = 1 / samples.Average(sample => 1 / sample.PerSecond) };
    }

    public async Task<double> PutAsync(ISystem system, int puts, int keys)
    {
        var sample = await MeasureAsync(system, Load.Writers, puts, [.. Puts(keys), "--sequential-keys"], firstEndpoint: 0);
        return sample.Failed == 0 ? sample.PerSecond : throw new InvalidOperationException($"Puts to {system.Name}: {sample}.");
    }

    private static string[] Puts(int keys) => ["put", "--key-size=16", $"--val-size={Load.ValueBytes}", $"--key-space-size={keys}"];

    private static double? Find(string report, string label) => report.Split($" {label}") is [_, var rest]
        ? double.Parse(rest.Trim().Split(' ', '\n')[0], CultureInfo.InvariantCulture)
        : null;

    private async Task<Sample> MeasureAsync(ISystem system, int workers, int requests, string[] verb, int firstEndpoint)
    {
        var endpoints = system.Endpoints.Skip(firstEndpoint).Take(workers).Select(it => $"{it.Host}:{it.Port}").ToList();
        string[] arguments =
        [
            .. verb, $"--endpoints={string.Join(',', endpoints)}", $"--conns={endpoints.Count}", $"--clients={workers}",
            $"--total={requests}", "--precise",
        ];
        var before = await Sampling.SpentAsync(system);
        using var process = Process.Start(
            new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true })!;
        var texts = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        var (report, after) = (texts[0], await Sampling.SpentAsync(system));
        return new Sample(
            Find(report, "Requests/sec:") ?? throw new InvalidOperationException($"{program} reports no rate: {string.Concat(texts)}"),
            Milliseconds("50% in"),
            Milliseconds("99% in"),
            Milliseconds("99.9% in"),
            (after.Processor - before.Processor).TotalMicroseconds / requests,
            (after.AllocatedBytes - before.AllocatedBytes) / 1024 / requests,
            FailureCounts.Matches(report).Sum(count => long.Parse(count.Groups[1].Value, CultureInfo.InvariantCulture)));

        // It leaves out a percentile for which it has too few requests.
        double Milliseconds(string label) => 1_000 * (Find(report, label) ?? Find(report, "Slowest:")!.Value);
    }
}
