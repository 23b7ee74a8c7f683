using Paxos.Bench.Distance;
using Paxos.Processes;

namespace Paxos.Bench.Systems;

/// <summary>Starts systems by their names on the command line.</summary>
internal static class SystemStart
{
    /// <summary>The system that another build of <c>paxos-node</c> makes.</summary>
    public const string Other = "other";

    /// <summary>Starts one, and returns when it answers.</summary>
    /// <param name="place">Null for loopback and the disk as it is.</param>
    public static async Task<ISystem> RunAsync(string name, BenchArguments arguments, Place? place = null)
    {
        if (name == "etcd")
        {
            return await EtcdCluster.StartAsync(arguments.Etcd, place);
        }

        var program = await FindProgramAsync(name, arguments);
        var isApart = IsApart(name, arguments);
        return await (place is null
            ? PaxosCluster.StartAsync(name, isApart ? new ClusterShape().Place() : PaxosCluster.PlaceCombined(), _ => program)
            : PaxosCluster.StartInAsync(place, name, program, isApart));
    }

    /// <summary>The build of <c>paxos-node</c> that a system runs.</summary>
    public static async Task<string> FindProgramAsync(string name, BenchArguments arguments) =>
        name == Other ? arguments.Other! : await PaxosCluster.FindNodeAsync();

    /// <summary>Whether each of its nodes has one role. The other build has the layout of the first of our systems.</summary>
    public static bool IsApart(string name, BenchArguments arguments) =>
        (name == Other ? arguments.Systems?.FirstOrDefault(system => system != "etcd") : name) is "apart" or "zoned";

    /// <summary>Starts several, and ends them when <paramref name="measure"/> is done.</summary>
    public static async Task WithAllAsync(
        IEnumerable<string> names, BenchArguments arguments, Func<IReadOnlyList<ISystem>, Task> measure, Place? place = null)
    {
        var systems = new List<ISystem>();
        try
        {
            foreach (var name in names)
            {
                systems.Add(await RunAsync(name, arguments, place));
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
