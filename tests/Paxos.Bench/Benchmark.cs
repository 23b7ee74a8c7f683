using Paxos.Bench.Changing;
using Paxos.Bench.Growing;
using Paxos.Bench.Output;
using Paxos.Bench.Overload;
using Paxos.Bench.Rounds;
using Paxos.Bench.Stages;
using Paxos.Bench.Systems;
using Paxos.Processes;

namespace Paxos.Bench;

/// <summary>Measures what was asked for, prints it, and writes it to files.</summary>
/// <param name="arguments">What to measure.</param>
/// <param name="progress">Reports progress.</param>
internal sealed class Benchmark(BenchArguments arguments, TextWriter progress)
{
    private const int SecondsOfRequests = 5;
    private const int SecondsOfGrowth = 3;
    private const int SecondsOfSecurity = 3;

    private readonly ILoadClient client = arguments.Client is { } program ? new GoClient(program) : new BuiltInClient();
    private readonly OverloadParts overload = new(arguments, progress);
    private readonly Results results = new(
        Machine.Describe(), [.. arguments.Systems, .. arguments.Other is null ? [] : new[] { SystemStart.Other }]);

    /// <summary>Runs all parts, one after another.</summary>
    public async Task RunAsync(TextWriter output)
    {
        // The other parts must work on a machine without etcd.
        var runsEtcd = arguments.Systems.Contains("etcd")
            && arguments.Parts.Any(part => part is "requests" or "failover" or "memory" || BenchArguments.OnlyByName.Contains(part));
        var etcd = runsEtcd ? $"{await EtcdCluster.ReadVersionAsync(arguments.Etcd)}; " : "";
        var zooKeeper = arguments.Systems.Contains(ZooKeeperCluster.SystemName) ? $"{ZooKeeperCluster.Version} with its C client; " : "";
        results.Versions = $"{etcd}{zooKeeper}client of requests and memory: {client.Name}";
        foreach (var part in arguments.Parts)
        {
            await progress.WriteLineAsync($"Measuring: {part}.");
            await MeasureAsync(part);
        }

        ResultTable.Write(output, results);
        Directory.CreateDirectory(arguments.Output);
        var file = Path.Combine(arguments.Output, "bench.json");
        if (File.Exists(file))
        {
            KeepOtherCurves(ResultJson.GrowthIn(await File.ReadAllTextAsync(file)));
        }

        await File.WriteAllTextAsync(file, ResultJson.Make(results).ToJsonString());
        await DrawAsync("bench.svg", [.. Panels.OfRequests(results)]);
        await DrawAsync("growth.svg", [.. Panels.OfGrowth(results.Growth)]);
    }

    // Curves take long, so each can be measured in a run of its own. The results keep those of earlier runs.
    private void KeepOtherCurves(IReadOnlyList<Point> earlier) =>
        results.Growth = [.. results.Growth, .. earlier.Where(point => results.Growth.All(now => now.Curve != point.Curve))];

    private async Task DrawAsync(string name, IReadOnlyList<Panel> panels)
    {
        if (panels.Count > 0)
        {
            await File.WriteAllTextAsync(Path.Combine(arguments.Output, name), new Plot(panels).Draw());
        }
    }

    private async Task MeasureAsync(string part)
    {
        switch (part)
        {
            case "requests":
                var requests = new Requests(arguments, client, arguments.Seconds ?? SecondsOfRequests, progress);
                await SystemStart.WithAllAsync(
                    results.Systems, arguments, async systems => results.Requests = await requests.MeasureAsync(systems));
                break;
            case "paired":
                results.Paired = await new Paired(arguments, progress)
                    .MeasureAsync([.. results.Systems.Except([ZooKeeperCluster.SystemName])]);
                break;
            case "growth":
                var curves = Curve.All.Where(curve => arguments.Curves.Contains(curve.Name))
                    .Select(curve => curve with { Steps = arguments.Steps ?? curve.Steps }).ToArray();
                results.Growth = await new Growth(curves, arguments.Rounds, arguments.Seconds ?? SecondsOfGrowth, progress)
                    .MeasureAsync(CancellationToken.None);
                break;
            case "failover":
                await OnEachAsync(async system =>
                    results.Failovers[system.Name] = await new Failover(arguments.Kills, progress).MeasureAsync(system));
                break;
            case "acceptors":
                results.Acceptors = await new AcceptorChanges(arguments.Changes, progress).MeasureAsync();
                break;
            case "security":
                results.Security = await new SecurityCosts(arguments.Rounds * 3, arguments.Seconds ?? SecondsOfSecurity, progress)
                    .MeasureAsync();
                break;
            case "memory":
                // Only where each process holds the store can processes be compared.
                foreach (var name in results.Systems.Except(["apart", AnswerOnly.SystemName, ZooKeeperCluster.SystemName]))
                {
                    results.Memory[name] = await new Memory(client, progress)
                        .MeasureAsync(() => SystemStart.RunAsync(name, arguments.Other, arguments.Etcd));
                }

                break;
            case "stages":
                results.Stages = StagesAlone.Measure();
                break;
            default:
                await overload.MeasureAsync(part, results.Systems.Except([AnswerOnly.SystemName, ZooKeeperCluster.SystemName]));
                results.Overload = overload.Results;
                break;
        }
    }

    private async Task OnEachAsync(Func<ISystem, Task> measure)
    {
        foreach (var name in results.Systems.Except([AnswerOnly.SystemName, ZooKeeperCluster.SystemName]))
        {
            await using var system = await SystemStart.RunAsync(name, arguments.Other, arguments.Etcd);
            await measure(system);
        }
    }
}
