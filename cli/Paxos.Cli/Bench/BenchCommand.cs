using System.CommandLine;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;

namespace Paxos.Cli.Bench;

/// <summary><c>bench</c>: measures a cluster's throughput and latency.</summary>
internal static class BenchCommand
{
    private const int WorkersMax = 10_000;
    private const int KeysMax = 1_000_000;
    private static readonly TimeSpan DefaultDuration = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan DefaultWarmup = TimeSpan.FromSeconds(1);

    public static Command Create(CommandBinder binder)
    {
        var operation = TypedOptions.Choice<BenchOperation>("--op", [], "What the workers do.");
        var workers = TypedOptions.Number(
            "--workers", "The number of concurrent requests.", 1, WorkersMax, fallback: 64);
        var size = TypedOptions.Number("--size", "Bytes in each value.", 0, StoreValue.BytesMax, fallback: 256);
        var keys = TypedOptions.Number("--keys", "How many keys the requests are spread over.", 1, KeysMax, fallback: 10_000);
        var duration = TypedOptions.Duration("--duration", "How long to measure. [default: 10s]");
        var warmup = TypedOptions.DurationOrZero("--warmup", "How long to run before measuring. [default: 1s]");
        var etcd = new Option<string?>("--etcd")
        {
            HelpName = "HOST:PORT,…",
            Description = "Benchmarks these endpoints through etcd's API: put, get, txn and watch, each with 1, 64 and 256 workers.",
        };
        var command = new Command(
            "bench", "Measures throughput and latency under load. It writes below a new prefix in bench/, and deletes only that.")
        {
            operation, workers, size, keys, duration, warmup, etcd,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var options = new BenchOptions(
                parsed.GetValue(operation),
                (int)parsed.GetValue(workers),
                (int)parsed.GetValue(size),
                (int)parsed.GetValue(keys),
                parsed.GetValue(duration) ?? DefaultDuration,
                parsed.GetValue(warmup) ?? DefaultWarmup);
            await new BenchRun(context, options).RunAsync(measuresAll: parsed.GetValue(etcd) is not null, cancellationToken);
        }, ownEndpoints: etcd);
    }
}

/// <param name="Workers">The number of closed loops; each has one request in flight.</param>
/// <param name="Keys">The number of keys that requests are spread over, evenly and at random.</param>
/// <param name="Warmup">The time that the workers run before anything is measured; may be zero.</param>
internal sealed record BenchOptions(
    BenchOperation Operation, int Workers, int ValueBytes, int Keys, TimeSpan Duration, TimeSpan Warmup);

internal enum BenchOperation
{
    Write,
    Read,
    Mixed,
}
