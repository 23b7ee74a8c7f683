using Paxos.Simulator.Features;
using Paxos.Simulator.Running;

namespace Paxos.Simulator.Tests;

/// <summary>Runs of the simulator as a whole; the long batches are run by the program itself.</summary>
[Trait("Area", "node")]
public sealed class SimulationTests
{
    private const ulong Seed = 42;

    [Fact]
    public void A_run_chooses_something_and_counts_it()
    {
        var result = SeedRun.Run(Seed);

        Assert.True(result.HasPassed, result.Violation);
        Assert.True(result.Counters.Chosen > 0);
        Assert.True(result.Counters.Writes > 0);
    }

    public static TheoryData<string> PresetsWithFixedFeatures =>
        ["faults", "changes", "users", "views", "quotas", "values", "slow", "leases", "distance", "thin"];

    // Users run the newest cluster version, and the previous one while they upgrade.
    [Theory]
    [MemberData(nameof(PresetsWithFixedFeatures))]
    public void A_preset_runs_both_cluster_versions(string name)
    {
        var first = Preset.All.Single(preset => preset.Name == name).FirstSeed;

        var raises = Enumerable.Range(0, 4).Select(offset => SeedRun.Run(first + (ulong)offset).Counters.VersionRaises);

        Assert.Equal([0, 1], raises.Distinct().Order());
    }

    [Fact]
    public void The_same_seed_gives_the_same_trace_with_text_and_without()
    {
        var lines = new List<string>();

        var silent = SeedRun.Run(Seed);
        var spoken = SeedRun.Run(Seed, options: null, TraceText.Lines, tailMax: 5, lines.Add);

        Assert.Equal(silent.Hash, spoken.Hash);
        Assert.Equal(5, spoken.Tail.Count);
        Assert.Equal(lines[^1], spoken.Tail.Last());
    }

    // The second leader meets its first full stall 19 s into the warm-up, so its election falls after a warm-up of fixed length.
    [Fact]
    public void A_slow_run_is_not_settled_while_a_new_leader_still_adapts_its_timeout()
    {
        var result = SeedRun.Run(6_003_413);

        Assert.True(result.HasPassed, result.Violation);
    }

    [Fact]
    public void Another_seed_gives_another_trace() =>
        Assert.NotEqual(SeedRun.Run(Seed).Hash, SeedRun.Run(Seed + 1).Hash);

    // Hash codes of strings differ per process, so one process cannot see what an unordered collection does to a run. The other process's
    // core has the planted bugs in it, all of them off, and this one's is the shipped one: they must not differ either.
    [Theory]
    [InlineData(Seed)]
    [InlineData((2 * Preset.Seeds) + Seed)]
    [InlineData((12 * Preset.Seeds) + Seed)]
    [InlineData((13 * Preset.Seeds) + Seed)]
    public void The_same_seed_gives_the_same_trace_in_another_process(ulong seed)
    {
        var (exitCode, output) = SimulatorProgram.Run("--seed", $"{seed}");

        Assert.Contains(SeedRun.Run(seed).Hash, output, StringComparison.Ordinal);
        Assert.EndsWith("1 passed, 0 failed", output, StringComparison.Ordinal);
        Assert.Equal(0, exitCode);
    }
}
