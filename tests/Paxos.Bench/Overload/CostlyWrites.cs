using System.Diagnostics;
using Paxos.Bench.Goals;
using Paxos.Bench.Output;
using Paxos.Bench.Systems;
using Paxos.Processes.Gray;
using Paxos.Processes.Isolation;

namespace Paxos.Bench.Overload;

/// <summary>The part <c>costly</c>: what transactions of 50 ms, and a learner that cannot keep up with them, do to other callers.</summary>
internal sealed class CostlyWrites(BenchArguments arguments, int seconds, TextWriter progress)
{
    private const int Callers = 256;

    private static readonly TimeSpan Cost = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan ReturnTimeout = TimeSpan.FromMinutes(3);

    /// <exception cref="NotSupportedException">The machine allows no network namespaces.</exception>
    public async Task<Report> MeasureAsync(IReadOnlyList<string> systems)
    {
        if (await Networks.ObstacleAsync() is { } obstacle)
        {
            throw new NotSupportedException($"The part costly needs network namespaces, but {obstacle}.");
        }

        var bySystem = new Dictionary<string, IReadOnlyList<Figure>>();
        foreach (var system in systems)
        {
            await using var cluster = new IsolatedCluster();
            await IsolatedStart.RunAsync(cluster, system, arguments);
            using (var filler = Connect(cluster.Serving.First()))
            {
                await progress.WriteLineAsync(Table.Text($"{system}: {await QueueCallers.FillAsync(filler, Cost):N0} keys"));
            }

            bySystem[system] =
            [
                .. await MeasureFloodAsync("at one node", cluster, [cluster.Serving.Last()], Load.Timeout),
                .. await MeasureFloodAsync("at all nodes, with a deadline of 0.2 s", cluster, [.. cluster.Serving], 4 * Cost),
                await MeasureLagAsync(cluster),
            ];
        }

        return Comparison.Of($"{Callers} callers", bySystem);
    }

    private static Uri AddressOf(IsolatedMember member) => new($"http://{member.Client!.Endpoint}");

    private static Connection Connect(IsolatedMember member) => new(AddressOf(member));

    private static async Task<double> TimeRecoveryAsync(IsolatedCluster cluster)
    {
        var clock = Stopwatch.StartNew();
        foreach (var member in cluster.Serving)
        {
            await Wait.UntilAsync("it serves", async () => clock.Elapsed >= Patience || await IsolatedCluster.ServesAsync(member, Cost));
        }

        return clock.Elapsed.TotalSeconds;
    }

    // A trial measures nothing while the learner is still catching up, or its client node has not returned to it.
    private static async Task UntilUsedAsync(IsolatedCluster cluster, IsolatedMember learner)
    {
        await TimeRecoveryAsync(cluster);
        if (cluster.Nodes is { } nodes)
        {
            var client = nodes.Of("client").FirstOrDefault(node => node.Name == learner.Name) ?? nodes.Of("client")[0];
            await Wait.UntilAsync(
                $"{client.Name} uses {learner.Name}", async () => (await client.LookAsync())?.Learner == learner.Name, ReturnTimeout);
        }
    }

    private async Task<Figure[]> MeasureFloodAsync(string name, IsolatedCluster cluster, IsolatedMember[] targets, TimeSpan timeout)
    {
        var connections = targets.Select(Connect).ToList();
        using var other = Connect(targets[0]);
        using var polite = await PoliteCaller.StartAsync(AddressOf(targets[0]));
        using var over = new CancellationTokenSource();
        var leases = new LeaseHolder(other.Etcd.Leases);
        await leases.GrantAsync();
        var renewing = leases.RenewAsync(over.Token);
        var calling = QueueCallers.RunAsync(connections, Callers, timeout, over.Token);
        var latency = await polite.MeasureAsync(() => Task.Delay(TimeSpan.FromSeconds(seconds)));
        var lost = leases.Lost;
        await over.CancelAsync();
        var recovery = await TimeRecoveryAsync(cluster);
        var done = await calling;
        await renewing;
        connections.ForEach(connection => connection.Dispose());
        return
        [
            new($"{name}: others' lost leases", lost, "", AtMost: 0, Details: $"{done} transactions succeeded"),
            new("… the polite caller's p99", Math.Round(latency.P99Ms), "ms", AtMost: 500, Details: $"{latency.Failed} failed"),
            new("… until calls take under 50 ms again", recovery, "s", AtMost: 2),
        ];
    }

    private async Task<Figure> MeasureLagAsync(IsolatedCluster cluster)
    {
        var outages = new List<double>();
        while (outages.Count < arguments.Rounds)
        {
            outages.Add(await TimeOutageAsync(cluster));
            await progress.WriteLineAsync(Table.Text($"A slow learner costs {outages[^1]:0.0} s."));
        }

        return new("one learner is too slow: a client node's longest outage", outages.Max(), "s", AtMost: 5);
    }

    private async Task<double> TimeOutageAsync(IsolatedCluster cluster)
    {
        var leader = await cluster.FindLeaderAsync();
        var slow = cluster.Members.FirstOrDefault(member => member.Name == "learner1") ?? cluster.Serving.First(it => it != leader);
        await UntilUsedAsync(cluster, slow);

        // Client nodes spread over the learners in the order of their names, so the first one uses the slow learner.
        using var connection = Connect(slow.Client is null ? cluster.Serving.ElementAt(1) : leader!);
        using var over = new CancellationTokenSource(TimeSpan.FromSeconds(seconds / 2.0));
        await using var stutter = new Stutter(slow.ProcessId, _ => (200, 30));
        var calling = QueueCallers.RunAsync([connection], callers: 1, Load.Timeout, over.Token);
        var gaps = await Task.WhenAll(cluster.Serving.Select(async member =>
        {
            var longest = TimeSpan.Zero;
            for (var sinceServed = Stopwatch.StartNew(); !over.IsCancellationRequested; await Task.Delay(Cost))
            {
                var serves = await IsolatedCluster.ServesAsync(member, TimeSpan.FromSeconds(2));
                longest = sinceServed.Elapsed > longest ? sinceServed.Elapsed : longest;
                sinceServed = serves ? Stopwatch.StartNew() : sinceServed;
            }

            return longest.TotalSeconds;
        }));
        await calling;
        return gaps.Max();
    }
}
