using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>How long writes take among three nodes in different regions, and what reads return meanwhile.</summary>
[Trait("Rule", "L6")]
public sealed class DistanceScenarios : IDisposable
{
    private const long RoundTrip = 80;

    private readonly ScenarioCluster cluster = new(Topology.Together(3));

    public DistanceScenarios()
    {
        cluster.Delay(_ => RoundTrip / 2);
        cluster.World.StartAll();
        WarmUp();
    }

    private string Leader => cluster.Leaders().Single();

    private string[] Followers => [.. cluster.World.Topology.Acceptors.Except([Leader])];

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void A_write_takes_one_round_trip_at_every_member() =>
        Assert.All(cluster.World.Topology.Acceptors, name => Assert.Equal(1, CountRoundTrips(name)));

    [Fact]
    public void If_forwarded_votes_are_lost_the_watermark_decides()
    {
        cluster.Lose(envelope => envelope.Message is ForwardedVotes);
        Assert.Equal(2, CountRoundTrips(Followers[0]));

        cluster.Heal();
        Assert.Equal(1, CountRoundTrips(Followers[0]));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait("Rule", "R3")]
    public void A_read_has_the_write_that_the_leader_does_not_know_as_chosen(bool isAtLeader)
    {
        var other = Followers[1];
        cluster.Hold(envelope => envelope.Message is Accepted || (envelope.Message is ForwardedVotes && envelope.To.Name == other));
        CountRoundTrips(Followers[0], "acknowledged");

        var read = cluster.ReadAll(isAtLeader ? Leader : other);
        cluster.Run(2 * RoundTrip);
        cluster.Release(_ => true);
        cluster.RunUntil(() => cluster.IsDone(read), "the read is served");

        Assert.Contains("acknowledged", cluster.ValuesOf(read));
    }

    [Fact]
    public void A_write_outlives_the_leader_that_never_knew_it_as_chosen()
    {
        var followers = Followers;
        cluster.Lose(envelope => envelope.Message is Accepted || envelope.To.Name == followers[1]);
        CountRoundTrips(followers[0], "acknowledged");

        cluster.World.Find(Leader)!.Crash();
        cluster.Heal();
        var read = cluster.ReadAll(followers[1]);
        cluster.RunUntil(() => cluster.IsDone(read), "the read is served");

        Assert.Contains("acknowledged", cluster.ValuesOf(read));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Reads_continue_when_a_second_acceptor_cannot_vote(bool isFirstDead)
    {
        var first = cluster.World.Find(Followers[0])!;
        first.Tell(Role.Acceptor, new DiskSpaceChanged(HasSpace: false));
        if (isFirstDead)
        {
            first.Crash();
        }

        cluster.Run(3_000);
        cluster.World.Find(Followers[1])!.Tell(Role.Acceptor, new DiskSpaceChanged(HasSpace: false));
        var write = cluster.Write("stuck", Leader);
        cluster.Run(RoundTrip);
        var read = cluster.ReadAll(Leader);
        cluster.Run(4 * RoundTrip);

        Assert.True(cluster.IsDone(read));
        Assert.False(cluster.IsDone(write));
    }

    [Fact]
    public void Steady_writes_do_not_wait_for_earlier_batches()
    {
        const long Interval = 2;
        var writes = new Queue<ulong>();
        for (var number = 0; number < 200; number++)
        {
            writes.Enqueue(cluster.Write($"{number}", Leader));
            cluster.Run(Interval);
            Assert.True(writes.Count * Interval < 1.3 * RoundTrip || cluster.IsDone(writes.Dequeue()), $"late at write {number}");
        }
    }

    [Fact]
    [Trait("Rule", "C2")]
    public void No_more_slots_are_in_flight_than_the_next_leader_fences()
    {
        cluster.Lose(envelope => envelope.Message is Accepted);
        for (var number = 0; number < 100; number++)
        {
            cluster.Write($"{number}", Leader);
            cluster.Run(20);
        }

        Assert.Equal(cluster.World.Options.FenceSlots, cluster.Node<Proposer>(Leader).InFlightCount);
    }

    // Afterwards each node has a session and uses its own learner, and the leader has timed a commit.
    private void WarmUp()
    {
        foreach (var name in cluster.World.Topology.Acceptors)
        {
            CountRoundTrips(name);
            cluster.Run(2_000);
        }
    }

    private long CountRoundTrips(string node, string value = "value")
    {
        var start = cluster.World.Agenda.Now;
        var write = cluster.Write(value, node);
        cluster.RunUntil(() => cluster.IsDone(write), $"a write at {node} is acknowledged");
        return (cluster.World.Agenda.Now - start) / RoundTrip;
    }
}
