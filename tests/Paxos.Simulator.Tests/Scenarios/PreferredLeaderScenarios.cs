using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>When the leadership returns to a preferred proposer, and when it must not.</summary>
[Trait("Rule", "Q4")]
[Trait("Area", "slow")]
public sealed class PreferredLeaderScenarios : IDisposable
{
    private readonly ScenarioCluster cluster =
        new(Topology.Together(3), options: new ProtocolOptions { PreferredLeaders = ["absent", "node3", "node2"] });

    public PreferredLeaderScenarios()
    {
        cluster.World.StartAll();
        cluster.Run(3_000);
        Transfer("node2");
    }

    private string Leader => cluster.Leaders().Single();

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void The_first_healthy_one_takes_over_after_a_minute()
    {
        Transfer("node1");

        cluster.Run(58_000);
        Assert.Equal("node1", Leader);
        cluster.Run(6_000);
        Assert.Equal("node3", Leader);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void One_that_has_restarted_or_lost_the_quorum_is_passed_over(bool restarts)
    {
        Transfer("node1");
        cluster.Run(30_000);
        if (restarts)
        {
            cluster.World.Find("node3")!.Crash();
            cluster.World.StartAll();
        }

        cluster.Lose(envelope => !restarts && envelope is { From.Name: "node3", Message: PreElectionRequest });
        cluster.Run(7_000);
        cluster.Heal();
        cluster.Run(27_000);

        Assert.Equal("node2", Leader);
    }

    [Fact]
    public void A_leader_that_a_user_has_chosen_stays()
    {
        Transfer("node1", isPinned: true);

        cluster.Run(70_000);

        Assert.Equal("node1", Leader);
    }

    [Fact]
    public void A_preferred_leader_does_not_give_way_to_a_nearer_one_that_is_not()
    {
        cluster.Lose(envelope => envelope is { From.Name: "node3", Message: RoundTripResponse });
        cluster.Delay(envelope => envelope.From.Name == "node2" || envelope.To.Name == "node2" ? 50 : 1);

        cluster.Run(20_000);

        Assert.Equal("node2", Leader);
    }

    private void Transfer(string target, bool isPinned = false)
    {
        cluster.World.Find(Leader)!.Tell(Role.Proposer, new TransferLeadership(target) { IsPinned = isPinned });
        cluster.RunUntil(() => cluster.Leaders().SequenceEqual([target]), $"{target} leads");
    }
}
