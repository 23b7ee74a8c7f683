using Paxos.Bench.Output;
using Paxos.Bench.Systems;
using Paxos.Cli.Local;
using Paxos.Processes;

namespace Paxos.Bench.Goals;

/// <summary>What a node takes that has nothing to do.</summary>
internal static class Idle
{
    private const double MebibytesGoal = 120;
    private const double PercentGoal = 2;
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Span = TimeSpan.FromSeconds(20);

    /// <summary>Measures every node at once, and gives the hungriest.</summary>
    public static async Task<IReadOnlyList<Figure>> MeasureAsync(ProcessCluster cluster)
    {
        await Task.Delay(Settling);
        var before = cluster.Nodes.Select(node => ProcessUsage.ProcessorTime(node.ProcessId)).ToArray();
        await Task.Delay(Span);
        var usage = cluster.Nodes
            .Select((node, index) => (
                node.Name,
                Percent: 100 * (ProcessUsage.ProcessorTime(node.ProcessId) - before[index]) / Span,
                Mebibytes: ProcessUsage.ResidentMebibytes(node.ProcessId)))
            .ToArray();
        var hungriest = usage.MaxBy(node => node.Mebibytes);
        var busiest = usage.MaxBy(node => node.Percent);
        return
        [
            new("resident memory of the largest idle node", hungriest.Mebibytes, "MiB", AtMost: MebibytesGoal, Details: hungriest.Name),
            new("CPU time of the busiest idle node", busiest.Percent, "% of a core", AtMost: PercentGoal, Details: busiest.Name),
        ];
    }

    /// <summary>The processor time of an idle cluster, as a ratio to that of another build which idles beside it.</summary>
    public static async Task<Figure> CompareAsync(string system, string program, string other)
    {
        await using var ours = await PaxosCluster.StartAsync(system, Place(), _ => program);
        await using var theirs = await PaxosCluster.StartAsync(system, Place(), _ => other);
        await Task.Delay(Settling);
        var costs = await Task.WhenAll(MeasureSumAsync(ours.Cluster), MeasureSumAsync(theirs.Cluster));
        var details = Table.Text($"{costs[0].Percent:0.0}% of a core against {costs[1].Percent:0.0}%; ")
            + Table.Text($"{costs[0].Commits} commits against {costs[1].Commits}");
        return new($"idle CPU against the other build, {system}", costs[0].Percent / costs[1].Percent, "", AtMost: 1, Details: details);

        IReadOnlyList<LocalNode> Place() => system == "apart" ? new ClusterShape().Place() : PaxosCluster.PlaceCombined();
    }

    private static async Task<(double Percent, ulong Commits)> MeasureSumAsync(ProcessCluster cluster)
    {
        var learner = cluster.Of("learner")[0];
        var applied = (await cluster.LookAsync(learner)).AppliedTo;
        var before = SumPercent();
        await Task.Delay(2 * Span);
        return (SumPercent() - before, (await cluster.LookAsync(learner)).AppliedTo - applied);

        double SumPercent() => cluster.Nodes.Sum(node => 100 * ProcessUsage.ProcessorTime(node.ProcessId) / (2 * Span));
    }
}
