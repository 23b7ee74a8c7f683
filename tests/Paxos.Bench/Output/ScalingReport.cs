using Paxos.Bench.Goals;
using Paxos.Bench.Growing;
using Paxos.Processes.Plotting;
using static Paxos.Bench.Output.Table;

namespace Paxos.Bench.Output;

/// <summary>The table, the picture and the goals of <see cref="Scaling"/>.</summary>
internal static class ScalingReport
{
    private static IEnumerable<int> Loads => Enumerable.Range(0, Scaling.Loads.Count);

    public static Report Of(IReadOnlyList<ScalingPoint> points)
    {
        string[] titles = ["cluster", "machines", .. Scaling.Loads.Select(load => $"{load.Title} a second")];
        var separate = points.Where(point => point.Line == Scaling.Separate).ToList();
        return new(points, new Table(titles, points.Select(ToRow)))
        {
            Panels = [.. Loads.Select(load => ToPanel(points, load))],
            Figures = separate is [var one, .., var four] ? [.. Loads.Select(load => ToFigure(one, four, load))] : [],
        };
    }

    private static double RateOf(ScalingPoint point, int load) => point.Samples[load].PerSecond;

    private static string[] ToRow(ScalingPoint point) =>
    [
        $"{point.Line}: {point.Details}",
        $"{point.Machines}",
        .. point.Samples.Select((it, load) => Text($"{RateOf(point, load):#,0}") + (it.Failed > 0 ? $", {it.Failed} failed" : "")),
    ];

    private static Figure ToFigure(ScalingPoint one, ScalingPoint four, int load) => new(
        $"{Scaling.Loads[load].Title} of four learners and client nodes",
        RateOf(four, load) / RateOf(one, load),
        "times those of one each",
        AtLeast: Scaling.Loads[load].Goal);

    private static Panel ToPanel(IReadOnlyList<ScalingPoint> points, int load)
    {
        var steps = points.Select(point => point.Machines).Distinct().Order().ToList();
        var lines = points.GroupBy(point => point.Line, point => ((double)steps.IndexOf(point.Machines), RateOf(point, load)));
        return new(
            $"{Scaling.Loads[load].Title} a second, by machines",
            [.. lines.Select(line => (line.Key, line.ToArray()))],
            [.. steps.Select(step => $"{step}")]);
    }
}
