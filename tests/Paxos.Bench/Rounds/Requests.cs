using Paxos.Bench.Systems;

namespace Paxos.Bench.Rounds;

/// <summary>
/// Repeats every run on every system in turn, so that a machine that becomes slower or busier affects all of them. All that speak
/// etcd's API have the same client, and the others are idle meanwhile.
/// </summary>
/// <param name="arguments">Which runs, and how often.</param>
/// <param name="seconds">How long each is measured.</param>
/// <param name="progress">Reports progress.</param>
internal sealed class Requests(BenchArguments arguments, ILoadClient client, int seconds, TextWriter progress)
{
    /// <summary>Measures.</summary>
    /// <returns>The samples of each system, one a round, run by run.</returns>
    public async Task<IReadOnlyDictionary<Run, IReadOnlyDictionary<string, IReadOnlyList<Sample>>>> MeasureAsync(
        IReadOnlyList<ISystem> systems)
    {
        var runs = arguments.Runs;
        var samples = runs.ToDictionary(run => run, _ => systems.ToDictionary(system => system.Name, _ => new List<Sample>()));
        foreach (var system in systems)
        {
            await ClientOf(system).FillAsync(system);
        }

        for (var round = 0; round < arguments.Rounds; round++)
        {
            foreach (var run in runs)
            {
                // Each system is the first one in some rounds.
                foreach (var system in systems.Skip(round % systems.Count).Concat(systems.Take(round % systems.Count)))
                {
                    var sample = await ClientOf(system).RunAsync(system, run, seconds);
                    samples[run][system.Name].Add(sample);
                    await progress.WriteLineAsync($"Round {round + 1} of {arguments.Rounds}, {run}, {system.Name}: {sample}");
                }
            }
        }

        return samples.ToDictionary(
            run => run.Key,
            run => (IReadOnlyDictionary<string, IReadOnlyList<Sample>>)run.Value
                .ToDictionary(system => system.Key, system => (IReadOnlyList<Sample>)system.Value));
    }

    private IRequestClient ClientOf(ISystem system) => system is ZooKeeperCluster ? new ZooKeeperClient() : client;
}
