using System.Diagnostics;
using Paxos.Bench.Systems;
using Paxos.Cli.Bench;

namespace Paxos.Bench.Rounds;

/// <summary>Runs something once, and looks at what the system spends meanwhile.</summary>
internal static class Sampling
{
    public static readonly TimeSpan Warmup = TimeSpan.FromSeconds(1);

    /// <summary>The order of a round. Each system is the first one in some.</summary>
    public static IEnumerable<T> InTurn<T>(IReadOnlyList<T> systems, int round) =>
        systems.Skip(round % systems.Count).Concat(systems.Take(round % systems.Count));

    /// <summary>Measures for some seconds, after one that does not count.</summary>
    public static async Task<Sample> RunAsync(
        ISystem system, BenchLoad load, Run run, int seconds, CancellationToken cancellationToken)
    {
        var start = Stopwatch.GetTimestamp();
        var before = ProcessorTimeOf(system);
        var result = await load.RunAsync(run.Workload, run.Workers, Warmup, TimeSpan.FromSeconds(seconds), cancellationToken);

        // The warm-up costs processor time too, but its requests are not counted. So the cost of a second is divided by the requests of a
        // second.
        var after = ProcessorTimeOf(system);
        var duration = Stopwatch.GetElapsedTime(start);
        var perSecond = result.PerSecond;
        return new Sample(
            perSecond,
            result.Latencies.Quantile(0.5).TotalMilliseconds,
            result.Latencies.Quantile(0.99).TotalMilliseconds,
            result.Latencies.Quantile(0.999).TotalMilliseconds,
            perSecond > 0 ? (after - before).TotalMicroseconds / duration.TotalSeconds / perSecond : 0,
            result.Failed);
    }

    /// <summary>That of the mean; 0 for a single value.</summary>
    public static double StandardError(IReadOnlyList<double> values) =>
        values.Count < 2 ? 0 : Math.Sqrt(values.Average(value => Math.Pow(value - values.Average(), 2)) / (values.Count - 1));

    public static TimeSpan ProcessorTimeOf(ILoadTarget system) =>
        system.ProcessIds.Aggregate(TimeSpan.Zero, (sum, id) => sum + ProcessUsage.ProcessorTime(id));
}
