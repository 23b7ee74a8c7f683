using System.Net;
using Microsoft.Extensions.Time.Testing;
using Paxos.Consensus.Gossip;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry.Events;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Node.Tests.Observability;

/// <summary>What nodes keep of their events and requests, and how that is added up.</summary>
public sealed class ActivityTests
{
    private static readonly DateTimeOffset Start = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);

    [Fact]
    public void An_event_that_several_nodes_saw_counts_once_and_one_that_came_again_twice()
    {
        NodeActivity[] reports =
        [
            new() { Events = { Seen("a", "away", 0), Seen("a", "away", 9), Seen("a", "leader", 10) } },
            new() { Events = { Seen("b", "away", 1), Seen("b", "away", 11), Seen("b", "leader", 500) } },
            new() { Events = { Seen("c", "away", 100) } },
        ];

        var events = SampleReports.Build(Start, reports).Events;

        Assert.Equal(
            ["away 100 c", "leader 10 ab", "away 9 ab", "away 0 ab"],
            events.Select(one => $"{one.Key} {one.Time / 1_000} {string.Concat(one.Nodes)}"));

        static ClusterEvent Seen(string node, string key, int second) =>
            new() { Key = key, Time = second * 1_000, Unique = key == "leader", Nodes = { node } };
    }

    [Fact]
    public void A_node_keeps_a_bounded_number_of_events_and_a_flapping_prefix_makes_few()
    {
        var history = new EventHistory("a", TimeProvider.System);
        Array.ForEach([0.5, 1, 0.95, 1, 0.95, 0.2], history.FollowQuotas);
        Assert.Equal([true, false], history.Read().Select(one => one.Warning));

        Enumerable.Range(0, 1_000).ToList().ForEach(number => history.Add(new MemberLeft($"n{number}")));

        Assert.Equal((EventHistory.EventsMax, "n999 stopped"), (history.Read().Count, history.Read()[^1].Text));
    }

    [Fact]
    public void A_request_that_is_counted_late_does_not_change_a_report_that_is_being_sent()
    {
        var history = new PeriodHistory();
        history.Add(Start, isWrite: true, isDone: true, TimeSpan.Zero);
        var reported = Assert.Single(history.Read(Start.AddSeconds(5)));
        var size = reported.CalculateSize();

        history.Add(Start, isWrite: true, isDone: true, TimeSpan.FromSeconds(1));

        Assert.Equal(size, reported.CalculateSize());
    }

    [Fact]
    public void Rates_are_added_and_the_p99_is_that_of_all_writes_together()
    {
        var fast = new PeriodHistory();
        var slow = new PeriodHistory();
        var now = Start.AddSeconds(5);
        fast.Add(Start.AddMinutes(-10), isWrite: true, isDone: true, TimeSpan.Zero);
        for (var write = 0; write < 1_000; write++)
        {
            (write < 980 ? fast : slow).Add(Start, isWrite: true, isDone: true, TimeSpan.FromMilliseconds(write < 980 ? 2 : 100));
        }

        fast.Add(Start, isWrite: false, isDone: true, TimeSpan.FromSeconds(9));
        fast.Add(now, isWrite: false, isDone: true, TimeSpan.Zero);

        var overview = SampleReports.Build(now, new() { Periods = { fast.Read(now) } }, new() { Periods = { slow.Read(now) } });

        Assert.Equal((200f, 200f, 0.2f), (overview.WritesPerSecond[^1], overview.WritesPerSecond.Sum(), overview.ReadsPerSecond[^1]));
        Assert.InRange(overview.WriteP99Milliseconds[^1], 90, 128);
    }

    [Fact]
    public void Heavy_sources_outlast_any_number_of_light_ones_and_a_user_sees_only_its_own()
    {
        var hitters = new HeavyHitters(Start);
        hitters.Add(Start, Source("ann", "large/"), "read", bytes: 1 << 30, TimeSpan.Zero);
        for (var request = 0; request < 50_000; request++)
        {
            hitters.Add(Start, Source("bob", request % 10 == 0 ? "often/" : $"{request}/"), "put", 10, TimeSpan.FromMilliseconds(200));
        }

        var kept = hitters.Read(Start.AddSeconds(10));

        Assert.InRange(kept.Callers.Count, 2, HeavyHitters.SourcesMax);
        Assert.Equal(
            [("large/", 0.1), ("often/", 500)],
            TopSummary.Of([kept], null).Prefixes.Take(2).Select(load => (load.Prefix.ToStringUtf8(), load.Requests)).Order());
        Assert.True(TopSummary.Of([kept], "ann") is { Callers: [{ User: "ann" }], Prefixes.Count: 1, Slow.Count: 0 });
        Assert.Empty(hitters.Read(Start.AddSeconds(20)).Callers);

        static RequestSource Source(string user, string prefix) => new(user, IPAddress.Loopback, Bytes(prefix));
    }

    [Fact]
    public void A_watch_lags_from_a_second_on_until_it_has_caught_up()
    {
        var clock = new FakeTimeProvider();
        var meter = new TrafficMeter(clock);
        meter.SetLagging(this, new("ann", null, Bytes("app/")));
        Assert.Empty(meter.ReadTop().Lagging);

        clock.Advance(TimeSpan.FromSeconds(3));

        Assert.True(meter.ReadTop().Lagging is [{ User: "ann", Seconds: 3 }]);
        meter.SetLagging(this, source: null);
        Assert.Empty(meter.ReadTop().Lagging);
    }
}
