using Paxos.Bench.Goals;
using Paxos.Bench.Rounds;
using static Paxos.Bench.Output.Table;

namespace Paxos.Bench.Output;

/// <summary>The results of the usual loads, a row for each load and system. Ratios are to the first system.</summary>
internal static class LoadTable
{
    public static Table Of(IReadOnlyList<LoadSamples> results) => new(
        "loads",
        ["load", "system", "a second", "p99 ms", "CPU µs", "allocated KiB", "ratio", "min", "max"],
        results.GroupBy(result => result.Load).SelectMany(load => load.Select(result => Row(result, load.First()))));

    public static IEnumerable<Figure> ToFigures(IReadOnlyList<LoadSamples> results) =>
        from ours in results
        join etcd in results on ours.Load equals etcd.Load
        where ours.System == "combined" && etcd.System == "etcd"
        select new Figure(ours.Load.Title, ours.Median.PerSecond / etcd.Median.PerSecond, "times etcd's rate", AtLeast: ours.Load.Goal);

    private static string[] Row(LoadSamples result, LoadSamples first) =>
    [
        result == first ? result.Load.Title : "",
        result.System,
        Text($"{result.Median.PerSecond:#,0}") + (result.Median.Failed > 0 ? $", {result.Median.Failed} failed" : ""),
        Text($"{result.Median.SlowMilliseconds:#,0}"),
        Text($"{result.Median.ProcessorMicroseconds:#,0}"),
        Text($"{result.Median.AllocatedKibibytes:#,0}"),
        .. Ratios(result, first).Select(ratio => result == first ? "" : Text($"{ratio:0.00}")),
    ];

    private static double[] Ratios(LoadSamples result, LoadSamples first)
    {
        var rounds = result.Samples.Zip(first.Samples, (one, other) => one.PerSecond / other.PerSecond).ToList();
        return [result.Median.PerSecond / first.Median.PerSecond, rounds.Min(), rounds.Max()];
    }
}
