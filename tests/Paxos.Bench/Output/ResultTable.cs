using System.Globalization;
using Paxos.Bench.Changing;
using Paxos.Bench.Growing;
using Paxos.Bench.Rounds;

namespace Paxos.Bench.Output;

/// <summary>The results for people, as tables that a README can take as they are.</summary>
internal static class ResultTable
{
    private const string Latencies = "p50, p99, p99.9 ms";

    /// <summary>Prints them.</summary>
    public static void Write(TextWriter output, Results results)
    {
        output.WriteLine($"Measured by tests/Paxos.Bench on {results.Machine}; {results.Versions}.");
        if (results.Requests.Count > 0)
        {
            output.WriteLine($"A ratio is to {results.Systems[0]} in the same rounds.");
            Row(output, ["run", .. results.Systems.SelectMany(system => new[] { $"{system} /s", Latencies, "µs, KiB", "ratio" })]);
            Row(output, Enumerable.Repeat("---", 1 + (4 * results.Systems.Count)));
            foreach (var (run, bySystem) in results.Requests)
            {
                Row(output, [run.ToString(), .. results.Systems.SelectMany(system => Cells(bySystem, system, results.Systems[0]))]);
            }
        }

        if (results.Paired.Count > 0)
        {
            Write(output, results.Paired);
        }

        foreach (var curve in Curve.All.Where(curve => results.Growth.Any(point => point.Curve == curve.Name)))
        {
            Write(output, curve, results.Growth);
        }

        foreach (var (system, waits) in results.Failovers)
        {
            var (half, most) = (Percentile(waits, 0.5), Percentile(waits, 0.95));
            output.WriteLine(Text(
                $"{system}: writes go on {half.TotalSeconds:0.00} s (p50), {most.TotalSeconds:0.00} s (p95) after a kill of the leader"));
        }

        if (results.Acceptors is { } acceptors)
        {
            Write(output, acceptors);
        }

        if (results.Security is { } security)
        {
            Write(output, security);
        }

        if (results.Memory.Count > 0)
        {
            Write(output, results.Memory);
        }

        foreach (var stage in results.Stages)
        {
            output.WriteLine(Text($"{stage.Name} alone: {stage.PerSecond:#,0}/s, {stage.Details}"));
        }

        if (results.Overload is { } overload)
        {
            OverloadTables.Write(output, overload);
        }
    }

    private static void Write(TextWriter output, IReadOnlyList<PairedResult> results)
    {
        string[] systems = [.. results.Select(result => result.System).Distinct()];
        Row(output, [$"a second (ratio to {systems[0]} ± standard error)", .. systems]);
        Row(output, Enumerable.Repeat("---", 1 + systems.Length));
        foreach (var run in results.GroupBy(result => result.Run))
        {
            Row(output, [run.Key, .. run.Select(result => Text($"{result.PerSecond.Average():#,0}")
                + (result.System == systems[0] ? "" : Text($" ({result.Ratios.Average():0.000} ± {result.Error:0.000})"))
                + (result.Failed > 0 ? Text($", {result.Failed} failed") : ""))]);
        }
    }

    private static void Write(TextWriter output, Dictionary<string, MemoryResult> bySystem)
    {
        (string Title, Func<MemoryResult, double> Of)[] figures =
        [
            (Text($"MiB after {Memory.PutsOverFewKeys:#,0} puts over {Load.Keys:#,0} keys"), result => result.FewKeys),
            (Text($"MiB with {Memory.ManyKeys:#,0} keys"), result => result.ManyKeys),
            ("puts/s while they are written", result => result.PutsPerSecond),
            ("seconds of a restart with them", result => result.RestartSeconds),
            ("MiB after it", result => result.Restarted),
        ];
        Row(output, ["figure (ratio to the first)", .. bySystem.Keys]);
        Row(output, Enumerable.Repeat("---", 1 + bySystem.Count));
        foreach (var (title, of) in figures)
        {
            Row(output, [title, .. bySystem.Values.Select(it => Text($"{of(it):#,0.0} ({of(it) / of(bySystem.Values.First()):0.00})"))]);
        }
    }

