using System.Diagnostics;
using Google.Protobuf;
using Paxos.Bench.Rounds;
using Paxos.Bench.Systems;
using Paxos.Cli.Bench;
using Paxos.Cli.Connections;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Growing;

/// <summary>Measures curves, each step on a cluster that was started for it.</summary>
/// <param name="curves">The curves.</param>
/// <param name="rounds">How often each run is repeated.</param>
/// <param name="seconds">How long each run is measured.</param>
/// <param name="progress">Reports progress.</param>
internal sealed class Growth(IReadOnlyList<Curve> curves, int rounds, int seconds, TextWriter progress)
{
    /// <summary>Measures.</summary>
    public async Task<IReadOnlyList<Point>> MeasureAsync(CancellationToken cancellationToken)
    {
        // This program is compiled while it runs, which would make the first step look slow.
        await progress.WriteLineAsync("The client warms up.");
        await MeasureAsync(curves[0], curves[0].Steps[0], cancellationToken);
        var points = new List<Point>();
        foreach (var curve in curves)
        {
            foreach (var step in curve.Steps)
            {
                points.AddRange(await MeasureAsync(curve, step, cancellationToken));
            }
        }

        return points;
    }

    private async Task<IReadOnlyList<Point>> MeasureAsync(Curve curve, int step, CancellationToken cancellationToken)
    {
        var setup = curve.SetUp(step);
        await using var system = await PaxosCluster.StartApartAsync(setup.Shape, "quotaMebibytes: 0");
        var keys = new BenchKeys(setup.Keys, BenchKeys.Folder);
        var load = new EtcdMeasurement(system.Endpoints, keys, setup.ValueBytes, Load.Timeout) { Connections = setup.Connections };
        await load.FillAsync(cancellationToken);
        await using var watchers = await Watchers.StartAsync(system.Endpoints, setup.Watchers);
        var points = new List<Point>();
        foreach (var workload in curve.Workloads)
        {
            var samples = new List<Sample>();
            var start = Stopwatch.GetTimestamp();
            var receivedBefore = watchers.Received;
            for (var round = 0; round < rounds; round++)
            {
                var sample = await Sampling.RunAsync(system, load, new Run(workload, setup.Workers), seconds, cancellationToken);
                samples.Add(sample with { Failed = sample.Failed + watchers.TakeLost() });
                if (workload == EtcdWorkload.Put)
                {
                    await CompactAsync(system, cancellationToken);
                }
            }

            var received = (watchers.Received - receivedBefore) / Stopwatch.GetElapsedTime(start).TotalSeconds;
            points.Add(new Point(curve.Name, step, workload.ToString().ToLowerInvariant(), received, samples));
            await progress.WriteLineAsync($"{curve.Name}, {curve.Label(step)}, {points[^1].Workload}: {points[^1].Median}");
        }

        return points;
    }

    // Without compaction old versions would fill the store.
    private static async Task CompactAsync(PaxosCluster system, CancellationToken cancellationToken)
    {
        using var channel = new EndpointChannel(system.Endpoints[0], Load.Timeout);
        var question = new RangeRequest { Key = ByteString.CopyFromUtf8("anything") };
        var now = (await channel.Etcd.Keys.RangeAsync(question, cancellationToken: cancellationToken)).Header.Revision;
        await channel.Etcd.Keys.CompactAsync(new CompactionRequest { Revision = now }, cancellationToken: cancellationToken);
    }
}
