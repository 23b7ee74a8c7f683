using Paxos.Node.Protos;

namespace Paxos.Node.ClientApi.Traffic;

/// <summary>Merges the client nodes' load reports into the top callers, prefixes, slow requests and lagging watches.</summary>
internal static class TopSummary
{
    private const int RowsMax = 20;

    /// <param name="onlyUser">The user whose requests count; null for all.</param>
    public static Top Of(IReadOnlyList<Top> nodes, string? onlyUser)
    {
        var loads = nodes.SelectMany(node => node.Callers).Where(load => IsIncluded(load.User)).ToList();
        return new Top
        {
            Callers = { SumAndRank(loads.GroupBy(load => new Load { User = load.User, Address = load.Address })) },
            Prefixes = { SumAndRank(loads.GroupBy(load => new Load { Prefix = load.Prefix })) },
            Slow = { Longest(nodes.SelectMany(node => node.Slow)) },
            Lagging = { Longest(nodes.SelectMany(node => node.Lagging)) },
        };

        bool IsIncluded(string user) => onlyUser is null || user == onlyUser;

        IEnumerable<Delay> Longest(IEnumerable<Delay> delays) =>
            delays.Where(delay => IsIncluded(delay.User)).OrderByDescending(delay => delay.Seconds).Take(HeavyHitters.SlowMax);
    }

    // Requests, Bytes and Waiting (summed request latency) are rates per second.
    private static IEnumerable<Load> SumAndRank(IEnumerable<IGrouping<Load, Load>> groups)
    {
        var sums = groups.Select(group => new Load(group.Key)
        {
            Requests = group.Sum(load => load.Requests),
            Bytes = group.Sum(load => load.Bytes),
            Waiting = group.Sum(load => load.Waiting),
        });
        return HeavyHitters.HeaviestFirst([.. sums], load => load).Take(RowsMax);
    }
}
