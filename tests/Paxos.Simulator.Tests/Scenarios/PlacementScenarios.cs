using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>When the leadership leaves a member that is far away, and when it must stay.</summary>
[Trait("Rule", "Q3")]
[Trait("Area", "slow")]
public sealed class PlacementScenarios : IDisposable
{
    // Two periods and a transfer.
    private const long MoveMilliseconds = 13_000;

    private readonly ScenarioCluster cluster = new(Topology.Together(3));

    private string Leader => cluster.Leaders().Single();

    private string Follower => cluster.World.Processes.First(process => process.Name != Leader).Name;

    private long Elections => cluster.World.Counters.LeaderChanges;

    public void Dispose() => cluster.Dispose();

    [Theory]
    [InlineData(20)]
    [InlineData(400)]
    public void A_far_leader_gives_way_once_and_the_others_are_fast_again(int roundTrip)
    {
        var far = Start();

        MoveAway(far, roundTrip);
        cluster.Run(MoveMilliseconds);
        var write = cluster.Write("fast", Leader);
        cluster.Run(19);

        Assert.NotEqual(far, Leader);
        Assert.True(cluster.IsDone(write));
        cluster.Run(2 * MoveMilliseconds);
        Assert.Equal(1, Elections);
    }

    [Fact]
    public void A_leader_in_another_zone_stays_and_asks_nobody()
    {
        MoveAway(Start(), roundTrip: 8);

        cluster.Run(MoveMilliseconds);

        Assert.Equal(0, Elections);
        Assert.DoesNotContain(cluster.Sent, envelope => envelope.Message is RoundTripRequest);
    }

    [Fact]
    public void A_leader_stays_if_the_others_are_only_somewhat_nearer()
    {
        var far = Start();

        cluster.Delay(envelope => Touches(envelope, far) ? 50 : 30);
        cluster.Run(2 * MoveMilliseconds);

        Assert.Equal(0, Elections);
    }

    [Theory]
    [InlineData(3_000, 0)]
    [InlineData(8_000, 1)]
    public void A_leader_stays_through_spells_of_slowness_unless_it_is_mostly_slow(int slowMilliseconds, int elections)
    {
        var leader = Start();

        cluster.Delay(envelope => Touches(envelope, leader) && cluster.World.Agenda.Now % 9_000 < slowMilliseconds ? 50 : 1);
        cluster.Run(2 * MoveMilliseconds);

        Assert.Equal(elections, Elections);
    }

    [Fact]
    public void The_leadership_does_not_go_round_if_whoever_leads_seems_far()
    {
        Start();

        cluster.Delay(envelope => envelope.Message is Confirm or Accept ? 80 : 1);
        cluster.Run(100_000);

        Assert.Equal(2, Elections);
    }

    [Fact]
    public void A_transfer_that_fails_is_repeated_less_and_less_often()
    {
        MoveAway(Start(), roundTrip: 100);
        cluster.Lose(envelope => envelope.Message is NominateSuccessor);

        cluster.Run(180_000);

        Assert.Equal(2, cluster.World.Counters.FarLeaders);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_far_successor_stays_only_if_a_user_has_chosen_it(bool isPinned)
    {
        Start();
        var far = Follower;
        MoveAway(far, roundTrip: 100);

        Transfer(far, isPinned);
        cluster.Run(2 * MoveMilliseconds);

        Assert.Equal(isPinned, Leader == far);
    }

    [Fact]
    public void A_chosen_leader_gives_way_if_it_gets_far_afterwards()
    {
        Start();
        var chosen = Follower;
        Transfer(chosen, isPinned: true);
        cluster.Run(1_000);

        MoveAway(chosen, roundTrip: 100);
        cluster.Run(MoveMilliseconds);

        Assert.NotEqual(chosen, Leader);
    }

    private static bool Touches(Envelope envelope, string name) => envelope.From.Name == name || envelope.To.Name == name;

    // Returns the leader.
    private string Start()
    {
        cluster.World.StartAll();
        var first = cluster.Write("first", "node1");
        cluster.RunUntil(() => cluster.IsDone(first), "the first write is answered");
        return Leader;
    }

    private void MoveAway(string name, int roundTrip) => cluster.Delay(envelope => Touches(envelope, name) ? roundTrip / 2 : 1);

    private void Transfer(string target, bool isPinned)
    {
        cluster.World.Find(Leader)!.Tell(Role.Proposer, new TransferLeadership(target) { IsPinned = isPinned });
        cluster.RunUntil(() => cluster.Leaders().SequenceEqual([target]), $"{target} leads");
    }
}
