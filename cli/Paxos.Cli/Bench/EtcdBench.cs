using System.Text.Json.Nodes;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;

namespace Paxos.Cli.Bench;

/// <summary>Runs the same workloads against any server with etcd's API, so that two servers can be compared.</summary>
internal sealed class EtcdBench(CommandContext context, IReadOnlyList<Endpoint> endpoints, BenchOptions options)
{
    private static readonly int[] Workers = [1, 64, 256];
    private static readonly string[] Titles = ["WORKLOAD", "WORKERS", "OPERATIONS/S", "P50 MS", "P99 MS", "MAX MS", "FAILED"];

    /// <summary>Measures every workload and prints a row for each.</summary>
    /// <exception cref="CommandFailure">The keys could not be written.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var keys = BenchKeys.ForNewRun(options.Keys);
        var measurement = new EtcdMeasurement(endpoints, keys, options.ValueBytes, context.Timeout);
        var rows = new List<JsonObject>();
        try
        {
            await measurement.FillAsync(cancellationToken);
            foreach (var workload in Enum.GetValues<EtcdWorkload>())
            {
                foreach (var workers in Workers)
                {
                    cancellationToken.ThrowIfCancellationRequested();
                    rows.Add(await MeasureAsync(measurement, workload, workers, cancellationToken));
                    await context.Environment.Error.WriteLineAsync($"{workload.ToString().ToLowerInvariant()}, {workers} workers: done");
                }
            }
        }
        finally
        {
            try
            {
                await measurement.ClearAsync();
            }
            catch (CommandFailure failure)
            {
                context.WriteWarning(keys.DescribeLeftovers(failure.Message));
            }
        }

        context.Printer.Print(
            new JsonArray([.. rows]),
            output => Table.Write(output, Titles, rows.Select(row => row.Select(cell => cell.Value!.ToString()).ToArray())));
    }

    private async Task<JsonObject> MeasureAsync(
        EtcdMeasurement measurement, EtcdWorkload workload, int workers, CancellationToken cancellationToken)
    {
        var (counters, elapsed) = await measurement.RunAsync(workload, workers, options.Warmup, options.Duration, cancellationToken);
        return new JsonObject
        {
            ["workload"] = workload.ToString().ToLowerInvariant(),
            ["workers"] = workers,
            ["opsPerSecond"] = Math.Round(counters.Latencies.Count / elapsed.TotalSeconds, 1),
            ["p50Ms"] = counters.Latencies.Quantile(0.5).TotalMilliseconds,
            ["p99Ms"] = counters.Latencies.Quantile(0.99).TotalMilliseconds,
            ["maxMs"] = counters.Latencies.Longest.TotalMilliseconds,
            ["failed"] = counters.Failed,
        };
    }
}
