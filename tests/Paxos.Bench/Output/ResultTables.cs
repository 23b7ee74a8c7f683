using Paxos.Bench.Goals;
using Paxos.Bench.Rounds;
using Paxos.Bench.Stages;
using static Paxos.Bench.Output.Table;

namespace Paxos.Bench.Output;

/// <summary>The results for people.</summary>
internal static class ResultTables
{
    private static readonly string[] Details = ["p99 ms", "CPU µs"];

    public static Table Of(IReadOnlyList<Figure> figures) =>
        new(["figure", "measured", "details"], figures.Select(figure => Row(figure.Name, figure.Amount, figure.Details)));

    public static Table Of(IReadOnlyList<PairedResult> results) => new(
        [$"a second (ratio to {results[0].System} ± standard error)", .. results.Select(result => result.System).Distinct()],
        results.GroupBy(result => result.Run).Select(run => Row([run.Key, .. run.Select(result => Text($"{result.PerSecond.Average():#,0}")
            + (result == run.First() ? "" : Text($" ({result.Ratios.Average():0.000} ± {result.Error:0.000})"))
            + (result.Failed > 0 ? Text($", {result.Failed} failed") : ""))])));

    public static Table Of(IReadOnlyDictionary<string, MemoryResult> bySystem)
    {
        (string Title, Func<MemoryResult, double> Of)[] figures =
        [
            (Text($"MiB after {Memory.PutsOverFewKeys:#,0} puts over {Load.Keys:#,0} keys"), result => result.FewKeys),
            (Text($"MiB with {Memory.ManyKeys:#,0} keys"), result => result.ManyKeys),
            ("puts/s while they are written", result => result.PutsPerSecond),
            ("seconds of a restart with them", result => result.RestartSeconds),
            ("MiB after it", result => result.Restarted),
        ];
        var ratios = bySystem.Keys.Skip(1).Select(system => bySystem.Count == 2 ? "ratio" : $"ratio of {system}");
        return new(["figure", .. bySystem.Keys, .. ratios], figures.Select(figure => Row(
        [
            figure.Title,
            .. bySystem.Values.Select(it => Text($"{figure.Of(it):#,0.0}")),
            .. bySystem.Values.Skip(1).Select(it => Text($"{figure.Of(it) / figure.Of(bySystem.Values.First()):0.00}")),
        ])));
    }

    public static Table Of(IReadOnlyDictionary<string, IReadOnlyList<double>> failovers) => new(
        ["ms until a write is answered after a kill of the leader", "kills", "p50", "p95", "most"],
        failovers.Select(system => Spread(system.Key, system.Value.Select(seconds => seconds * 1_000))));

    public static Table Of(SecurityResults results) => new(
        [$"{SecurityCosts.Puts}", "/s", .. Details, "baseline", "ratio", "min", "max"],
        results.Cases.Select(one => Row([one.Name, .. Cells(Sample.MedianOf(one.Samples)), .. RatioOf(one, results)])),
        $"Logins of all rounds: {string.Join(", ", results.Logins.Select(end => Text($"{end.Value:#,0} {end.Key}")))}.");

    public static Table Of(IReadOnlyList<Stage> stages) =>
        new(["part", "alone, /s", "details"], stages.Select(it => Row(it.Name, Text($"{it.PerSecond:#,0}"), it.Details)));

    /// <summary>The smallest value that this share of them does not exceed.</summary>
    public static double Percentile(IReadOnlyList<double> sorted, double share) => sorted[(int)Math.Ceiling(share * sorted.Count) - 1];

    private static string[] Row(params string[] cells) => cells;

    private static string[] RatioOf(SecurityCase one, SecurityResults results)
    {
        var others = results.Cases.SingleOrDefault(other => other.Name == one.Baseline)?.Samples ?? [];
        double[] ratios = [.. one.Samples.Zip(others, (own, other) => own.PerSecond / other.PerSecond).Order()];
        return ratios is []
            ? ["", "", "", ""]
            : [one.Baseline!, Text($"{Percentile(ratios, 0.5):0.00}"), Text($"{ratios[0]:0.00}"), Text($"{ratios[^1]:0.00}")];
    }

    private static string[] Spread(string title, IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        double[] cells = [sorted.Length, Percentile(sorted, 0.5), Percentile(sorted, 0.95), sorted[^1]];
        return [title, .. cells.Select(cell => Text($"{cell:#,0}"))];
    }

    private static string[] Cells(Sample sample) =>
    [
        Text($"{sample.PerSecond:#,0}") + (sample.Failed > 0 ? Text($", {sample.Failed} failed") : ""),
        Text($"{sample.SlowMilliseconds:0.0}"),
        Text($"{sample.ProcessorMicroseconds:0}"),
    ];
}
