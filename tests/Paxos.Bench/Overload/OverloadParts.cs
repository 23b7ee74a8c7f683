namespace Paxos.Bench.Overload;

/// <summary>What the parts under memory limits have measured, by system.</summary>
internal sealed record OverloadResults(
    OverloadOptions Options,
    Dictionary<string, AbsenceResult> Absence,
    Dictionary<string, ListResults> Lists,
    Dictionary<string, FloodResult> Flood);

/// <summary>Runs the parts under memory limits, each on a new cluster of each system.</summary>
internal sealed class OverloadParts(BenchArguments arguments, TextWriter progress)
{
    private const int SecondsOfLists = 10;
    private const int SecondsOfFlood = 20;

    private readonly OverloadOptions options = arguments.Overload;

    /// <summary>They need a cgroup and many gigabytes, so they run only when they are named.</summary>
    public static IReadOnlyList<string> Names { get; } = ["absence", "lists", "flood"];

    public OverloadResults Results { get; } = new(arguments.Overload, [], [], []);

    /// <exception cref="NotSupportedException">No cgroup can be made.</exception>
    public async Task MeasureAsync(string part, IEnumerable<string> systems)
    {
        if (part == "lists")
        {
            await MeasureListsAsync(systems);
            return;
        }

        // Only the layout apart has acceptors with a limit of their own.
        foreach (var name in part == "absence" ? systems.Select(name => name == "combined" ? "apart" : name).Distinct() : systems)
        {
            await progress.WriteLineAsync($"{name}:");
            await using var cluster = await (part == "absence"
                ? LimitedCluster.StartAsync(name, arguments, isApart: true, Absence.QuotaMebibytes, Absence.LimitOf)
                : StartAsync(name));
            if (part == "absence")
            {
                Results.Absence[name] = await new Absence(options, progress).MeasureAsync(cluster);
            }
            else
            {
                Results.Flood[name] = await new Flood(options, arguments.Seconds ?? SecondsOfFlood).MeasureAsync(cluster);
            }
        }
    }

    private Task<LimitedCluster> StartAsync(string name) =>
        LimitedCluster.StartAsync(name, arguments, name == "apart", options.QuotaMebibytes, _ => options.LimitMebibytes);

    private async Task MeasureListsAsync(IEnumerable<string> systems)
    {
        var clusters = new List<LimitedCluster>();
        try
        {
            foreach (var name in systems)
            {
                clusters.Add(await StartAsync(name));
            }

            var lists = new Lists(options, arguments.Rounds, arguments.Seconds ?? SecondsOfLists, progress);
            foreach (var (name, results) in systems.Zip(await lists.MeasureAsync(clusters)))
            {
                Results.Lists[name] = results;
            }
        }
        finally
        {
            foreach (var cluster in clusters)
            {
                await cluster.DisposeAsync();
            }
        }
    }
}
