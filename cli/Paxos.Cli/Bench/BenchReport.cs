using System.Text.Json.Nodes;
using Paxos.Cli.Output;

namespace Paxos.Cli.Bench;

/// <summary>The throughput and latencies that <c>bench</c> measured, as a table or JSON.</summary>
internal sealed record BenchReport(BenchOptions Options, LoadResult Result)
{
    private static readonly (string Name, string JsonName, double Fraction)[] Quantiles =
        [("p50", "p50Ms", 0.5), ("p90", "p90Ms", 0.9), ("p99", "p99Ms", 0.99), ("p99.9", "p999Ms", 0.999)];

    /// <summary>Successful operations per second.</summary>
    public double OperationsPerSecond => Math.Round(Result.PerSecond, 1);

    public JsonObject ToJson()
    {
        var document = new JsonObject
        {
            ["op"] = Options.Operation.ToString().ToLowerInvariant(),
            ["workers"] = Options.Workers,
            ["sizeBytes"] = Options.ValueBytes,
            ["keys"] = Options.Keys,
            ["durationSeconds"] = Math.Round(Result.Elapsed.TotalSeconds, 3),
            ["operations"] = Result.Latencies.Count,
            ["opsPerSecond"] = OperationsPerSecond,
        };
        foreach (var (_, name, fraction) in Quantiles)
        {
            document[name] = Result.Latencies.Quantile(fraction).TotalMilliseconds;
        }

        document["maxMs"] = Result.Latencies.Longest.TotalMilliseconds;
        document["failed"] = Result.Failed;
        document["failures"] = new JsonObject(Result.Errors
            .OrderBy(failure => failure.Key, StringComparer.Ordinal)
            .Select(failure => KeyValuePair.Create(failure.Key, (JsonNode?)failure.Value)));
        return document;
    }

    public void Write(TextWriter output)
    {
        var facts = new List<(string, string)>
        {
            ("OPERATION", $"{Options.Operation.ToString().ToLowerInvariant()}, {Options.Workers} workers, "
                + $"{Options.ValueBytes} bytes, {Options.Keys} keys"),
            ("MEASURED", $"{Result.Elapsed.TotalSeconds:F1} s"),
            ("THROUGHPUT", $"{OperationsPerSecond:F1} operations/s"),
        };
        facts.AddRange(Quantiles.Select(quantile => (
            quantile.Name.ToUpperInvariant(),
            $"{Result.Latencies.Quantile(quantile.Fraction).TotalMilliseconds:F2} ms")));
        facts.Add(("MAX", $"{Result.Latencies.Longest.TotalMilliseconds:F2} ms"));
        facts.Add(("FAILED", $"{Result.Failed}"));
        facts.AddRange(Result.Errors.OrderBy(failure => failure.Key, StringComparer.Ordinal)
            .Select(failure => ($"  {failure.Key}", $"{failure.Value}")));
        Table.WriteFacts(output, facts);
    }
}
