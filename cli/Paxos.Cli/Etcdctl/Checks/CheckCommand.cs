using System.CommandLine;
using System.Globalization;
using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Api.Network;
using Paxos.Cli.Bench;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;

namespace Paxos.Cli.Etcdctl.Checks;

/// <summary><c>check perf|datascale</c>, with etcdctl's loads and limits.</summary>
internal static class CheckCommand
{
    private const double RateFractionMin = 0.9;
    private const double SlowestSecondsMax = 0.5;
    private const double DeviationSecondsMax = 0.1;
    private const string MemoryMetric = "process_resident_memory_bytes";
    private const int MetricsBytesMax = 32 << 20;

    public static Command Create(CommandBinder binder) =>
        new("check", "Checks a cluster's speed and memory with the same workloads as etcdctl check.")
    {
        Perf(binder), Datascale(binder),
    };

    /// <summary>Prints the verdict of <c>check perf</c>, and returns whether it has passed.</summary>
    public static bool Evaluate(EtcdctlPrinter printer, LoadResult result, int writesPerSecond)
    {
        PrintErrors(printer, result);
        var rate = result.PerSecond;
        var slowest = result.Latencies.Longest.TotalSeconds;
        var deviation = result.Latencies.StandardDeviation().TotalSeconds;
        (bool Holds, string Passed, string Failed, string Figure)[] criteria =
        [
            (rate > writesPerSecond * RateFractionMin, "PASS: Throughput is", "FAIL: Throughput too low:", $"{rate:0} writes/s"),
            (slowest <= SlowestSecondsMax, "PASS: Slowest request took", "Slowest request took too long:", $"{slowest:F6}s"),
            (deviation <= DeviationSecondsMax, "PASS: Stddev is", "Stddev too high:", $"{deviation:F6}s"),
        ];
        foreach (var (isMet, passText, failText, measured) in criteria)
        {
            printer.WriteLine($"{(isMet ? passText : failText)} {measured}");
        }

        var hasPassed = result.Errors.Count == 0 && Array.TrueForAll(criteria, criterion => criterion.Holds);
        printer.WriteLine(hasPassed ? "PASS" : "FAIL");
        return hasPassed;
    }

    private static Command Perf(CommandBinder binder)
    {
        var arguments = new CheckGrammar(
            "perf", "Writes at a fixed rate, and checks throughput and latency.", "150, 1,000, 8,000 or 15,000 writes a second.");
        var duration = TypedOptions.Duration("--duration", "How long to write. [default: 60s]");
        arguments.Command.Add(duration);
        return binder.Bind(arguments.Command, async (parsed, context, printer, cancellationToken) =>
        {
            var model = arguments.ParseLoad(parsed);
            var plan = new LoadPlan(model.Clients)
            {
                Duration = parsed.GetValue(duration) ?? TimeSpan.FromMinutes(1),
                Interval = TimeSpan.FromSeconds(1) / model.WritesPerSecond,
            };
            var result = await arguments.MeasureAsync(parsed, context, printer, WriteAsync, cancellationToken);
            if (!Evaluate(printer, result, model.WritesPerSecond))
            {
                throw CommandFailure.Rejected($"The cluster has failed the check at {model.WritesPerSecond} writes a second. "
                    + "The results above show which criterion it missed.");
            }

            Task<LoadResult> WriteAsync(ByteString prefix, IReadOnlyList<Endpoint> endpoints) =>
                new CheckLoad(plan, KeyBytes: 256, ValueBytes: 1_024).RunAsync(context, prefix, endpoints, cancellationToken);
        });
    }

    private static Command Datascale(CommandBinder binder)
    {
        var arguments = new CheckGrammar(
            "datascale",
            "Writes keys of 1 KiB, and shows by how much the first endpoint's memory grows.",
            "10,000, 100,000, 1,000,000 or 3,000,000 keys.");
        return binder.Bind(arguments.Command, async (parsed, context, printer, cancellationToken) =>
        {
            var model = arguments.ParseLoad(parsed);
            var load = new CheckLoad(new LoadPlan(model.Clients) { Requests = model.Keys }, KeyBytes: 512, ValueBytes: 512);
            var (result, bytes) = await arguments.MeasureAsync(parsed, context, printer, WriteAsync, cancellationToken);
            PrintErrors(printer, result);
            if (result.Errors.Count > 0)
            {
                throw CommandFailure.Rejected($"The cluster accepted only {result.Latencies.Count} of {model.Keys} keys.");
            }

            printer.WriteLine($"PASS: Approximate system memory used : {bytes / (1 << 20):F2} MB.");

            async Task<(LoadResult, double)> WriteAsync(ByteString prefix, IReadOnlyList<Endpoint> endpoints)
            {
                var bytesBefore = await ReadMemoryAsync(context, printer, endpoints[0], "before", cancellationToken);
                printer.WriteLine($"Start data scale check for work load [{model.Keys} key-value pairs, "
                    + $"{load.KeyBytes + load.ValueBytes} bytes per key-value, {model.Clients} concurrent clients].");
                var written = await load.RunAsync(context, prefix, endpoints, cancellationToken);
                return (written, await ReadMemoryAsync(context, printer, endpoints[0], "after", cancellationToken) - bytesBefore);
            }
        });
    }

    private static void PrintErrors(EtcdctlPrinter printer, LoadResult result)
    {
        if (result.Errors.Count > 0)
        {
            printer.WriteLine("FAIL: too many errors");
        }

        foreach (var (reason, count) in result.Errors)
        {
            printer.WriteLine($"FAIL: ERROR({reason}) -> {count}");
        }
    }

    private static async Task<double> ReadMemoryAsync(
        CommandContext context, EtcdctlPrinter printer, Endpoint endpoint, string phase, CancellationToken cancellationToken)
    {
        var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            ConnectCallback = SocketDialler.ConnectAsync,
            SslOptions = endpoint.Tls?.CreateOptions(),
        };
        using var client = new HttpClient(handler)
        {
            Timeout = context.Timeout,
            MaxResponseContentBufferSize = MetricsBytesMax,
        };
        var address = new Uri(endpoint.Uri, "metrics");
        var problem = "does not have this metric. Name an etcd or a client node as the first endpoint.";
        try
        {
            foreach (var line in (await client.GetStringAsync(address, cancellationToken)).Split('\n'))
            {
                if (line.Split(' ') is [MemoryMetric, var text, ..] && double.TryParse(text, CultureInfo.InvariantCulture, out var bytes))
                {
                    return bytes;
                }
            }
        }
        catch (Exception exception) when (exception is HttpRequestException or TaskCanceledException { InnerException: TimeoutException })
        {
            problem = $"cannot be read: {exception.Message}";
        }

        printer.WriteLine($"FAIL: Could not read {MemoryMetric} {phase} the put operations.");
        throw CommandFailure.Rejected($"{address} {problem}");
    }
}
