using Paxos.Bench.Calls;
using Paxos.Bench.Distance;
using Paxos.Bench.Output;
using Paxos.Bench.Systems;

namespace Paxos.Bench.Rounds;

/// <summary>The samples of one system under one load, one for each round.</summary>
internal sealed record LoadSamples(UsualLoad Load, string System, List<Sample> Samples)
{
    public Sample Median => Sample.MedianOf(Samples);
}

/// <summary>Sends each <see cref="UsualLoad"/> to new clusters, which take turns.</summary>
internal sealed class UsualLoads(BenchArguments arguments, GoClient client, int seconds, TextWriter progress)
{
    /// <param name="place">Null for loopback and the disk as it is.</param>
    public async Task<IReadOnlyList<LoadSamples>> MeasureAsync(IReadOnlyList<string> names, Place? place)
    {
        var results = new List<LoadSamples>();
        foreach (var load in (place?.Loads ?? UsualLoad.All).Where(load => arguments.Loads.Contains(load.Name)))
        {
            var samples = names.ToDictionary(name => name, name => new LoadSamples(load, name, []));
            results.AddRange(samples.Values);
            await SystemStart.WithAllAsync(names, arguments, systems => RunRoundsAsync(systems, load, samples), place);
        }

        return results;
    }

    /// <summary>Measures the README's loads on loopback, with TLS on both ports and a user who may use only the load's keys.</summary>
    public async Task<IReadOnlyList<LoadSamples>> MeasureClosedAsync(IReadOnlyList<string> names)
    {
        var stores = await Task.WhenAll(names.Select(name => StorePrograms.FindAsync(name, arguments)));
        var results = new List<LoadSamples>();
        foreach (var load in UsualLoad.All.Where(load => Headline.Loads.Contains(load.Name) && arguments.Loads.Contains(load.Name)))
        {
            var samples = names.ToDictionary(name => name, name => new LoadSamples(load, name, []));
            results.AddRange(samples.Values);
            await CallCluster.WithAllAsync(stores, isSecure: true, clusters => RunRoundsAsync(clusters, load, samples));
        }

        return results;
    }

    private async Task RunRoundsAsync(IReadOnlyList<ILoadTarget> systems, UsualLoad load, Dictionary<string, LoadSamples> samples)
    {
        for (var round = 0; round < arguments.Rounds; round++)
        {
            foreach (var system in Sampling.InTurn(systems, round))
            {
                var sample = await client.RunAsync(system, load, seconds);
                samples[system.Name].Samples.Add(sample);
                await progress.WriteLineAsync($"Round {round + 1} of {arguments.Rounds}, {load.Title}, {system.Name}: {sample}");
            }
        }
    }
}
