using Grpc.Core;
using Paxos.Bench.Output;
using Paxos.Processes.Slowness;

namespace Paxos.Bench.Slowness;

/// <summary>The part <c>leases</c>: how long a lease of 5 s lives under kills and pauses. Each fault has a cluster of its own.</summary>
/// <param name="ageSeconds">How long a cluster idles before its first lease.</param>
internal sealed class LeaseLives(string program, SlownessOptions options, int rounds, int ageSeconds, TextWriter progress)
{
    // The rounds take turns: the fault comes in the middle of the lease's life, just before its end, and before its last renewal.
    private static readonly TimeSpan?[] FaultTimes = [TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(4.5), null];

    public async Task<Report> MeasureAsync(IEnumerable<string> systems)
    {
        var setups = options.Combine(systems, tls: [false], roundTrips: [0], syncs: [0]);
        var cases = setups.SelectMany(_ => Enum.GetValues<LeaseFault>(), (setup, fault) => (setup, fault)).ToArray();
        var cells = await options.MeasureEachAsync(cases, one => MeasureAsync(one.setup, one.fault));
        var lives = cells.SelectMany(cell => cell.Lives).ToArray();
        string[] titles = ["cluster", "fault", "shortest life, s", "longest life, s", "late by, s", "without commits, s", "result"];
        return new(cells, new Table(titles, cells.Select(Row), "Late by, and without commits: of the lease nearest its bound."))
        {
            Figures =
            [
                new("leases that ended early", lives.Count(IsEarly), "", AtMost: 0),
                new("leases that ended too late", lives.Count(IsTooLate), "", AtMost: 0),
                new("failed trials", cells.Count(cell => cell.Failure is not null), "", AtMost: 0),
            ],
        };
    }

    private static bool IsEarly(LeaseLife life) => life.Lateness < TimeSpan.Zero;

    private static bool IsTooLate(LeaseLife life) => life.Lateness > life.LatenessMax;

    private static string[] Row(Cell cell)
    {
        var worst = cell.Lives.MaxBy(life => life.Lateness - life.LatenessMax);
        TimeSpan?[] times =
        [
            cell.Lives.MinBy(life => life.Life)?.Life, cell.Lives.MaxBy(life => life.Life)?.Life, worst?.Lateness, worst?.WithoutCommits,
        ];
        return
        [
            $"{cell.Setup}",
            Describe(cell.Fault),
            .. times.Select(time => time is null ? "–" : Table.Text($"{time.Value.TotalSeconds:0.00}")),
            Judge(cell),
        ];
    }

    private static string Judge(Cell cell)
    {
        if (cell.Lives.Any(IsEarly))
        {
            return "**early**";
        }

        if (cell.Failure is not null)
        {
            return $"**failed**: {cell.Failure.Split('\n')[0]}";
        }

        if (cell.Lives.Any(IsTooLate))
        {
            return "**late**";
        }

        return "on time";
    }

    private static string Describe(LeaseFault fault) => fault switch
    {
        LeaseFault.LeaderKilled => "the leader is killed",
        LeaseFault.LeaderPaused => "the leader pauses",
        LeaseFault.LeaderKilledWhileLearnersPause => "the leader is killed while the learners pause",
        LeaseFault.QuorumPaused => "two acceptors pause",
        LeaseFault.AllKilled => "all nodes are killed and restart",
        _ => "none",
    };

    private async Task<Cell> MeasureAsync(SlowSetup setup, LeaseFault fault)
    {
        await using var slow = new SlowCluster(program, setup);
        var trial = new LeaseTrial(slow);
        var lives = new List<LeaseLife>();
        var failure = (string?)null;
        try
        {
            await slow.StartAsync();
            await Task.Delay(TimeSpan.FromSeconds(ageSeconds));
            for (var round = 0; round < rounds; round++)
            {
                lives.Add(await trial.MeasureAsync(fault, FaultTimes[round % FaultTimes.Length]));
            }
        }
        catch (Exception failed) when (failed is RpcException or TimeoutException or InvalidOperationException)
        {
            failure = failed.Message;
        }

        var cell = new Cell(setup, fault, lives, failure);
        await progress.WriteLineAsync($"- {setup}; {Describe(fault)}: {Judge(cell)}");
        return cell;
    }

    private sealed record Cell(SlowSetup Setup, LeaseFault Fault, IReadOnlyList<LeaseLife> Lives, string? Failure);
}
