using Paxos.Bench.Growing;
using Paxos.Bench.Rounds;
using Paxos.Processes.Plotting;

namespace Paxos.Bench.Output;

/// <summary>The panels of each picture.</summary>
internal static class Panels
{
    /// <summary>For each workload throughput against workers, and latency against throughput.</summary>
    public static IEnumerable<Panel> OfRequests(IReadOnlyList<RunSamples> results)
    {
        foreach (var runs in results.OrderBy(result => result.Run.Workers).GroupBy(result => result.Run.Workload))
        {
            var name = runs.Key.ToString().ToLowerInvariant();
            yield return new($"{name}: requests a second by workers", Lines(it => (it.Run.Workers, it.Median.PerSecond)));
            yield return new($"{name}: p50 in ms by requests a second", Lines(it => (it.Median.PerSecond, it.Median.MedianMilliseconds)));

            (string, (double, double)[])[] Lines(Func<RunSamples, (double, double)> point) =>
                [.. runs.GroupBy(result => result.System, point).Select(system => (system.Key, system.ToArray()))];
        }
    }

    /// <summary>For each curve that was measured, requests a second from step to step.</summary>
    public static IEnumerable<Panel> OfGrowth(IReadOnlyList<Point> points) =>
        from curve in Curve.All
        let lines = points.Where(point => point.Curve == curve.Name).GroupBy(point => point.Workload).ToArray()
        where lines.Length > 0
        select new Panel(
            $"requests a second by {curve.Name}",
            [.. lines.Select(line => (line.Key, line.Select((point, index) => ((double)index, point.Median.PerSecond)).ToArray()))],
            [.. lines[0].Select(point => curve.Label(point.At))]);
}
