using System.Diagnostics;
using Grpc.Core;
using Paxos.Bench.Goals;
using Paxos.Bench.Output;
using Paxos.Bench.Systems;
using Paxos.Processes;
using Paxos.Processes.Gray;
using Paxos.Processes.Slowness;

namespace Paxos.Bench.Slowness;

/// <summary>The part <c>strain</c>: a cluster that is slow as a whole keeps its leader and stays ready; one that fails says so.</summary>
/// <param name="other">Another build of the node, with which to compare the cost of an idle cluster; null for none.</param>
internal sealed class Strain(int seconds, string? other, TextWriter progress)
{
    // About 256 callers that never pause saturate a cluster.
    private const int OverloadCallers = 2_560;
    private const int Connections = 32;

    private static readonly TimeSpan ProbeInterval = TimeSpan.FromMilliseconds(250);

    public async Task<IReadOnlyList<Figure>> MeasureAsync(IEnumerable<string> systems)
    {
        var figures = new List<Figure>();
        var program = await PaxosCluster.FindNodeAsync();
        foreach (var system in systems.Except([SystemStart.Other]))
        {
            var near = new SlowSetup(IsCombined: system != "apart");
            var far = near with { RoundTrip = TimeSpan.FromMilliseconds(400) };
            await MeasureAsync(near, slow => WatchStarvedAsync(slow, $"all nodes stand 80% of the time, {system}"));
            await MeasureAsync(far, slow => WatchAsync(slow, $"400 ms apart, {system}", callers: 4));
            await MeasureAsync(near, slow => WatchAsync(slow, $"ten times the callers that fit, {system}", OverloadCallers));
            await MeasureAsync(near, slow => TimeFailureAsync(slow, $"two acceptors freeze, {system}"));
            figures.AddRange(other is null ? [] : [await Idle.CompareAsync(system, program, other)]);
        }

        return figures;

        async Task MeasureAsync(SlowSetup setup, Func<SlowCluster, Task<Figure[]>> measure)
        {
            await using var slow = new SlowCluster(program, setup);
            await slow.StartAsync();
            figures.AddRange(await measure(slow));
            await progress.WriteLineAsync($"Measured: {figures[^1].Name}.");
        }
    }

    private static async Task<Figure[]> TimeFailureAsync(SlowCluster slow, string name)
    {
        var client = slow.Cluster.Of("client")[0];
        var clock = Stopwatch.StartNew();
        var frozen = slow.Cluster.Of("acceptor").TakeLast(2).ToList();
        frozen.ForEach(node => node.Pause());
        await slow.Cluster.UntilAsync($"{client.Name} is not ready", async () => await client.ObstacleAsync() is not null);
        frozen.ForEach(node => node.Resume());
        return [new($"{name}: an idle node's probe fails after", clock.Elapsed.TotalSeconds, "s", AtMost: 5)];
    }

    private async Task<Figure[]> WatchStarvedAsync(SlowCluster slow, string name)
    {
        var stutters = slow.Cluster.Nodes.Select(node => new Stutter(node.ProcessId, _ => (Random.Shared.Next(100, 500), 75))).ToList();
        try
        {
            return await WatchAsync(slow, name, callers: 4);
        }
        finally
        {
            await Task.WhenAll(stutters.Select(stutter => stutter.DisposeAsync().AsTask()));
        }
    }

    private async Task<Figure[]> WatchAsync(SlowCluster slow, string name, int callers)
    {
        var acceptor = slow.Cluster.Of("acceptor")[0];
        var before = (await slow.Cluster.LookAsync(acceptor)).Promised.Round;
        var clients = slow.Cluster.Of("client");
        var connections = Enumerable.Range(0, Connections).Select(index => slow.Connect(clients[index % clients.Count])).ToList();
        var clock = Stopwatch.StartNew();
        var load = Task.WhenAll(Enumerable.Range(0, callers).Select(index => PutAsync(connections[index % Connections], index, clock)));
        var probes = (await Task.WhenAll(slow.Cluster.Nodes.Select(node => ProbeAsync(node, clock)))).SelectMany(each => each).ToList();
        var puts = (await load).Sum();
        connections.ForEach(connection => connection.Dispose());
        var elections = (await slow.Cluster.LookAsync(acceptor)).Promised.Round - before;
        var failed = probes.OfType<string>().ToList();
        return
        [
            new($"{name}: elections", elections, "", AtMost: 0, Details: Table.Text($"{puts:#,0} puts")),
            new($"{name}: failed probes", failed.Count, "", AtMost: 0, Details: $"of {probes.Count} {failed.FirstOrDefault()}".TrimEnd()),
        ];
    }

    private async Task<List<string?>> ProbeAsync(ClusterNode node, Stopwatch clock)
    {
        var obstacles = new List<string?>();
        using var timer = new PeriodicTimer(ProbeInterval);
        while (clock.Elapsed.TotalSeconds < seconds && await timer.WaitForNextTickAsync())
        {
            obstacles.Add(await node.ObstacleAsync());
        }

        return obstacles;
    }

    private async Task<int> PutAsync(StoreCaller caller, int index, Stopwatch clock)
    {
        var count = 0;
        while (clock.Elapsed.TotalSeconds < seconds)
        {
            try
            {
                await caller.PutAsync($"bench/{index}", Load.ValueBytes);
                count++;
            }
            catch (RpcException)
            {
                // An overloaded cluster may refuse; only the puts that succeed are reported.
            }
        }

        return count;
    }
}
