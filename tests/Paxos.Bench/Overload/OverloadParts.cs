using Paxos.Bench.Systems;

namespace Paxos.Bench.Overload;

/// <summary>Runs the parts under memory limits, each on a new cluster of each system.</summary>
internal sealed class OverloadParts(BenchArguments arguments, TextWriter progress)
{
    private const int SecondsOfLists = 10;
    private const int SecondsOfFlood = 20;

    private readonly OverloadOptions options = arguments.Overload;

    /// <exception cref="NotSupportedException">No cgroup can be made.</exception>
    public async Task<Dictionary<string, AbsenceResult>> MeasureAbsenceAsync(IEnumerable<string> systems)
    {
        // Only the layout apart has acceptors with a limit of their own.
        var results = new Dictionary<string, AbsenceResult>();
        foreach (var name in systems.Select(name => name == "combined" ? "apart" : name).Distinct())
        {
            await progress.WriteLineAsync($"{name}:");
            await using var cluster =
                await LimitedCluster.StartAsync(name, arguments, isApart: true, Absence.QuotaMebibytes, Absence.LimitOf);
            results[name] = await new Absence(options, progress).MeasureAsync(cluster);
        }

        return results;
    }

    /// <inheritdoc cref="MeasureAbsenceAsync"/>
    public async Task<Dictionary<string, FloodResult>> MeasureFloodAsync(IReadOnlyList<string> systems)
    {
        // A client that is still compiling would slow down whichever system comes first.
        await progress.WriteLineAsync("The client warms up.");
        await FloodAsync(systems[0], SecondsOfFlood);

        var results = new Dictionary<string, FloodResult>();
        foreach (var name in systems)
        {
            await progress.WriteLineAsync($"{name}:");
            results[name] = await FloodAsync(name, arguments.Seconds ?? SecondsOfFlood);
        }

        return results;
    }

    /// <inheritdoc cref="MeasureAbsenceAsync"/>
    public async Task<Dictionary<string, ListResults>> MeasureListsAsync(IReadOnlyList<string> systems)
    {
        var clusters = new List<LimitedCluster>();
        try
        {
            foreach (var name in systems)
            {
                clusters.Add(await StartAsync(name));
            }

            var lists = new Lists(options, arguments.Rounds, arguments.Seconds ?? SecondsOfLists, progress);
            return systems.Zip(await lists.MeasureAsync(clusters)).ToDictionary();
        }
        finally
        {
            foreach (var cluster in clusters)
            {
                await cluster.DisposeAsync();
            }
        }
    }

    private async Task<FloodResult> FloodAsync(string name, int seconds)
    {
        await using var cluster = await StartAsync(name);
        return await new Flood(options, seconds).MeasureAsync(cluster);
    }

    private Task<LimitedCluster> StartAsync(string name) => LimitedCluster.StartAsync(
        name, arguments, SystemStart.IsApart(name, arguments), options.QuotaMebibytes, _ => options.LimitMebibytes);
}
