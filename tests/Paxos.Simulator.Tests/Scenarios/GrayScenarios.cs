using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Roles;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>Late leaders, cut links and stalled disks, where the course of events matters more than chance.</summary>
[Trait("Area", "slow")]
public sealed class GrayScenarios : IDisposable
{
    private readonly ScenarioCluster cluster = new(Topology.Together(3));
    private readonly string leader;
    private readonly string follower;
    private readonly string third;

    public GrayScenarios()
    {
        cluster.World.StartAll();
        Write("node1");
        cluster.Run(2_000);
        leader = cluster.Leaders().Single();
        follower = cluster.World.Processes.First(process => process.Name != leader).Name;
        third = cluster.World.Processes.Last(process => process.Name != leader).Name;
    }

    private long Elections => cluster.World.Counters.LeaderChanges;

    public void Dispose() => cluster.Dispose();

    [Theory]
    [Trait("Rule", "Q5")]
    [InlineData(1, 0)]
    [InlineData(4, 1)]
    public void Pauses_that_reach_no_timeout_add_up(int pauses, int elections)
    {
        for (var pause = 0; pause < pauses; pause++)
        {
            cluster.World.Find(leader)!.Pause(380);
            cluster.Run(700);
        }

        cluster.Run(2_000);

        Assert.Equal(elections, Elections);
    }

    [Fact]
    [Trait("Rule", "Q5")]
    public void A_leader_stays_if_every_link_is_as_late()
    {
        // At once, so long a round trip would look like a lost quorum.
        cluster.Delay(_ => 200);
        cluster.Run(3_000);
        cluster.Delay(_ => UntilNextBurst());

        cluster.Run(30_000);

        Assert.Equal(0, Elections);
    }

    [Fact]
    [Trait("Rule", "Q5")]
    public void The_leadership_does_not_go_round_if_whoever_leads_is_late()
    {
        cluster.Delay(envelope => envelope.Message is Confirm or Heartbeat or Accept ? UntilNextBurst() : 1);
        cluster.Run(15_000);
        var early = Elections;

        cluster.Run(40_000);

        Assert.InRange(early, 1, 4);
        Assert.InRange(Elections - early, 0, 2);
    }

    [Fact]
    [Trait("Rule", "Q6")]
    public void Writes_go_around_a_cut_link_for_as_long_as_it_is_cut()
    {
        Cut(leader, follower);
        cluster.Run(70_000);

        Assert.Equal([(follower, third), (third, leader)], Write(follower));
        var written = cluster.Node<Learner>(third).AppliedTo;
        cluster.RunUntil(() => cluster.Node<Learner>(follower).AppliedTo >= written, "the learner behind the cut follows");

        cluster.Heal();
        cluster.Run(8_000);

        Assert.Equal([(follower, leader)], Write(follower));
        Assert.Equal(0, Elections);
    }

    [Fact]
    [Trait("Rule", "Q6")]
    public void A_member_that_starts_behind_a_cut_link_serves()
    {
        Cut(leader, follower);
        Restart(follower);

        Assert.Contains((third, leader), Write(follower));
    }

    [Fact]
    [Trait("Rule", "Q6")]
    public void A_leader_that_stops_hands_over_to_the_proposer_that_reaches_all()
    {
        Cut(leader, follower);
        cluster.Run(8_000);

        cluster.World.Find(leader)!.Tell(Role.Proposer, new Stopping());
        cluster.Run(400);

        Assert.Equal([third], cluster.Leaders());
    }

    [Fact]
    [Trait("Rule", "Q6")]
    public void A_preferred_proposer_waits_until_it_reaches_as_many_nodes_as_the_leader()
    {
        using var apart = ScenarioCluster.Running(Topology.Apart(2, 3, 2, 1), options: new() { PreferredLeaders = ["proposer2"] });
        apart.World.Find("proposer2")!.Tell(Role.Proposer, new TransferLeadership("proposer1"));
        apart.Lose(envelope => envelope.From.Name == "proposer2" && envelope.To.Name == "learner1");

        apart.Run(70_000);
        Assert.Equal(["proposer1"], apart.Leaders());

        apart.Heal();
        apart.Run(80_000);
        Assert.Equal(["proposer2"], apart.Leaders());
    }

    [Theory]
    [Trait("Rule", "Q6")]
    [InlineData(true)]
    [InlineData(false)]
    public void A_leader_gives_way_if_only_another_reaches_two_disks_that_work(bool isFull)
    {
        Cut(leader, follower);
        var process = cluster.World.Find(third)!;
        process.DiskOf(Role.Acceptor).IsHung = !isFull;
        process.Tell(Role.Acceptor, new DiskSpaceChanged(HasSpace: !isFull));

        Write(leader);

        Assert.Equal([third], cluster.Leaders());
    }

    [Fact]
    [Trait("Rule", "Q7")]
    public void Reads_go_on_when_a_second_acceptor_stops_voting()
    {
        cluster.Delay(_ => 5);
        cluster.Lose(envelope => envelope.Message is Accept && envelope.To.Name == follower);
        Write(leader);
        cluster.Run(1_500);
        cluster.Lose(envelope => envelope.Message is Accept);
        var write = cluster.Write("waits", leader);
        cluster.Run(500);

        var read = cluster.ReadAll(third);
        cluster.Run(100);

        Assert.True(cluster.IsDone(read));
        Assert.False(cluster.IsDone(write));
    }

    private long UntilNextBurst() => 400 - (cluster.World.Agenda.Now % 400);

    private void Cut(string one, string other) =>
        cluster.Lose(envelope => (envelope.From.Name, envelope.To.Name) is var link && (link == (one, other) || link == (other, one)));

    private void Restart(string name)
    {
        var process = cluster.World.Find(name)!;
        process.Crash();
        process.Start();
    }

    // Returns the links on which the write travelled.
    private List<(string From, string To)> Write(string client)
    {
        var first = cluster.Sent.Count;
        var write = cluster.Write($"value{first}", client);
        cluster.RunUntil(() => cluster.IsDone(write), $"{client} has written");
        var submits = cluster.Sent.Skip(first).Where(envelope => envelope.Message is Submit { Commands: [Execute] });
        return [.. submits.Select(envelope => (envelope.From.Name, envelope.To.Name))];
    }
}
