using Paxos.Bench.Output;
using Paxos.Bench.Rounds;
using Paxos.Bench.Systems;
using Paxos.Cli.Bench;
using Paxos.Processes;
using static Paxos.Bench.Output.Table;

namespace Paxos.Bench.Goals;

/// <summary>The ten nodes of the README against their goals.</summary>
/// <param name="seconds">How long each run of requests is measured.</param>
/// <param name="kills">How often the leader is killed.</param>
internal sealed class Documented(int seconds, int kills, TextWriter progress)
{
    public async Task<IReadOnlyList<Figure>> MeasureAsync()
    {
        var startUp = await StartUp.MeasureAsync();
        var waits = await new Failover(kills, progress).MeasureAsync(async () => await PaxosCluster.StartApartAsync(new ClusterShape()));
        await using var system = await PaxosCluster.StartApartAsync(new ClusterShape());
        var idle = await Idle.MeasureAsync(system.Cluster);
        await BuiltInClient.FillAsync(system);
        var writes = await BuiltInClient.RunAsync(system, new Run(BenchWorkload.Put, Load.Writers), seconds);
        var reads = await BuiltInClient.RunAsync(system, new Run(BenchWorkload.Get, Load.Writers), seconds);
        var lone = await BuiltInClient.RunAsync(system, new Run(BenchWorkload.Put, 1), seconds);
        var failover = ResultTables.Percentile(waits, 0.95);
        return
        [
            new($"writes, {Load.Writers} workers", writes.PerSecond, "/s", AtLeast: 5_000, Details: Details(writes)),
            new($"linearizable reads, {Load.Writers} workers", reads.PerSecond, "/s", AtLeast: 8_000, Details: Details(reads)),
            new("median of a write, 1 worker", lone.MedianMilliseconds, "ms", AtMost: 3, Details: Details(lone)),
            new("first write after a kill of the leader, p95", failover, "s", AtMost: 2,
                Details: Text($"p50 {ResultTables.Percentile(waits, 0.5):0.00} s, {kills} kills")),
            .. idle,
            startUp,
        ];
    }

    private static string Details(Sample sample) =>
        Text($"p50 {sample.MedianMilliseconds:0.0} ms, p99 {sample.SlowMilliseconds:0.0} ms, {sample.Failed} failed");
}
