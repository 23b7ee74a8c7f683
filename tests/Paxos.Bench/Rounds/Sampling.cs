using System.Diagnostics;
using Paxos.Bench.Systems;
using Paxos.Cli.Bench;

namespace Paxos.Bench.Rounds;

/// <summary>Runs something once, and looks at what the system spends meanwhile.</summary>
internal static class Sampling
{
    public static readonly TimeSpan Warmup = TimeSpan.FromSeconds(1);

    /// <summary>The order of a round. Each system is the first one in some.</summary>
    public static IEnumerable<ISystem> InTurn(IReadOnlyList<ISystem> systems, int round) =>
        systems.Skip(round % systems.Count).Concat(systems.Take(round % systems.Count));

    /// <summary>Measures for some seconds, after one that does not count.</summary>
    public static async Task<Sample> RunAsync(
        ISystem system, EtcdMeasurement load, Run run, int seconds, CancellationToken cancellationToken)
    {
        var start = Stopwatch.GetTimestamp();
        var before = await SpentAsync(system);
        var (counters, elapsed) = await load.RunAsync(run.Workload, run.Workers, Warmup, TimeSpan.FromSeconds(seconds), cancellationToken);

        // The warm-up costs processor time too, but its requests are not counted. So the cost of a second is divided by the requests of a
        // second.
        var after = await SpentAsync(system);
        var duration = Stopwatch.GetElapsedTime(start);
        var perSecond = counters.Latencies.Count / elapsed.TotalSeconds;
        return new Sample(
            perSecond,
            counters.Latencies.Quantile(0.5).TotalMilliseconds,
            counters.Latencies.Quantile(0.99).TotalMilliseconds,
            counters.Latencies.Quantile(0.999).TotalMilliseconds,
            ForOne((after.Processor - before.Processor).TotalMicroseconds),
            ForOne((after.AllocatedBytes - before.AllocatedBytes) / 1024),
            counters.Failed);

        double ForOne(double spent) => perSecond > 0 ? spent / duration.TotalSeconds / perSecond : 0;
    }

    public static async Task<(TimeSpan Processor, double AllocatedBytes)> SpentAsync(ISystem system) =>
        (ProcessorTimeOf(system), await system.AllocatedBytesAsync());

    public static TimeSpan ProcessorTimeOf(ISystem system) =>
        system.ProcessIds.Aggregate(TimeSpan.Zero, (sum, id) => sum + ProcessUsage.ProcessorTime(id));
}
