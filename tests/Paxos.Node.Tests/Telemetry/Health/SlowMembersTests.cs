using Paxos.Consensus.Reports;
using Paxos.Node.Observability.Reporting;
using Paxos.Primitives;
using Paxos.Serving.Health;

namespace Paxos.Node.Tests.Telemetry.Health;

public sealed class SlowMembersTests
{
    [Theory]
    [InlineData("2 - -, 99 99 -, - 0.3 -", "")]
    [InlineData("old, old, old", "")]
    [InlineData("2 - -, old, 700 0.3 -", "; slow disk on n3 (sync 700 ms)")]
    [InlineData("100 - -, 1500 1 -, 2 1 -", "; slow disk on n2 (sync 1.5 s) and n1 (sync 100 ms)")]
    [InlineData("2 - -, 2 1 -, 2 200 -", "; slow link to the leader from n3 (round trip 200 ms)")]
    [InlineData("2 - -, 2 210 -, 2 200 -", "; slow links from all nodes to the leader n1 (round trip 200 ms or more)")]
    [InlineData("2 - -, 300 1 -, 2 200 -", "; slow disk on n2 (sync 300 ms); slow link to the leader from n3 (round trip 200 ms)")]
    [InlineData("2 - -, 2 1 -, 700 1 - 42", "; slow disk on n3 (sync 700 ms)")]
    public void The_summary_names_the_slow_disk_or_link(string timings, string expected)
    {
        var health = HealthEvaluator.Evaluate(SampleTimings.Cluster(timings));

        Assert.Equal(new(ClusterHealthState.Serves, 1, $"serves, and 1 may fail{expected}") { IsSlow = expected != "" }, health);
    }

    [Theory]
    [InlineData("2 - -, 2 1 -, 700 700 - dead", "2 needed; start n3")]
    [InlineData("100 - -, 200 1 -, 300 1 -, 400 1 -, 500 1 -", "n5 (sync 500 ms), n4 (sync 400 ms), n3 (sync 300 ms) and 2 more")]
    public void Only_the_slowest_running_nodes_are_named(string timings, string end) =>
        Assert.EndsWith(end, HealthEvaluator.Evaluate(SampleTimings.Cluster(timings)).Sentence, StringComparison.Ordinal);

    [Theory]
    [InlineData(null, 0.3456, 0.35)]
    [InlineData(null, 1_234.0, 1_200.0)]
    [InlineData(null, 0.0, 0.01)]
    [InlineData(700.0, 860.0, 700.0)]
    [InlineData(700.0, 2.04, 2.0)]
    [InlineData(700.0, null, null)]
    public void A_timing_has_two_digits_and_follows_only_larger_changes(double? before, double? measured, double? expected)
    {
        var sync = measured is { } milliseconds ? TimeSpan.FromMilliseconds(milliseconds) : (TimeSpan?)null;

        Assert.Equal(expected, new ReportedTimings(before, null, 500).Follow(sync, roundTrip: null).Sync);
    }

    [Fact]
    public void The_log_has_the_start_and_the_end_of_slowness_and_its_changes_once_a_minute()
    {
        var seconds = new List<int>();
        var second = 0;
        var log = new HealthLog((_, _) => seconds.Add(second));

        for (; second < 100; second++)
        {
            var sync = second < 90 ? 100 + (second / 2) : 2;
            log.Observe(HealthEvaluator.Evaluate(SampleTimings.Cluster($"{sync} - -")), default(Instant).Plus(second * 1_000));
        }

        Assert.Equal([1, 61, 91], seconds);
    }
}
