using Paxos.Bench.Goals;
using Paxos.Bench.Rounds;
using static Paxos.Bench.Output.Table;

namespace Paxos.Bench.Output;

/// <summary>The results of the usual loads, a row for each. A cell has a figure of each system, and ratios are to the first.</summary>
internal static class LoadTable
{
    public static Table Of(IReadOnlyList<LoadSamples> results)
    {
        var systems = string.Join("; ", results.Select(result => result.System).Distinct());
        return new(
            "loads",
            [$"load ({systems})", "/s", "p99 ms", "µs", "ratio (of the rounds)"],
            results.GroupBy(result => result.Load).Select(load => new[]
            {
                load.Key.Title,
                Each(load, one => Text($"{one.Median.PerSecond:#,0}") + (one.Median.Failed > 0 ? $", {one.Median.Failed} failed" : "")),
                Each(load, one => Text($"{one.Median.SlowMilliseconds:#,0}")),
                Each(load, one => Text($"{one.Median.ProcessorMicroseconds:#,0}")),
                Each(load.Skip(1), one => DescribeRatio(one, load.First())),
            }));
    }

    public static IEnumerable<Figure> ToFigures(IReadOnlyList<LoadSamples> results) =>
        from ours in results
        join etcd in results on ours.Load equals etcd.Load
        where ours.System == "combined" && etcd.System == "etcd"
        select new Figure(ours.Load.Title, ours.Median.PerSecond / etcd.Median.PerSecond, "times etcd's rate", AtLeast: ours.Load.Goal);

    private static string Each(IEnumerable<LoadSamples> results, Func<LoadSamples, string> text) => string.Join("; ", results.Select(text));

    private static string DescribeRatio(LoadSamples result, LoadSamples first)
    {
        var rounds = result.Samples.Zip(first.Samples, (one, other) => one.PerSecond / other.PerSecond).ToList();
        return Text($"{result.Median.PerSecond / first.Median.PerSecond:0.00} ({rounds.Min():0.00} to {rounds.Max():0.00})");
    }
}
