using System.Diagnostics;
using Paxos.Primitives;
using Paxos.Processes;
using Paxos.Processes.Isolation;

namespace Paxos.Chaos.Faults;

/// <summary>Injects and repairs faults, on different nodes at once, and watches for nodes that end by themselves.</summary>
/// <param name="random">It decides the schedule.</param>
/// <param name="source">The faults.</param>
/// <param name="targets">All nodes.</param>
/// <param name="progress">Reports each fault.</param>
internal sealed class Schedule(Prng random, FaultSource source, IReadOnlyList<Target> targets, Progress progress)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(100);

    // With more at once so little of the cluster is left that it does nothing, and the run shows nothing. One fault may hit several nodes.
    private readonly int atOnceMax = targets.Count / 3;

    private readonly List<(Fault Fault, TimeSpan HealAt)> active = [];
    private readonly SortedDictionary<FaultKind, int> counts = [];
    private readonly List<string> complaints = [];

    /// <summary>How many faults of each kind were injected.</summary>
    public IReadOnlyDictionary<FaultKind, int> Counts => counts;

    /// <summary>Violations of what the product promises.</summary>
    public IReadOnlyList<string> Complaints => complaints;

    /// <summary>Injects faults for some time. Those that are left at the end are not repaired.</summary>
    public async Task RunAsync(TimeSpan duration, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        var strikeAt = TimeSpan.FromSeconds(2);
        while (clock.Elapsed < duration && !cancellationToken.IsCancellationRequested)
        {
            foreach (var due in active.Where(item => item.HealAt <= clock.Elapsed).ToArray())
            {
                await HealAsync(due);
                strikeAt = active.Count == 0 ? clock.Elapsed + Between(300, 2_500) : strikeAt;
            }

            LookForEndedNodes();
            if (clock.Elapsed >= strikeAt && active.Count < atOnceMax)
            {
                await StrikeAsync(clock, duration);
                strikeAt = clock.Elapsed + Between(300, 2_500);
            }

            await Task.Delay(LookInterval, CancellationToken.None);
        }
    }

    /// <summary>Repairs the faults that are left.</summary>
    public async Task HealAsync()
    {
        foreach (var item in active.ToArray())
        {
            await HealAsync(item);
        }
    }

    /// <summary>Records nodes that have ended without a fault, and starts them again.</summary>
    public void LookForEndedNodes()
    {
        foreach (var node in targets.Where(target => target.Fault is null && !target.Node.IsRunning).Select(target => target.Node))
        {
            Complain($"{node.Name} has ended by itself.\n{node.LogTail(20)}");
            node.Start();
        }
    }

    private TimeSpan Between(long low, long high) => TimeSpan.FromMilliseconds(random.Next(low, high));

    // The middle third of a run has the absence. A short run has short faults, so that it has several.
    private async Task StrikeAsync(Stopwatch clock, TimeSpan run)
    {
        var isAbsence = clock.Elapsed >= run / 3 && !counts.ContainsKey(FaultKind.Absence);
        var duration = isAbsence ? run / 3 : Between(1_000, (long)Math.Clamp(run.TotalMilliseconds / 15, 1_000, 8_000));
        var leader = await LeaderAsync();
        if ((isAbsence ? source.Absence(leader) : source.Next(leader)) is not { } fault)
        {
            return;
        }

        foreach (var target in fault.Targets)
        {
            target.Fault = fault;
        }

        progress.Say($"{fault}");
        counts[fault.Kind] = counts.GetValueOrDefault(fault.Kind) + 1;
        active.Add((fault, clock.Elapsed + duration));
        await fault.StrikeAsync();
    }

    private async Task HealAsync((Fault Fault, TimeSpan HealAt) item)
    {
        active.Remove(item);
        if (await item.Fault.HealAsync() is { } complaint)
        {
            Complain(complaint);
        }

        foreach (var target in item.Fault.Targets)
        {
            target.Fault = null;
        }

        progress.Say($"healed: {item.Fault}");
    }

    private void Complain(string complaint)
    {
        complaints.Add(complaint);
        progress.Say($"WRONG: {complaint}");
    }

    private async Task<NodeFacts?> LeaderAsync()
    {
        // Paused nodes would not answer.
        var asked = targets.Where(target => target.Node.Holds("proposer") && target.Fault is null).Select(target => target.Node);
        var facts = await Task.WhenAll(asked.Select(node => node.LookAsync()));
        return facts.FirstOrDefault(fact => fact?.ProposerState == "Leading");
    }
}
