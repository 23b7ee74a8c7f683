using Paxos.Node.ClientApi.Etcd.Compaction;
using Paxos.Store;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>The rules that decide which revisions are compacted when.</summary>
public sealed class CompactionRuleTests
{
    private const long Quota = 8_000;

    [Fact]
    public void History_is_kept_for_the_configured_time_and_not_much_longer()
    {
        var rule = new RetentionRule(TimeSpan.FromHours(1), revisions: 0);
        var compactions = new List<(int Minute, long Revision)>();
        var compacted = 0L;

        // A write a minute, for three hours.
        for (var minute = 0; minute < 180; minute++)
        {
            if (rule.FindRevisionToCompact(
                TimeSpan.FromMinutes(minute), Statistics(revision: 2 + minute, compacted), () => true) is { } target)
            {
                compactions.Add((minute, target));
                compacted = target;
            }
        }

        Assert.InRange(compactions[0].Minute, 60, 75);
        Assert.All(compactions, compaction => Assert.InRange(compaction.Minute - (compaction.Revision - 2), 60, 72));
        Assert.InRange(compactions.Count, 10, 20);
    }

    [Fact]
    public void Other_nodes_compact_when_a_new_leader_does_not_know_how_old_history_is()
    {
        var others = new RetentionRule(TimeSpan.FromSeconds(100), revisions: 0);
        var leader = new RetentionRule(TimeSpan.FromSeconds(100), revisions: 0);
        var first = 0;

        for (var second = 0; first == 0 && second < 300; second++)
        {
            var statistics = Statistics(revision: 2 + second, compacted: 0);
            if (second >= 50)
            {
                Assert.Null(leader.FindRevisionToCompact(TimeSpan.FromSeconds(second - 50), statistics, () => true));
            }

            first = others.FindRevisionToCompact(TimeSpan.FromSeconds(second), statistics, () => false) is null ? 0 : second;
        }

        Assert.InRange(first, 120, 145);
    }

    [Fact]
    public void The_leading_node_counts_revisions_every_five_minutes_and_keeps_the_configured_number()
    {
        var rule = new RetentionRule(TimeSpan.Zero, revisions: 100);

        Assert.Null(rule.FindRevisionToCompact(TimeSpan.Zero, Statistics(revision: 101, compacted: 0), () => true));
        Assert.Null(rule.FindRevisionToCompact(TimeSpan.FromSeconds(299), Statistics(revision: 500, compacted: 0), () => true));
        Assert.Equal(400, rule.FindRevisionToCompact(TimeSpan.FromSeconds(300), Statistics(revision: 500, compacted: 0), () => true));
        Assert.Null(rule.FindRevisionToCompact(TimeSpan.FromSeconds(600), Statistics(revision: 500, compacted: 400), () => true));
        Assert.Null(rule.FindRevisionToCompact(TimeSpan.FromSeconds(900), Statistics(revision: 900, compacted: 400), () => false));
    }

    // Watchers that have lost their connection by the restart must be able to resume.
    [Theory]
    [InlineData(0)]
    [InlineData(900)]
    public void Revisions_are_first_counted_five_minutes_after_the_store_has_begun_to_respond(int startSeconds)
    {
        var rule = new RetentionRule(TimeSpan.Zero, revisions: 100);
        var statistics = Statistics(revision: 500, compacted: 0);

        Assert.Null(rule.FindRevisionToCompact(TimeSpan.FromSeconds(startSeconds), statistics, () => true));
        Assert.Null(rule.FindRevisionToCompact(TimeSpan.FromSeconds(startSeconds + 299), statistics, () => true));
        Assert.Equal(400, rule.FindRevisionToCompact(TimeSpan.FromSeconds(startSeconds + 300), statistics, () => true));
    }

    [Fact]
    public void Without_limits_nothing_is_compacted()
    {
        var rule = new RetentionRule(TimeSpan.Zero, revisions: 0);

        Assert.False(rule.IsEnabled);
        Assert.Null(rule.FindRevisionToCompact(TimeSpan.FromDays(900), Statistics(revision: 1_000_000, compacted: 0), () => true));
    }

    [Fact]
    public void Old_history_is_compacted_first_and_recent_history_only_near_the_quota()
    {
        var rule = new QuotaRule(Quota);
        Assert.Null(rule.FindRevisionToCompact(TimeSpan.Zero, Statistics(revision: 101, compacted: 1, bytes: 5_000), () => true));

        var half = rule.FindRevisionToCompact(TimeSpan.FromSeconds(6), Statistics(revision: 150, compacted: 1, bytes: 6_500), () => true);
        var most = rule.FindRevisionToCompact(TimeSpan.FromSeconds(7), Statistics(revision: 160, compacted: 51, bytes: 7_500), () => true);
        var all = rule.FindRevisionToCompact(TimeSpan.FromSeconds(8), Statistics(revision: 170, compacted: 150, bytes: 8_001), () => false);

        Assert.Equal([51, 150, 170], new[] { half, most, all });
        Assert.Null(
            rule.FindRevisionToCompact(TimeSpan.FromSeconds(9), Statistics(revision: 180, compacted: 170, bytes: 7_999), () => false));
    }

    // Otherwise a store that is nearly full of keys would lose its history each second, for nothing.
    [Fact]
    public void Bytes_that_compaction_cannot_free_do_not_count_as_history()
    {
        var rule = new QuotaRule(Quota);

        rule.SetMinimum(7_200);

        Assert.False(rule.IsNear(7_700));
        Assert.True(rule.IsNear(7_801));
    }

    [Fact]
    public void A_store_that_grows_fast_is_checked_more_often()
    {
        var rule = new QuotaRule(Quota);

        Assert.Equal(QuotaRule.IntervalMax, rule.DelayUntilNextCheck(TimeSpan.FromSeconds(1), 10));
        Assert.InRange(rule.DelayUntilNextCheck(TimeSpan.FromSeconds(2), 4_000).TotalMilliseconds, 240, 260);
        Assert.Equal(QuotaRule.IntervalMin, rule.DelayUntilNextCheck(TimeSpan.FromSeconds(3), 9_000));
        Assert.Equal(QuotaRule.IntervalMax, rule.DelayUntilNextCheck(TimeSpan.FromSeconds(4), 2_000));
    }

    private static StatisticsResult Statistics(long revision, long compacted, long bytes = 0) => new(revision, compacted, 1, bytes, []);
}
