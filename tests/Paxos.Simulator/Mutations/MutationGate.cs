using System.Diagnostics;
using Paxos.Simulator.Features;
using Paxos.Simulator.Running;

namespace Paxos.Simulator.Mutations;

/// <summary>
/// Shows that the simulator finds bugs: each planted bug is on in runs of one seed after another until a checker finds something. The
/// seed that found it must find nothing without it. No checker, no fault and no application knows which bug is on.
/// </summary>
internal sealed class MutationGate(TextWriter output, TextWriter progress)
{
    private const int SeedsPerReport = 50;

    private readonly Stopwatch watch = Stopwatch.StartNew();
    private int caught;
    private int survived;

    /// <summary>Runs the bugs asked for.</summary>
    /// <returns>The process's exit code.</returns>
    public int Run(SimulatorArguments arguments)
    {
        var names = arguments.Options.Mutation.Length > 0 ? [arguments.Options.Mutation] : SeedRun.Mutations;
        var known = CaughtSeeds.Parse(arguments.KnownSeeds.Length > 0 ? File.ReadLines(arguments.KnownSeeds) : []);
        ParallelSeeds.Run(arguments.Jobs, names.Count, index => Hunt(names[index], known, arguments.MutationSeeds), Take);
        output.WriteLine($"{caught} passed, {survived} failed");
        return survived == 0 ? 0 : 1;
    }

    // Seed N that finds it shows that N seeds are enough, as well as all those before it would.
    private Verdict Hunt(string name, IReadOnlyDictionary<string, ulong> known, int seeds)
    {
        var watch = Stopwatch.StartNew();
        var first = known.TryGetValue(name, out var caughtBy) && caughtBy % Preset.Seeds <= (ulong)seeds ? new[] { caughtBy } : [];

        // The preset that found it once is searched first.
        var offsets = Preset.All.OrderBy(preset => preset != Preset.Of(caughtBy)).Select(preset => preset.FirstSeed - 1);
        var tried = 0;
        foreach (var seed in first.Concat(offsets.SelectMany(offset => Enumerable.Range(1, seeds).Select(it => offset + (ulong)it))))
        {
            var result = SeedRun.Run(seed, RunOptions.Whole with { Mutation = name });
            if (!result.HasPassed)
            {
                return new Verdict(name, (int)seed, result, SeedRun.Run(seed), watch.Elapsed);
            }

            // Verdicts are printed in order, so a long search holds back all later ones.
            if (++tried % SeedsPerReport == 0)
            {
                progress.WriteLine($"{name} is not found yet: {tried} seeds tried, the last was {seed}");
            }
        }

        return new Verdict(name, seeds, null, null, watch.Elapsed);
    }

    private void Take(Verdict verdict)
    {
        if (verdict.Found is null)
        {
            survived++;
            output.WriteLine($"survived {verdict.Name} seeds={verdict.Seeds}");
        }
        else
        {
            output.WriteLine($"caught {verdict.Name} seeds={verdict.Seeds} by={verdict.Found.Checker}");
            if (verdict.Clean is { HasPassed: false } clean)
            {
                survived++;
                output.WriteLine($"  but seed {clean.Seed} fails without it too, found by {clean.Checker}: {clean.Violation}");
            }
            else
            {
                caught++;
            }
        }

        output.Flush();
        progress.WriteLine(
            $"[{watch.Elapsed.TotalSeconds,4:f0} s] {verdict.Name} took {verdict.Took.TotalSeconds:f1} s; {verdict.Found?.Violation}");
    }

    private sealed record Verdict(string Name, int Seeds, SeedResult? Found, SeedResult? Clean, TimeSpan Took);
}
