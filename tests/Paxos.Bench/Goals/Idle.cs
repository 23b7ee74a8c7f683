using Paxos.Bench.Systems;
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
}