    private static void Write(TextWriter output, Curve curve, IReadOnlyList<Point> points)
    {
        var titles = curve.Workloads.SelectMany(workload => Titles(workload.ToString().ToLowerInvariant(), curve.Beside?.Title)).ToArray();
        output.WriteLine();
        Row(output, [curve.Name, .. titles]);
        Row(output, Enumerable.Repeat("---", 1 + titles.Length));
        foreach (var step in points.Where(point => point.Curve == curve.Name).GroupBy(point => point.At))
        {
            Row(output, [curve.Label(step.Key), .. step.SelectMany(point => Cells(point, curve.Beside?.Of))]);
        }
    }

    private static void Write(TextWriter output, ChangeResults results)
    {
        output.WriteLine(Text(
            $"Changes of the acceptors beside {SteadyWrites.Workers} workers: {results.Answered:#,0} writes, {results.Failed} failed."));
        Row(output, ["ms", "samples", "p50", "p95", "max"]);
        Row(output, Enumerable.Repeat("---", 5));
        SpreadRow(output, "longest pause of writes, with a change", results.Changes.Select(change => change.PauseMs));
        foreach (var kind in results.Changes.GroupBy(change => change.Kind, change => change.PauseMs))
        {
            SpreadRow(output, $"… {kind.Key}", kind);
        }

        SpreadRow(output, "… until the new epoch has started", results.Changes.Select(change => change.SwitchPauseMs));
        SpreadRow(output, "longest pause of writes, without a change", results.Changes.Select(change => change.PauseWithoutChangeMs));
        SpreadRow(output, "from the request to complete", results.Changes.Select(change => change.CompleteMs));
        SpreadRow(output, "from an emptied folder to a full voter, less replace-after", results.HealingMs);
    }

    private static void Write(TextWriter output, SecurityResults results)
    {
        Row(output, [$"{SecurityCosts.Puts}", "/s", Latencies, "µs, KiB", "ratio in the same round: median (least to most)"]);
        Row(output, Enumerable.Repeat("---", 5));
        foreach (var (name, baseline, samples) in results.Cases)
        {
            var others = results.Cases.SingleOrDefault(other => other.Name == baseline)?.Samples ?? [];
            double[] ratios = [.. samples.Zip(others, (own, other) => own.PerSecond / other.PerSecond).Order()];
            var ratio = baseline is null ? ""
                : Text($"{Percentile(ratios, 0.5):0.00} of {baseline} ({ratios[0]:0.00} to {ratios[^1]:0.00})");
            Row(output, [name, .. Cells(Sample.MedianOf(samples)), ratio]);
        }

        output.WriteLine($"Logins of all rounds: {string.Join(", ", results.Logins.Select(end => Text($"{end.Value:#,0} {end.Key}")))}.");
    }

    private static void SpreadRow(TextWriter output, string title, IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        double[] cells = [sorted.Length, Percentile(sorted, 0.5), Percentile(sorted, 0.95), sorted[^1]];
        Row(output, [title, .. cells.Select(cell => Text($"{cell:#,0}"))]);
    }

    private static T Percentile<T>(IReadOnlyList<T> sorted, double share) => sorted[(int)Math.Ceiling(share * sorted.Count) - 1];

    private static string[] Titles(string workload, string? beside) =>
        [$"{workload} /s", Latencies, "µs, KiB", .. beside is null ? [] : new[] { beside }];

    private static IEnumerable<string> Cells(Point point, Func<Point, double>? beside) =>
        [.. Cells(point.Median), .. beside is null ? [] : new[] { Text($"{beside(point):#,0.#}") }];

    private static IEnumerable<string> Cells(IReadOnlyDictionary<string, IReadOnlyList<Sample>> bySystem, string system, string first)
    {
        var sample = Sample.MedianOf(bySystem[system]);
        var ratio = system == first ? "" : Text($"{sample.PerSecond / Sample.MedianOf(bySystem[first]).PerSecond:0.00}");
        return Cells(sample).Append(ratio);
    }

    private static IEnumerable<string> Cells(Sample sample)
    {
        var failed = sample.Failed > 0 ? Text($", {sample.Failed} failed") : "";
        yield return Text($"{sample.PerSecond:#,0}{failed}");
        yield return Text($"{sample.MedianMilliseconds:0.0}, {sample.SlowMilliseconds:0.0}, {sample.TailMilliseconds:0.0}");
        yield return Text($"{sample.ProcessorMicroseconds:0}, {sample.AllocatedKibibytes:0.0}");
    }

    public static void Row(TextWriter output, IEnumerable<string> cells) => output.WriteLine($"| {string.Join(" | ", cells)} |");

    public static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
