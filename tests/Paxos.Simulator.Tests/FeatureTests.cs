using Paxos.Simulator.Features;
using Paxos.Simulator.Running;

namespace Paxos.Simulator.Tests;

/// <summary>Presets, drawn features, and the table of their pairs.</summary>
public sealed class FeatureTests
{
    private const Feature Pair = Feature.Users | Feature.Quotas;

    [Theory]
    [InlineData(0, "faults")]
    [InlineData(1_000_000, "faults")]
    [InlineData(1_000_001, "changes")]
    [InlineData(13_000_000, "replicas")]
    [InlineData(13_000_001, "mixed")]
    [InlineData(14_000_001, "gray")]
    public void A_seed_belongs_to_the_preset_of_its_million(ulong seed, string name) => Assert.Equal(name, Preset.Of(seed).Name);

    [Fact]
    public void With_a_preset_seeds_count_from_its_first() =>
        Assert.Equal(2_000_007UL, SimulatorArguments.Parse(["--preset", "users", "--first-seed", "7"]).FirstSeed);

    [Fact]
    public void The_test_script_runs_every_preset()
    {
        var script = File.ReadAllText(Path.Combine(Repository.Root, "tests", "Shared", "tiers.sh"));

        Assert.All(Preset.All, preset => Assert.Matches($@" {preset.Name}:\d", script));
    }

    [Fact]
    public void Given_features_bring_their_prerequisites_and_are_in_the_command_that_repeats_the_run() => Assert.Equal(
        "--features Users,Archive,Encryption,KeyRotation", $"{SimulatorArguments.Parse(["--features", "KeyRotation,Users"]).Options}");

    [Theory]
    [InlineData("--features", "7")]
    [InlineData("--features", "")]
    [InlineData("--preset", "Users")]
    public void An_unknown_name_is_refused(string option, string name) => Assert.Contains(
        $"'{name}'", Assert.Throws<FormatException>(() => SimulatorArguments.Parse([option, name])).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData(PairTable.AttemptsMax - 2, 0)]
    [InlineData(PairTable.AttemptsMax, 1)]
    public void A_pair_that_is_often_on_must_have_an_effect_within_one_run(int runs, int missing) =>
        Assert.Equal(missing, Alternate(new PairTable([]), runs, alsoOn: Pair).FindMissing().Count());

    [Fact]
    public void A_large_batch_misses_a_pair_that_is_never_on_together()
    {
        var table = Alternate(new PairTable([]), PairTable.RunsMax, alsoOn: Feature.None);
        Assert.Contains("Users,Quotas", Assert.Single(table.FindMissing()), StringComparison.Ordinal);

        table.Add(Pair, Pair);

        Assert.Empty(table.FindMissing());
    }

    [Fact]
    public void An_explained_cell_has_a_dash_and_its_reason()
    {
        var table = Alternate(new PairTable([new(Feature.Quotas, Feature.Users, "a reason")]), PairTable.RunsMax, alsoOn: Pair);

        Assert.Empty(table.FindMissing());
        Assert.Matches(@"(?s)Users +1000\n +2 Quotas +- +1000\n.*a reason$", string.Join('\n', table.Format()));
    }

    [Theory]
    [InlineData(int.MaxValue, true)]
    [InlineData(0, false)]
    public void Features_are_exercised_only_if_requests_meet_them(int operationsMax, bool areExercised)
    {
        var options = new RunOptions(Faults.FaultRates.Names, operationsMax, Mutation: "") { Features = Feature.Faults | Pair };

        var result = SeedRun.Run(1, options);

        Assert.True(result.HasPassed, result.Violation);
        Assert.Equal(areExercised ? Pair : Feature.None, result.Exercised & result.Features);
    }

    // Each run exercises only one of the two.
    private static PairTable Alternate(PairTable table, int runs, Feature alsoOn)
    {
        for (var run = 0; run < runs; run++)
        {
            var feature = run % 2 == 0 ? Feature.Users : Feature.Quotas;
            table.Add(feature | alsoOn, feature);
        }

        return table;
    }
}
