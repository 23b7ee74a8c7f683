using Paxos.Node.Telemetry.Health;

namespace Paxos.Node.Tests.Telemetry.Health;

public sealed class ProgressHistoryTests
{
    private readonly ProgressHistory history = new();

    [Fact]
    public void A_learner_that_has_stopped_is_behind_since_the_cluster_passed_it()
    {
        for (var second = 0; second <= 30; second++)
        {
            history.Add(1_000 * second, (ulong)(100 * second));
        }

        Assert.Equal(19_000, history.MillisecondsBehind(30_000, slot: 1_050));
        Assert.Equal(0, history.MillisecondsBehind(30_000, slot: 3_000));
    }

    [Fact]
    public void The_delay_of_gossip_is_not_reported()
    {
        history.Add(1_000, 100);
        history.Add(2_000, 200);

        Assert.Equal(0, history.MillisecondsBehind(1_000 + ProgressHistory.GossipDelayMilliseconds, slot: 50));
        Assert.Equal(
            ProgressHistory.GossipDelayMilliseconds + 1,
            history.MillisecondsBehind(1_001 + ProgressHistory.GossipDelayMilliseconds, slot: 50));
    }

    [Fact]
    public void Without_writes_no_learner_is_behind()
    {
        history.Add(1_000, 100);

        Assert.Equal(0, history.MillisecondsBehind(3_600_000, slot: 100));
    }

    [Fact]
    public void The_number_of_samples_is_bounded()
    {
        for (var second = 0; second < 2 * ProgressHistory.SamplesMax; second++)
        {
            history.Add(1_000 * second, (ulong)second + 1);
        }

        Assert.Equal(
            1_000 * (ProgressHistory.SamplesMax - 1), history.MillisecondsBehind(1_000 * ((2 * ProgressHistory.SamplesMax) - 1), slot: 0));
    }
}
