using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Store;
using Paxos.Testing.Roles;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>Leases expire by the time on batches, so in a quiet cluster a learner must ask for one.</summary>
public sealed class PassTimeTimerTests
{
    [Fact]
    [Trait("Rule", "M3")]
    public void Lease_expires_by_the_time_on_a_batch_and_not_by_the_learners_clock()
    {
        var learner = new LearnerHarness();
        learner.Do(1_000, new GrantLeaseOperation(7, 5), Put("a", "1") with { Lease = 7 });

        learner.PassWithLeader(20_000);
        Assert.Equal(1, learner.Node.Store.KeyCount);
        learner.Run(5_999, new PassTime());
        Assert.Equal(1, learner.Node.Store.KeyCount);
        learner.Run(6_000, new PassTime());

        Assert.Equal(0, learner.Node.Store.KeyCount);
        Assert.Equal(3, learner.Node.Store.Revision);
    }

    [Fact]
    public void Batch_is_requested_when_a_lease_should_expire_and_again_until_one_comes()
    {
        var learner = new LearnerHarness();
        learner.Do(1_000, new GrantLeaseOperation(7, 5));
        learner.Run(5_700, new PassTime());
        learner.PassWithLeader(300);
        Assert.Empty(Requests(learner));

        learner.PassWithLeader(100);
        Assert.Single(Requests(learner));
        learner.PassWithLeader(1_000);
        Assert.Equal(2, Requests(learner).Count);
        learner.Run(6_000, new PassTime());
        learner.PassWithLeader(10_000);

        Assert.Empty(Requests(learner));
    }

    // One batch is enough for all learners.
    [Fact]
    public void Learners_send_their_requests_one_after_the_other()
    {
        var second = new LearnerHarness(new NodeId("learner0", Role.Learner));
        second.Do(1_000, new GrantLeaseOperation(7, 5));

        second.PassWithLeader(600);
        Assert.Empty(Requests(second));
        second.PassWithLeader(100);

        Assert.Single(Requests(second));
    }

    // A new leader's time continues from the last batch, so a lease lives longer by the time since then.
    [Theory]
    [InlineData(60, 500)]
    [InlineData(600, 5_000)]
    [InlineData(1_000_000, 30_000)]
    [Trait("Rule", "C3")]
    public void Batch_is_requested_more_often_the_sooner_a_lease_ends(long seconds, long interval)
    {
        var learner = new LearnerHarness();
        learner.PassWithLeader(130_000);
        Assert.Empty(Requests(learner));
        learner.Do(1_000, new GrantLeaseOperation(7, seconds));

        learner.PassWithLeader(interval);
        Assert.Empty(Requests(learner));
        learner.PassWithLeader(100);

        Assert.Single(Requests(learner));
    }

    [Fact]
    public void Nothing_is_requested_while_there_is_no_leader()
    {
        var learner = new LearnerHarness();
        learner.Do(1_000, new GrantLeaseOperation(7, 5));

        for (var second = 0; second < 10; second++)
        {
            learner.Pass(1_000);
        }

        Assert.Empty(Requests(learner));
    }

    [Fact]
    public void Lease_is_overdue_while_cluster_time_stands_still_even_if_batches_come()
    {
        var learner = new LearnerHarness();
        learner.Do(1_000, new GrantLeaseOperation(7, 5));
        learner.PassWithLeader(4_900);
        Assert.Equal(0, learner.Node.LeaseOverdueMilliseconds);

        learner.PassWithLeader(10_100);
        learner.Run(1_000, new PassTime());
        learner.PassWithLeader(10_000);
        Assert.InRange(learner.Node.LeaseOverdueMilliseconds, 19_900, 20_000);

        learner.Run(6_000, new PassTime());
        Assert.Equal(0, learner.Node.LeaseOverdueMilliseconds);
        learner.PassWithLeader(10_000);
        Assert.Equal(0, learner.Node.LeaseOverdueMilliseconds);
    }

    private static IReadOnlyList<Submit> Requests(LearnerHarness learner) => learner.Node.Sent<Submit>();
}
