using Paxos.Bench.Output;
using Paxos.Processes.Slowness;

namespace Paxos.Bench.Slowness;

/// <summary>The part <c>slow</c>: whether clusters with the default timings get everything done on slow links and disks.</summary>
internal sealed class SlowClusters(string program, SlownessOptions options, int seconds, TextWriter progress)
{
    public async Task<Report> MeasureAsync(IEnumerable<string> systems)
    {
        var setups = options.Combine(systems, tls: [false, true], roundTrips: [2, 20, 80, 200, 400], syncs: [2, 100, 1_000]);
        if (setups.Any(setup => setup.SyncDelay > TimeSpan.Zero))
        {
            SlowSyncs.CheckInstalled();
        }

        var cells = await options.MeasureEachAsync(setups, MeasureAsync);
        var steps = cells.OrderByDescending(cell => cell.Steps.Count).SelectMany(cell => cell.Steps).Select(step => step.Name).Distinct();
        var failures = cells.SelectMany(Failures).ToArray();
        return new(cells, Tabulate(cells, [.. steps], failures)) { Figures = [new("failed steps", failures.Length, "", AtMost: 0)] };
    }

    private static IEnumerable<string> Failures(Cell cell) => cell.Steps.Where(step => step.Failure is not null)
        .Select(step => $"- {cell.Setup}; {step.Name}: {Summarize(step.Failure!)}");

    // After a timeout, the logs follow the condition that was waited for.
    private static string Summarize(string failure) =>
        failure.Split('\n').FirstOrDefault(line => line.StartsWith("Not within", StringComparison.Ordinal)) ?? failure.Split('\n')[0];

    private static Table Tabulate(Cell[] cells, string[] steps, string[] failures) => new(
        ["system", "TLS", "round trip, ms", "sync, ms", .. steps],
        cells.Select(cell => (string[])
        [
            cell.Setup.IsCombined ? "combined" : "apart",
            cell.Setup.HasTls ? "on" : "off",
            Table.Text($"{cell.Setup.RoundTrip.TotalMilliseconds}"),
            Table.Text($"{cell.Setup.SyncDelay.TotalMilliseconds}"),
            .. steps.Select(name => Describe(cell.Steps.FirstOrDefault(step => step.Name == name))),
        ]),
        string.Join('\n', ["Seconds for each step. A dash is a step that an earlier failure has prevented.", .. failures]));

    private static string Describe(StepResult? step) => step switch
    {
        null => "–",
        { Failure: not null } => "**failed**",
        { Name: ProgressTrial.LeaderStays } => "yes",
        _ => Table.Text($"{step.Time.TotalSeconds:0.00}"),
    };

    private async Task<Cell> MeasureAsync(SlowSetup setup)
    {
        await using var slow = new SlowCluster(program, setup, ProgressTrial.FrequentSnapshots);
        var trial = new ProgressTrial(slow);
        await trial.RunAllAsync(TimeSpan.FromSeconds(seconds));
        var cell = new Cell(setup, trial.Results);
        await progress.WriteLineAsync(string.Join('\n', Failures(cell).DefaultIfEmpty($"- {setup}: all steps succeeded")));
        return cell;
    }

    private sealed record Cell(SlowSetup Setup, IReadOnlyList<StepResult> Steps);
}
