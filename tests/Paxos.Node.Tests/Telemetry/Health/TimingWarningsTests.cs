using Paxos.Serving.Health;

namespace Paxos.Node.Tests.Telemetry.Health;

public sealed class TimingWarningsTests
{
    [Theory]
    [InlineData("2 - 500, 2 0.3 500, 2 0.3 500")]
    [InlineData("2 - 500, 2 120 500, 2 120 500")]
    [InlineData("2000 - 500, 2000 1 500, 2000 1 500")]
    [InlineData("2000 - 3000, 2000 600 3000, 2000 600 3000")]
    [InlineData("2 - 500, 2 1 500, 9000 1 500")]
    [InlineData("2 - 500, 2 1 500, 2 900 500 dead")]
    [InlineData("old, old, 9000 1 500")]
    [InlineData("- - 500, - - 500, - - 500")]
    public void Timings_that_work_get_no_warning(string timings) => Assert.Empty(TimingWarnings.Describe(SampleTimings.Cluster(timings)));

    [Theory]
    [InlineData("4000 - 500, 4000 1 500, 2 1 500", "writes need about 8 s, but the base request timeout of n2 is 7 s", 3_000)]
    [InlineData("2 - 500, 2 1 500 dead, 4000 1 500", "writes need about 8 s, but the base request timeout of n3 is 7 s", 3_000)]
    [InlineData("6000 - 3000", "writes need about 12 s, but the base request timeout of n1 is 11 s", 5_000)]
    [InlineData("90000 - 500", "writes need about 180 s, but the base request timeout of n1 is 7 s", 60_000)]
    [InlineData(
        "2 - 500, 2 200 500, 2 200 500",
        "the election timeout of n1 (500 ms) is less than 4 round trips of 200 ms and is being extended automatically",
        1_000)]
    [InlineData(
        "2 - 500, 2 1 500, 2 410 500",
        "the election timeout of n3 (500 ms) is less than 4 round trips of 410 ms and is being extended automatically",
        2_500)]
    [InlineData(
        "3000 - 500, 3000 600 500, 3000 600 500",
        "writes need about 7.2 s, but the base request timeout of n2 is 7 s; "
            + "the election timeout of n1 (500 ms) is less than 4 round trips of 600 ms and is being extended automatically",
        3_000)]
    public void A_warning_has_the_measured_value_and_the_setting_to_change(string timings, string finding, int advised)
    {
        var health = HealthEvaluator.Evaluate(SampleTimings.Cluster(timings));

        Assert.True(health is { IsSlow: true, State: < ClusterHealthState.ReadsOnly });
        Assert.EndsWith(
            $"); {finding}; set election-minimum-milliseconds to {advised} and election-maximum-milliseconds to {2 * advised}",
            health.Sentence,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("4000 - 3000, 4000 1 3000, 2 1 3000")]
    [InlineData("2 - 2500, 2 1 2500, 2 410 2500")]
    [InlineData("6000 - 5000")]
    public void The_advised_setting_clears_the_warning(string timings) =>
        Assert.Empty(TimingWarnings.Describe(SampleTimings.Cluster(timings)));
}
