using System.Text.RegularExpressions;
using Paxos.Simulator.Running;

namespace Paxos.Simulator.Tests;

/// <summary>The planted bugs, seen from outside: the program is run, for the core in this process has none of them.</summary>
[Trait("Area", "node")]
public sealed partial class MutationTests
{
    private static readonly string Folder = Path.Combine(Repository.Root, "tests", "Paxos.Simulator", "PlantedBugs");
    private static readonly string ListFile = Path.Combine(Folder, "PlantedBug.cs");

    [Fact]
    public void A_planted_bug_is_caught_and_reported_on_one_line()
    {
        var (exitCode, output) = SimulatorProgram.Run("--mutations", "--mutation", "AppliesOutOfOrder", "--mutation-seeds", "20");

        Assert.Matches(Caught(), output.Split('\n')[0].TrimEnd());
        Assert.EndsWith("1 passed, 0 failed", output, StringComparison.Ordinal);
        Assert.Equal(0, exitCode);
    }

    // Among the rarest of them, so that a change of the schedules hardly lets the first seed find it.
    [Fact]
    public void A_planted_bug_that_survives_fails_the_gate()
    {
        var (exitCode, output) = SimulatorProgram.Run("--mutations", "--mutation", "AnyPromiseConfirmsRead", "--mutation-seeds", "1");

        Assert.StartsWith("survived AnyPromiseConfirmsRead seeds=1", output, StringComparison.Ordinal);
        Assert.EndsWith("0 passed, 1 failed", output, StringComparison.Ordinal);
        Assert.Equal(1, exitCode);
    }

    // Any seed finds this one. A seed beyond the bound is none that the gate may use.
    [Theory]
    [InlineData(7, 7)]
    [InlineData(21, 1)]
    public void The_seed_that_found_a_bug_once_is_tried_first(int known, int caught) =>
        Assert.StartsWith($"caught AppliesOutOfOrder seeds={caught} by=", Hunt("AppliesOutOfOrder", known), StringComparison.Ordinal);

    // Seed 1 finds nothing of it.
    [Fact]
    public void A_known_seed_that_finds_nothing_any_more_hides_no_other() =>
        Assert.StartsWith("caught RollbackNotNoticed ", Hunt("RollbackNotNoticed", known: 1), StringComparison.Ordinal);

    [Fact]
    public void A_failing_run_is_made_smaller_and_the_command_repeats_it()
    {
        var (_, output) = SimulatorProgram.Run("--minimise", "1", "--mutation", "AppliesOutOfOrder");

        var command = output.Split('\n')[^1].TrimEnd();
        Assert.Contains("--seed 1 --without ", command, StringComparison.Ordinal);
        var repeated = SimulatorProgram.Run(command[command.IndexOf("--seed", StringComparison.Ordinal)..].Split(' '));
        Assert.Contains("found by learner", repeated.Output, StringComparison.Ordinal);
        Assert.Equal(1, repeated.ExitCode);
    }

    [Fact]
    public void There_are_at_least_25_of_them()
    {
        var (_, output) = SimulatorProgram.Run("--help");
        var names = Names();

        Assert.Contains("--mutations", output, StringComparison.Ordinal);
        Assert.InRange(names.Length, 25, int.MaxValue);
        Assert.Equal(names.Distinct(), names);
    }

    // A name that stands nowhere but in the list would be a bug that nobody planted.
    [Fact]
    public void Each_of_them_has_a_patch()
    {
        var patches = string.Concat(Directory.EnumerateFiles(Folder).Where(file => file != ListFile).Select(File.ReadAllText));

        Assert.All(Names(), name => Assert.Contains($"PlantedBug.{name})", patches, StringComparison.Ordinal));
    }

    [Fact]
    public void The_shipped_core_offers_none() => Assert.Empty(SeedRun.Mutations);

    private static string[] Names() => [.. Name().Matches(File.ReadAllText(ListFile)).Select(match => match.Groups[1].Value)];

    private static string Hunt(string bug, int known)
    {
        var earlier = Path.GetTempFileName();
        File.WriteAllText(earlier, $"caught {bug} seeds={known} by=learner\n1 passed, 0 failed\n");
        var (_, output) = SimulatorProgram.Run("--mutations", "--mutation", bug, "--mutation-seeds", "20", "--known-seeds", earlier);
        File.Delete(earlier);
        return output;
    }

    [GeneratedRegex(@"^caught AppliesOutOfOrder seeds=\d+ by=[a-z-]+$")]
    private static partial Regex Caught();

    [GeneratedRegex(@"^    (\w+),$", RegexOptions.Multiline)]
    private static partial Regex Name();
}
