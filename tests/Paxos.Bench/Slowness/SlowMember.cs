using System.Diagnostics;
using Grpc.Core;
using Paxos.Bench.Goals;
using Paxos.Bench.Output;
using Paxos.Processes;
using Paxos.Processes.Slowness;

namespace Paxos.Bench.Slowness;

/// <summary>
/// The part <c>slow-member</c>: the rate at two of three combined nodes while the third, follower or leader, is far or has slow syncs.
/// One cluster at a time takes turns with and without that, because rates need the whole machine.
/// </summary>
internal sealed class SlowMember(string program, SlownessOptions options, int rounds, int seconds, TextWriter progress)
{
    private const int Workers = 64;
    private const int Keys = 1_000;
    private const double RatioMin = 0.9;

    private static readonly string[] Calls = ["puts", "linearizable gets"];

    // A far leader that has not given way by then is measured as it is.
    private static readonly TimeSpan TransferTimeout = TimeSpan.FromSeconds(20);

    public async Task<Report> MeasureAsync()
    {
        var figures = new List<Figure>();
        foreach (var hasTls in options.Tls ?? [false])
        {
            var usual = new SlowSetup(IsCombined: true, hasTls);
            var far = (options.RoundTrips ?? [400]).Select(time => usual with { RoundTrip = TimeSpan.FromMilliseconds(time) });
            var slow = (options.Syncs ?? [1_000]).Select(time => usual with { SyncDelay = TimeSpan.FromMilliseconds(time) });
            foreach (var member in far.Concat(slow).Where(member => member != usual))
            {
                await progress.WriteLineAsync($"One member: {member}.");
                figures.AddRange(await TryMeasureAsync(usual, member, leads: false));
                figures.AddRange(await TryMeasureAsync(usual, member, leads: true));
            }
        }

        return new(figures, ResultTables.Of(figures));
    }

    // Syncs are slowed at a start, and a proposer that has given way remembers it until then. So the member restarts for every turn.
    private static async Task RestartAsync(SlowCluster slow, ClusterNode node, TimeSpan syncDelay)
    {
        await node.KillAsync();
        slow.Links.SetFar(node, TimeSpan.Zero);
        node.SyncDelay = syncDelay;
        await slow.StartAsync();
    }

    private static async Task<double> TimeTransferAsync(SlowCluster slow, ClusterNode leader, StoreCaller[] callers)
    {
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < TransferTimeout && await slow.Cluster.LeaderAsync() == leader)
        {
            await MeasureRateAsync(callers, Calls[0], seconds: 0.25);
        }

        return clock.Elapsed.TotalSeconds;
    }

    private static async Task<double> MeasureRateAsync(StoreCaller[] callers, string call, double seconds)
    {
        var clock = Stopwatch.StartNew();
        var counts = await Task.WhenAll(Enumerable.Range(0, Workers).Select(async worker =>
        {
            var caller = callers[worker % callers.Length];
            var count = 0;
            for (; clock.Elapsed.TotalSeconds < seconds; count++)
            {
                var key = $"bench/{Random.Shared.Next(Keys)}";
                await (call == Calls[0] ? caller.PutAsync(key, Load.ValueBytes) : (Task)caller.GetAsync(key));
            }

            return count;
        }));
        return counts.Sum() / clock.Elapsed.TotalSeconds;
    }

    private static Figure Compare(string name, List<double> slowed, List<double> usual) => new(
        name,
        slowed.Sum() / usual.Sum(),
        "",
        AtLeast: RatioMin,
        Details: Table.Text($"{slowed.Average():#,0}/s against {usual.Average():#,0}/s; ")
            + Table.Text($"single rounds from {slowed.Zip(usual, (one, other) => one / other).Min():0.00} ")
            + Table.Text($"to {slowed.Zip(usual, (one, other) => one / other).Max():0.00}"));

    private async Task<IEnumerable<Figure>> TryMeasureAsync(SlowSetup usual, SlowSetup member, bool leads)
    {
        var who = leads ? "the leader" : "a follower";
        var name = (member.SyncDelay > TimeSpan.Zero
            ? Table.Text($"{who}'s syncs take {member.SyncDelay.TotalMilliseconds} ms")
            : Table.Text($"{who} is {member.RoundTrip.TotalMilliseconds} ms away")) + (member.HasTls ? ", with TLS" : "");
        try
        {
            var (rates, transfers) = await MeasureAsync(usual, member, leads);
            var figures = Calls.Select(call => Compare($"{name}: the others' {call}", rates[(call, true)], rates[(call, false)]));
            return transfers is []
                ? figures
                : figures.Append(new($"{name}: it leads for at most", transfers.Max(), "s", AtMost: TransferTimeout.TotalSeconds));
        }
        catch (Exception failure) when (failure is RpcException or TimeoutException or InvalidOperationException)
        {
            return [new(name, 0, "", AtLeast: RatioMin, Details: $"failed: {failure.Message.Split('\n')[0]}")];
        }
    }

    private async Task<Samples> MeasureAsync(SlowSetup usual, SlowSetup member, bool leads)
    {
        await using var slow = new SlowCluster(program, usual);
        await slow.StartAsync();
        var node = await slow.FindFollowingClientAsync();
        var others = slow.Cluster.Nodes.Where(other => other != node).ToArray();
        using StoreCaller first = slow.Connect(others[0]), second = slow.Connect(others[1]);
        var rates = Calls.SelectMany(call => new[] { (call, true), (call, false) }).ToDictionary(turn => turn, _ => new List<double>());
        var transfers = new List<double>();
        for (var turn = 0; turn < 2 * rounds; turn++)
        {
            // The order alternates, so that a store that grows or a machine that gets busier counts for both alike.
            var isSlow = turn % 4 is 1 or 2;
            var conditions = isSlow ? member : usual;
            await RestartAsync(slow, node, conditions.SyncDelay);
            await slow.MoveLeaderAsync(leads ? node : others[0]);
            await MeasureRateAsync([first, second], Calls[0], seconds: turn == 0 ? seconds : 0.5);
            slow.Links.SetFar(node, conditions.RoundTrip);
            if (leads && conditions.RoundTrip > TimeSpan.Zero)
            {
                transfers.Add(await TimeTransferAsync(slow, node, [first, second]));
            }

            foreach (var call in Calls)
            {
                rates[(call, isSlow)].Add(await MeasureRateAsync([first, second], call, seconds));
            }
        }

        return new(rates, transfers);
    }

    /// <param name="Transfers">The seconds for which a far leader went on leading.</param>
    private sealed record Samples(Dictionary<(string Call, bool IsSlow), List<double>> Rates, List<double> Transfers);
}
