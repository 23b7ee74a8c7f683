using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Protocol.Tests.Health;

public sealed class LearnerLagTests
{
    private readonly LearnerLag lag = new();

    [Fact]
    public void A_learner_that_has_stopped_is_behind_since_the_cluster_passed_it()
    {
        for (var second = 0; second <= 30; second++)
        {
            lag.Observe(new(1_000 * second), Slot.None, [LearnerAt((ulong)(100 * second))]);
        }

        Assert.Equal(19_000, lag.MillisecondsBehind(new(30_000), LearnerAt(1_050)));
        Assert.Equal(0, lag.MillisecondsBehind(new(30_000), LearnerAt(3_000)));
    }

    [Fact]
    public void The_delay_of_gossip_is_not_reported()
    {
        lag.Observe(new(1_000), new Slot(100), []);
        lag.Observe(new(2_000), new Slot(200), []);
        const long Delay = LearnerLag.GossipDelayMilliseconds;

        Assert.Equal(0, lag.MillisecondsBehind(new(1_000 + Delay), LearnerAt(50)));
        Assert.Equal(Delay, lag.MillisecondsBehind(new(1_000 + Delay), new Slot(50)));
        Assert.Equal(Delay + 1, lag.MillisecondsBehind(new(1_001 + Delay), LearnerAt(50)));
    }

    [Fact]
    public void Without_writes_no_learner_is_behind()
    {
        lag.Observe(new(1_000), new Slot(100), []);

        Assert.Equal(0, lag.MillisecondsBehind(new(3_600_000), LearnerAt(100)));
    }

    [Fact]
    public void The_number_of_samples_is_bounded()
    {
        const int Seconds = 2 * LearnerLag.SamplesMax;
        for (var second = 1; second <= Seconds; second++)
        {
            lag.Observe(new(1_000 * second), new Slot((ulong)second), []);
        }

        Assert.Equal(1_000 * (LearnerLag.SamplesMax - 1), lag.MillisecondsBehind(new(1_000 * Seconds), Slot.None));
    }

    private static Member LearnerAt(ulong slot) =>
        new("l", new(RoleSet.All, "", "", "", "", 1), 1, MemberState.Alive, 0, 0, 0, MemberHints.None with { Applied = new(slot) });
}
