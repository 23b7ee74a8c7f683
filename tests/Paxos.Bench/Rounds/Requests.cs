using Paxos.Bench.Systems;

namespace Paxos.Bench.Rounds;

/// <summary>The samples of one system in one run, one for each round.</summary>
internal sealed record RunSamples(Run Run, string System, List<Sample> Samples)
{
    public Sample Median => Sample.MedianOf(Samples);
}

/// <summary>
/// Repeats every run on every system in turn, so that a machine that becomes slower or busier affects all of them. All have the same
/// client, and the others are idle meanwhile.
/// </summary>
/// <param name="arguments">Which runs, and how often.</param>
/// <param name="seconds">How long each is measured.</param>
/// <param name="progress">Reports progress.</param>
internal sealed class Requests(BenchArguments arguments, int seconds, TextWriter progress)
{
    /// <summary>Measures.</summary>
    public async Task<IReadOnlyList<RunSamples>> MeasureAsync(IReadOnlyList<ISystem> systems)
    {
        var runs = arguments.Runs;
        RunSamples[] results = [.. runs.SelectMany(run => systems.Select(system => new RunSamples(run, system.Name, [])))];
        foreach (var system in systems)
        {
            await BuiltInClient.FillAsync(system);
        }

        for (var round = 0; round < arguments.Rounds; round++)
        {
            foreach (var run in runs)
            {
                foreach (var system in Sampling.InTurn(systems, round))
                {
                    var sample = await BuiltInClient.RunAsync(system, run, seconds);
                    results.First(result => result.Run == run && result.System == system.Name).Samples.Add(sample);
                    await progress.WriteLineAsync($"Round {round + 1} of {arguments.Rounds}, {run}, {system.Name}: {sample}");
                }
            }
        }

        return results;
    }
}
