using Paxos.Bench.Rounds;
using Paxos.Bench.Systems;
using Paxos.Processes;

namespace Paxos.Bench.Growing;

/// <param name="Line">The kind of cluster, which is one line of the picture.</param>
/// <param name="Details">What its machines do.</param>
/// <param name="Samples">The median of each of <see cref="Scaling.Loads"/>.</param>
internal sealed record ScalingPoint(string Line, string Details, int Machines, IReadOnlyList<Sample> Samples);

/// <summary>What more machines give. A process with a seventh of a core stands for a machine.</summary>
internal sealed class Scaling(BenchArguments arguments, GoClient client, int seconds, TextWriter progress)
{
    public const string Separate = "separate roles";
    public const int Watchers = 1_000;

    private const int CoreParts = 7;

    // Client nodes spread over the learners once they have measured the round trips.
    private static readonly TimeSpan Spreading = TimeSpan.FromSeconds(12);

    private readonly List<ScalingPoint> points = [];

    /// <summary>Their goals are for four learners and client nodes, as a ratio to one of each.</summary>
    public static IReadOnlyList<UsualLoad> Loads { get; } =
    [
        new("get", "linearizable gets", 3.8, "--load=get --keys=256 --workers=1024"),
        new("put", "puts", 3.1, "--workers=1024"),
        new("watched", "watch events", 3, $"--watchers={Watchers} --streams={Watchers} --workers=16"),
    ];

    public async Task<IReadOnlyList<ScalingPoint>> MeasureAsync(IReadOnlyList<string> systems)
    {
        if (systems.Contains("etcd"))
        {
            await MeasureEtcdAsync(arguments.Etcd ?? EtcdPrograms.Server);
        }

        var node = await PaxosCluster.FindNodeAsync();
        if (systems.Contains("combined"))
        {
            await MeasureAsync("combined", "3 nodes", node, async next =>
                await PaxosCluster.StartAsync("combined", PaxosCluster.PlaceCombined(), _ => next()));
        }

        foreach (var count in systems.Contains("apart") ? [1, 2, 4] : Array.Empty<int>())
        {
            await MeasureAsync(Separate, $"{count} each of learners and client nodes", node, async next =>
                await PaxosCluster.StartAsync("apart", new ClusterShape(Learners: count, Clients: count).Place(), _ => next()));
        }

        return points;
    }

    // 8 and 14 are the machines of the smallest and the largest cluster with separate roles.
    private async Task MeasureEtcdAsync(string etcd)
    {
        foreach (var members in new[] { 3, 8, 14 })
        {
            await MeasureAsync("etcd", $"{members} members", etcd, async next => await EtcdCluster.StartAsync(members, next));
        }

        foreach (var proxies in new[] { 8 - 3, 14 - 3 })
        {
            await MeasureAsync("etcd with proxies", $"3 members and {proxies} proxies", etcd, async next =>
                new EtcdProxies(await EtcdCluster.StartAsync(next), proxies, next));
        }
    }

    private async Task MeasureAsync(string line, string details, string program, Func<Func<string>, Task<ISystem>> start)
    {
        var machines = new List<CpuCgroup>();
        try
        {
            await using var system = await start(AddMachine);
            foreach (var endpoint in system.Endpoints)
            {
                await Wait.UntilAsync($"port {endpoint.Port} answers", () => EtcdCluster.AnswersAsync(endpoint.Port));
            }

            await Task.Delay(line == Separate ? Spreading : TimeSpan.Zero);
            points.Add(new(line, details, machines.Count, await RunLoadsAsync(system, $"{line}, {details}")));
        }
        finally
        {
            machines.ForEach(machine => machine.Dispose());
        }

        string AddMachine()
        {
            machines.Add(new CpuCgroup(CoreParts, program));
            return machines[^1].Program;
        }
    }

    private async Task<List<Sample>> RunLoadsAsync(ISystem system, string title)
    {
        var medians = new List<Sample>();
        foreach (var load in Loads)
        {
            var samples = new List<Sample>();
            while (samples.Count < arguments.Rounds)
            {
                var before = system.ProcessIds.Select(ProcessUsage.ProcessorTime).ToList();
                samples.Add(await client.RunAsync(system, load, seconds));
                var spent = system.ProcessIds.Zip(before, (id, time) => (int)(ProcessUsage.ProcessorTime(id) - time).TotalMilliseconds);
                await progress.WriteLineAsync($"{title}, {load.Title}: {samples[^1]}; ms of each process: {string.Join(' ', spent)}");
            }

            medians.Add(Sample.MedianOf(samples));
        }

        return medians;
    }
}
