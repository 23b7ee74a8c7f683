using Paxos.Bench.Systems;
using Paxos.Cli.Bench;

namespace Paxos.Bench.Rounds;

/// <summary>What one system did in one run, on each of its clusters.</summary>
/// <param name="Ratios">To the first system in the same turns.</param>
internal sealed record PairedResult(string Run, string System, List<double> PerSecond, List<double> Ratios)
{
    public long Failed { get; set; }

    /// <summary>The standard error of the mean ratio; 0 for a single cluster.</summary>
    public double Error => Sampling.StandardError(Ratios);
}

/// <summary>
/// Tells rates apart that differ by a few percent. A shared machine changes its speed by more than that from second to second, so the
/// systems take short turns. Two clusters of one build differ by more too, by where their leader is and how many threads they have started.
/// So a lone worker calls each node in turn, and every round has new clusters.
/// </summary>
internal sealed class Paired(BenchArguments arguments, TextWriter progress)
{
    // Each of three nodes is called as often before the other system as after it.
    private const int Turns = 12;

    private static readonly TimeSpan Warmup = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Turn = TimeSpan.FromMilliseconds(300);

    // For the just-in-time compiler of this program, and the first collections of the nodes.
    private static readonly TimeSpan FirstLoad = TimeSpan.FromSeconds(1.5);

    public async Task<IReadOnlyList<PairedResult>> MeasureAsync(IReadOnlyList<string> names)
    {
        var runs = arguments.Runs.ToDictionary(run => run, run => names.Select(name => new PairedResult($"{run}", name, [], [])).ToArray());
        for (var round = 1; round <= arguments.Rounds; round++)
        {
            // Of two equal builds, the one that starts and is filled first is about 2% slower.
            await SystemStart.WithAllAsync([.. Sampling.InTurn(names, round - 1)], arguments, async systems =>
            {
                foreach (var system in systems)
                {
                    await Load.On(system).FillAsync(CancellationToken.None);
                    await Load.On(system).RunAsync(BenchWorkload.Put, Load.Writers, TimeSpan.Zero, FirstLoad, CancellationToken.None);
                }

                foreach (var (run, results) in runs)
                {
                    await MeasureAsync(run, systems, results);
                    var rates = string.Join(", ", results.Select(result => $"{result.System} {result.PerSecond[^1]:0}/s"));
                    await progress.WriteLineAsync($"Round {round} of {arguments.Rounds}, {run}: {rates}");
                }
            });
        }

        return [.. runs.Values.SelectMany(results => results)];
    }

    private async Task MeasureAsync(Run run, IReadOnlyList<ISystem> systems, PairedResult[] results)
    {
        // A managed node needs it for its just-in-time compiler.
        foreach (var system in arguments.Seconds is null ? [] : systems)
        {
            var warmup = TimeSpan.FromSeconds(arguments.Seconds!.Value);
            await Load.On(system).RunAsync(run.Workload, run.Workers, TimeSpan.Zero, warmup, CancellationToken.None);
        }

        var rates = new double[systems.Count];
        for (var turn = 0; turn < Turns; turn++)
        {
            foreach (var system in turn % 2 == 0 ? systems : systems.Reverse())
            {
                var index = Array.FindIndex(results, result => result.System == system.Name);
                var all = system.Endpoints;
                var first = turn % system.Endpoints.Count;
                var keys = new BenchKeys(Load.Keys, BenchKeys.Folder);
                var load = new BenchLoad([.. all.Skip(first), .. all.Take(first)], keys, arguments.ValueBytes, Load.Timeout);
                var result = await load.RunAsync(run.Workload, run.Workers, Warmup, Turn, CancellationToken.None);
                rates[index] += result.PerSecond / Turns;
                results[index].Failed += result.Failed;
            }
        }

        foreach (var (result, rate) in results.Zip(rates))
        {
            result.PerSecond.Add(rate);
            result.Ratios.Add(rate / rates[0]);
        }
    }
}
