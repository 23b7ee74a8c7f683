using Paxos.Processes.Slowness;

namespace Paxos.Bench.Slowness;

/// <summary>The conditions of the parts with slow links and slow syncs. Null stands for what is usual for each part.</summary>
internal sealed record SlownessOptions
{
    /// <summary>A process has 1,000 ports for its clusters, and one of ten nodes takes 26 with its newcomers.</summary>
    public const int ParallelMax = 16;

    /// <summary>In milliseconds.</summary>
    public IReadOnlyList<int>? RoundTrips { get; init; }

    /// <summary>In milliseconds.</summary>
    public IReadOnlyList<int>? Syncs { get; init; }

    /// <summary>Without TLS, with it, or both.</summary>
    public IReadOnlyList<bool>? Tls { get; init; }

    /// <summary>Clusters that run at once. They mostly wait, but a start takes about a second of a core for each.</summary>
    public int Parallel { get; init; } = Math.Min(Environment.ProcessorCount, ParallelMax);

    /// <summary>Every combination of the conditions, with a part's usual values where none are given.</summary>
    public IReadOnlyList<SlowSetup> Combine(IEnumerable<string> systems, bool[] tls, int[] roundTrips, int[] syncs) =>
    [
        .. from system in systems
           from hasTls in Tls ?? tls
           from sync in Syncs ?? syncs
           from roundTrip in RoundTrips ?? roundTrips
           select new SlowSetup(system == "combined", hasTls, TimeSpan.FromMilliseconds(roundTrip), TimeSpan.FromMilliseconds(sync)),
    ];

    /// <summary>Measures each cell, <see cref="Parallel"/> at a time, and returns the results in the order of the cells.</summary>
    public async Task<TResult[]> MeasureEachAsync<TCell, TResult>(IReadOnlyList<TCell> cells, Func<TCell, Task<TResult>> measure)
    {
        var results = new TResult[cells.Count];
        await System.Threading.Tasks.Parallel.ForAsync(
            0,
            cells.Count,
            new ParallelOptions { MaxDegreeOfParallelism = Parallel },
            async (index, _) => results[index] = await measure(cells[index]));
        return results;
    }
}
