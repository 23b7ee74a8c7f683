using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.Observability.Collecting;
using Paxos.Node.Protos;
using static Paxos.Node.Protos.Overview.Types.Coverage;
using static Paxos.Node.Tests.Observability.SampleReports;

namespace Paxos.Node.Tests.Observability;

/// <summary>What is not known is not told as zero.</summary>
public sealed class OverviewBuilderTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);
    private static readonly long Last = PeriodHistory.NumberAt(Now) - 1;

    private readonly OverviewBuilder builder = new();

    [Fact]
    public void Without_a_learner_the_size_and_the_archive_are_unknown_and_an_empty_store_is_not()
    {
        var empty = builder.Build([Of("learner1", new() { Periods = { new Period { Number = Last, StoredBytes = 0 } } })], Now);
        var gone = builder.Build([Of("learner1", null), Of("client1", Writing(Last + 1))], Now.AddSeconds(5));

        Assert.Equal((0f, false), (empty.StoredBytes[^1], empty.LacksLearners));
        Assert.Equal((0f, -1f, true), (gone.StoredBytes[^2], gone.StoredBytes[^1], gone.LacksLearners));
    }

    [Fact]
    public void A_graph_keeps_its_past_when_a_client_node_is_away_or_has_restarted()
    {
        var restarted = Of("client2", new());
        restarted = restarted with { Member = restarted.Member with { AgeMilliseconds = 5_000 } };
        builder.Build([Of("client1", Writing(Last)), Of("client2", Writing(Last))], Now);

        var away = builder.Build([Of("client1", Writing(Last)), Of("client2", null)], Now.AddSeconds(5));
        var back = builder.Build([Of("client1", Writing(Last)), restarted], Now.AddSeconds(10));

        Assert.Equal([(2f, AllClientNodes), (0f, SomeClientNodes)], away.WritesPerSecond.Zip(away.Coverage).TakeLast(2));
        Assert.Equal(
            [(2f, AllClientNodes), (0f, SomeClientNodes), (0f, AllClientNodes)], back.WritesPerSecond.Zip(back.Coverage).TakeLast(3));
    }

    [Fact]
    public void A_client_node_that_never_reported_is_lacking_until_its_death()
    {
        var dead = Of("client2", null);
        dead = dead with { Member = dead.Member with { State = "Dead", AwayMilliseconds = 5_000 } };

        Assert.Equal([NoClientNode], builder.Build([dead], Now).Coverage.Distinct());
        Assert.Equal([SomeClientNodes, AllClientNodes], builder.Build([Of("client1", new()), dead], Now).Coverage.TakeLast(2));
    }

    [Theory]
    [InlineData(1_001, 9_999, 2_000, 9_000)]
    [InlineData(1_000, 9_000, 1_000, 9_000)]
    [InlineData(1_200, 1_700, 2_000, 2_000)]
    public void The_recovery_window_has_whole_seconds_that_can_be_restored(long from, long to, long first, long last)
    {
        var window = Build(Now, new NodeActivity { RecoveryWindow = new() { From = from, To = to } }).RecoveryWindow;

        Assert.Equal((first, last), (window.From, window.To));
    }

    private static NodeActivity Writing(long period) => new() { Periods = { new Period { Number = period, Writes = 5 } } };
}
