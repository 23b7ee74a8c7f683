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

    // For the slow learner to catch up, and for its client node to return to it.
    private static readonly TimeSpan Respite = TimeSpan.FromSeconds(8);

    /// <exception cref="NotSupportedException">The machine allows no network namespaces.</exception>
    public async Task<IReadOnlyList<Figure>> MeasureAsync(IReadOnlyList<string> systems)
    {
        if (await Networks.ObstacleAsync() is { } obstacle)
        {
            throw new NotSupportedException($"The part costly needs network namespaces, but {obstacle}.");
        }

        var figures = new List<Figure>();
        foreach (var system in systems)
        {
            await using var cluster = new IsolatedCluster();
            await IsolatedStart.RunAsync(cluster, system, arguments);
            using (var filler = Connect(cluster.Serving.First()))
            {
                await progress.WriteLineAsync(Table.Text($"{system}: {await QueueCallers.FillAsync(filler, Cost):N0} keys"));
            }

            Figure[] own =
            [
                .. await MeasureFloodAsync("at one node", cluster, [cluster.Serving.Last()], Load.Timeout),
                .. await MeasureFloodAsync("at all nodes, with a deadline of 0.2 s", cluster, [.. cluster.Serving], 4 * Cost),
                await MeasureLagAsync(cluster),
            ];
            figures.AddRange(own.Select(it => it with { Name = $"{system}: {it.Name}", AtMost = system == "etcd" ? null : it.AtMost }));
        }

        return figures;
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
            new($"{Callers} callers {name}: others' lost leases", lost, "", AtMost: 0, Details: $"{done} transactions succeeded"),
            new("another caller's put and get, p99", latency.P99Ms, "ms", AtMost: 500, Details: $"{latency.Failed} failed"),
            new("a put and a get take under 50 ms each after", recovery, "s", AtMost: 2),
        ];
    }

    private async Task<Figure> MeasureLagAsync(IsolatedCluster cluster)
    {
        var outages = new List<double>();
        while (outages.Count < arguments.Rounds)
        {
            outages.Add(await TimeOutageAsync(cluster));
            await Task.Delay(Respite);
        }

        var all = string.Join(", ", outages.Select(outage => Table.Text($"{outage:0.0}")));
        return new("one learner falls behind: a client node does not serve for at most", outages.Max(), "s", AtMost: 5, Details: all);
    }

    // Client nodes spread over the learners in the order of their names, so the first one uses the slow learner.
    private async Task<double> TimeOutageAsync(IsolatedCluster cluster)
    {
        var leader = await cluster.FindLeaderAsync();
        var slow = cluster.Members.FirstOrDefault(member => member.Name == "learner1") ?? cluster.Serving.First(it => it != leader);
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
