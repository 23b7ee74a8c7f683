using System.Text.Json.Nodes;
using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Bench;

/// <summary>
/// One run of <c>paxosctl bench</c>: finds the endpoints that respond, writes the keys that reads need, measures, and deletes the keys.
/// </summary>
internal sealed class BenchRun(CommandContext context, BenchOptions options)
{
    private static readonly BenchWorkload[] Workloads = [BenchWorkload.Put, BenchWorkload.Get, BenchWorkload.Txn, BenchWorkload.Watch];
    private static readonly int[] Workers = [1, 64, 256];
    private static readonly string[] Titles = ["WORKLOAD", "WORKERS", "OPERATIONS/S", "P50 MS", "P99 MS", "MAX MS", "FAILED"];

    /// <summary>Runs the benchmark and prints the results.</summary>
    /// <param name="measuresAll">Whether to measure every workload with several numbers of workers, instead of the options' one.</param>
    /// <exception cref="CommandFailure">No endpoint is available, the keys could not be written, or every operation failed.</exception>
    public async Task RunAsync(bool measuresAll, CancellationToken cancellationToken)
    {
        var keys = BenchKeys.ForNewRun(options.Keys);
        var load = new BenchLoad(await FindAvailableEndpointsAsync(cancellationToken), keys, options.ValueBytes, context.Timeout)
        {
            Progress = context.Environment.ErrorIsTerminal ? context.Environment : null,
        };
        try
        {
            if (measuresAll || options.Operation != BenchOperation.Write)
            {
                await load.FillAsync(cancellationToken);
            }

            await (measuresAll ? MeasureAllAsync(load, cancellationToken) : MeasureOneAsync(load, cancellationToken));
        }
        finally
        {
            try
            {
                await load.ClearAsync();
            }
            catch (CommandFailure failure)
            {
                context.WriteWarning(
                    $"The benchmark's keys could not be deleted: {failure.Message} Delete them with: paxosctl del --prefix {keys.Prefix}");
            }
        }
    }

    // A linearizable read shows that an endpoint reaches a leader, and so prevents a useless run.
    private async Task<IReadOnlyList<Endpoint>> FindAvailableEndpointsAsync(CancellationToken cancellationToken)
    {
        var request = new RangeRequest { Key = ByteString.CopyFromUtf8(BenchKeys.Folder) };
        var endpoints = await context.FindEndpointsAsync(cancellationToken);
        var checks = await Task.WhenAll(endpoints.Select(endpoint =>
            context.TryCallAsync(endpoint, (channel, call) => channel.Etcd.Keys.RangeAsync(request, call), cancellationToken)));
        var failures = checks.Select(check => check.Failure).OfType<CommandFailure>().ToArray();
        if (failures.Length == checks.Length)
        {
            throw new CommandFailure(
                failures[0].ExitCode, string.Join(' ', failures.Select(failure => failure.Message)));
        }

        foreach (var failure in failures)
        {
            context.WriteWarning($"{failure.Message} Continuing without it.");
        }

        return [.. endpoints.Where((_, index) => checks[index].Failure is null)];
    }

    // Ctrl-C ends it early, and the report covers the time until then.
    private async Task MeasureOneAsync(BenchLoad load, CancellationToken cancellationToken)
    {
        var workload = options.Operation switch
        {
            BenchOperation.Write => BenchWorkload.Put,
            BenchOperation.Read => BenchWorkload.Get,
            _ => BenchWorkload.Mixed,
        };
        var result = await load.RunAsync(workload, options.Workers, options.Warmup, options.Duration, cancellationToken);
        if (result.Latencies.Count == 0)
        {
            var reasons = string.Join(", ", result.Errors.Select(failure => $"{failure.Value} {failure.Key}"));
            throw CommandFailure.Unreachable($"No operation succeeded{(reasons.Length == 0 ? " in the time measured" : $": {reasons}")}.");
        }

        var report = new BenchReport(options, result);
        context.Printer.Print(report.ToJson(), report.Write);
    }

    private async Task MeasureAllAsync(BenchLoad load, CancellationToken cancellationToken)
    {
        var rows = new List<JsonObject>();
        foreach (var (workload, workers) in Workloads.SelectMany(workload => Workers.Select(workers => (workload, workers))))
        {
            var result = await load.RunAsync(workload, workers, options.Warmup, options.Duration, cancellationToken);
            cancellationToken.ThrowIfCancellationRequested();
            var name = workload.ToString().ToLowerInvariant();
            rows.Add(new JsonObject
            {
                ["workload"] = name,
                ["workers"] = workers,
                ["opsPerSecond"] = Math.Round(result.PerSecond, 1),
                ["p50Ms"] = result.Latencies.Quantile(0.5).TotalMilliseconds,
                ["p99Ms"] = result.Latencies.Quantile(0.99).TotalMilliseconds,
                ["maxMs"] = result.Latencies.Longest.TotalMilliseconds,
                ["failed"] = result.Failed,
            });
            await context.Environment.Error.WriteLineAsync($"{name}, {workers} workers: done");
        }

        context.Printer.Print(
            new JsonArray([.. rows]),
            output => Table.Write(output, Titles, rows.Select(row => row.Select(cell => cell.Value!.ToString()).ToArray())));
    }
}
