using System.Text.Json.Nodes;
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

    private const int CoreParts = 7;

    // Each connection gets the same load. With all of it on one, the smallest cluster would look worse than it is.
    private const int CallersPerEndpoint = 250;
    private const int CallersMax = 4 * CallersPerEndpoint;

    private readonly List<ScalingPoint> points = [];

    /// <summary>Their goals are for four learners and client nodes, as a ratio to one of each. N is the callers.</summary>
    public static IReadOnlyList<UsualLoad> Loads { get; } =
    [
        new("get", "linearizable gets", 3.8, "--load=get --keys=256 --workers=N"),
        new("put", "puts", 3.1, "--workers=N"),
        new("watched", "watch events", 3, "--watchers=N --streams=N --workers=16"),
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
            var details = count == 1 ? "1 learner and 1 client node" : $"{count} learners and {count} client nodes";
            await MeasureAsync(Separate, details, node, async next =>
                await PaxosCluster.StartAsync("apart", new ClusterShape(Learners: count, Clients: count).Place(), _ => next()));
        }

        return points;
    }

    // Client nodes spread only after they have measured their round trips for some seconds.
    private static async Task UntilSpreadAsync(ProcessCluster cluster)
    {
        using var http = new HttpClient();
        await Wait.UntilAsync("each client node has a learner to itself", AreSpreadAsync, TimeSpan.FromMinutes(2), TimeSpan.FromSeconds(2));

        async Task<bool> AreSpreadAsync()
        {
            var pages = await Task.WhenAll(
                cluster.Of("client").Select(node => http.GetStringAsync(new Uri($"http://127.0.0.1:{node.WebPort}/status.json"))));
            return pages.DistinctBy(page => (string?)JsonNode.Parse(page)!["client"]!["learner"]).Count() == pages.Length;
        }
    }

    // 8 and 14 are the machines of the smallest and the largest cluster with separate roles.
    private async Task MeasureEtcdAsync(string etcd)
    {
        foreach (var members in new[] { 3, 8, 14 })
        {
            await MeasureAsync("etcd", $"{members} members", etcd, async next => await EtcdCluster.StartAsync(members, next));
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

            if (system is PaxosCluster ours)
            {
                await UntilSpreadAsync(ours.Cluster);
            }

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
        var callers = Math.Min(CallersMax, CallersPerEndpoint * system.Endpoints.Count);
        var medians = new List<Sample>();
        foreach (var load in Loads.Select(it => it with { Options = it.Options.Replace("=N", $"={callers}", StringComparison.Ordinal) }))
        {
            var samples = new List<Sample>();
            while (samples.Count < arguments.Rounds)
            {
                var before = system.ProcessIds.Select(ProcessUsage.ProcessorTime).ToList();
                samples.Add(await client.RunAsync(system, load, seconds));
                var spent = system.ProcessIds.Zip(before, (id, time) => (int)(ProcessUsage.ProcessorTime(id) - time).TotalMilliseconds);
                await progress.WriteLineAsync($"{title}, {load.Title}: {samples[^1]}; ms of each process: {string.Join(' ', spent)}");
            }

            var median = Sample.MedianOf(samples);
            medians.Add(load.Name == "watched" ? median with { PerSecond = median.PerSecond * callers } : median);
        }

        return medians;
    }
}
