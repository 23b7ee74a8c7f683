using Paxos.Bench.Distance;
using Paxos.Processes;

namespace Paxos.Bench.Systems;

/// <summary>Starts systems by their names on the command line.</summary>
internal static class SystemStart
{
    /// <summary>The system that another build of <c>paxos-node</c> makes.</summary>
    public const string Other = "other";

    /// <summary>Starts one, and returns when it answers.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="otherNode">The program of <see cref="Other"/>.</param>
    /// <param name="etcd">etcd's server; null for Debian's.</param>
    /// <param name="place">Null for loopback and the disk as it is.</param>
    public static async Task<ISystem> RunAsync(string name, string? otherNode, string? etcd, Place? place = null) => name switch
    {
        "etcd" => await EtcdCluster.StartAsync(etcd, place),
        Other when place is not null => await PaxosCluster.StartInAsync(place, name, otherNode!),
        "combined" or "zoned" or "apart" when place is not null =>
            await PaxosCluster.StartInAsync(place, name, await PaxosCluster.FindNodeAsync()),
        "combined" => await PaxosCluster.StartCombinedAsync(name, await PaxosCluster.FindNodeAsync()),
        Other => await PaxosCluster.StartCombinedAsync(name, otherNode!),
        "apart" => await PaxosCluster.StartApartAsync(new ClusterShape()),
        AnswerOnly.SystemName => await AnswerOnly.StartAsync(),
        _ => throw new System.Diagnostics.UnreachableException($"A system named {name}."),
    };

    /// <summary>Starts several, and ends them when <paramref name="measure"/> is done.</summary>
    public static async Task WithAllAsync(
        IEnumerable<string> names, BenchArguments arguments, Func<IReadOnlyList<ISystem>, Task> measure, Place? place = null)
    {
        var systems = new List<ISystem>();
        try
        {
            foreach (var name in names)
            {
                systems.Add(await RunAsync(name, arguments.Other, arguments.Etcd, place));
            }

            await measure(systems);
        }
        finally
        {
            foreach (var system in systems)
            {
                await system.DisposeAsync();
            }
        }
    }

    /// <summary>A folder on a disk: what memory holds would make every fsync free.</summary>
    public static string NewFolder() => Directory.CreateTempSubdirectory("paxos-bench-").FullName;
}
