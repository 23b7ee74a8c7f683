using Paxos.Bench.Goals;
using Paxos.Bench.Rounds;
using static Paxos.Bench.Output.Table;

namespace Paxos.Bench.Output;

/// <summary>The results of the usual loads: a row for each load, with the first system's rate and the others' ratios to it.</summary>
internal static class LoadTable
{
    public static Table Of(IReadOnlyList<LoadSamples> results)
    {
        string[] systems = [.. results.Select(result => result.System).Distinct()];
        return new(
            ["load", $"{systems[0]}, a second", .. systems[1..], "p99 ms of each"],
            results.GroupBy(result => result.Load).Select(load => Row([.. load])));
    }

    public static IEnumerable<Figure> ToFigures(IReadOnlyList<LoadSamples> results) =>
        from ours in results
        join etcd in results on ours.Load equals etcd.Load
        where ours.System == "combined" && etcd.System == "etcd"
        select new Figure(ours.Load.Title, ours.Median.PerSecond / etcd.Median.PerSecond, "times etcd's rate", AtLeast: ours.Load.Goal);

    private static string[] Row(LoadSamples[] systems) =>
    [
        systems[0].Load.Title,
        Text($"{systems[0].Median.PerSecond:#,0}") + Failures(systems[0]),
        .. systems[1..].Select(result => Ratio(result, systems[0]) + Failures(result)),
        string.Join(" / ", systems.Select(result => Text($"{result.Median.SlowMilliseconds:#,0}"))),
    ];

    private static string Ratio(LoadSamples result, LoadSamples first)
    {
        var rounds = result.Samples.Zip(first.Samples, (one, other) => one.PerSecond / other.PerSecond).ToList();
        return Text($"{result.Median.PerSecond / first.Median.PerSecond:0.00} ({rounds.Min():0.00}–{rounds.Max():0.00})");
    }

    private static string Failures(LoadSamples result) => result.Median.Failed > 0 ? $", {result.Median.Failed} failed" : "";
}
