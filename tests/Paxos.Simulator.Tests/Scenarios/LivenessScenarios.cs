using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Serving.Roles;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>Schedules that left earlier drafts of the protocol standing still, each with the way out of it.</summary>
public sealed class LivenessScenarios
{
    private static readonly Topology Documented = Topology.Apart(proposers: 3, acceptors: 3, learners: 2, clients: 2);

    // Live2: a phase 1 that waits and asks nobody again.
    [Fact]
    public void Live2_Phase_1_asks_again_when_its_questions_are_lost()
    {
        using var cluster = ScenarioCluster.Running(Documented);
        var old = cluster.Leaders().Single();
        var lost = 0;
        cluster.Lose(envelope => envelope.Message is Prepare && lost++ < 5);

        cluster.World.Find(old)!.Crash();
        var write = cluster.Write("second");
        cluster.RunUntil(() => cluster.IsDone(write), "the next leader answers");

        Assert.True(lost > 5);
    }

    // Live3: a refused pre-election that does not tell the ballot to beat.
    [Fact]
    public void Live3_A_candidate_learns_the_ballot_to_beat_from_a_refusal()
    {
        using var cluster = ScenarioCluster.Running(Documented);
        var old = cluster.Leaders().Single();
        var before = cluster.Node<Acceptor>("acceptor1").Promised;
        var others = cluster.World.Topology.NamesOf(Role.Proposer).Where(name => name != old).ToArray();

        // The others hear neither the leader nor of it, so only acceptors can tell them its ballot.
        cluster.World.Find(others[0])!.Crash();
        cluster.World.Find(others[0])!.Start();
        cluster.Lose(envelope => envelope.Message is Heartbeat);
        cluster.Run(3_000);
        Assert.Equal(before, cluster.Node<Acceptor>("acceptor1").Promised);
        cluster.Heal();
        cluster.World.Find(old)!.Crash();
        var write = cluster.Write("second");
        cluster.RunUntil(() => cluster.IsDone(write), "the next leader answers");

        Assert.True(cluster.Node<Acceptor>("acceptor1").Promised > before);
    }

    // Live4: a Promise as long as the log when no learner answers.
    [Fact]
    public void Live4_A_promise_is_short_however_long_the_log_is_and_though_no_learner_answers()
    {
        using var cluster = ScenarioCluster.Running(Documented);
        for (var number = 0; number < 50; number++)
        {
            var write = cluster.Write($"value {number}");
            cluster.RunUntil(() => cluster.IsDone(write), "a write is answered");
        }

        cluster.Run(200);
        var longest = 0;
        cluster.Lose(envelope =>
        {
            longest = envelope.Message is Promise promise ? Math.Max(longest, promise.Votes.Count) : longest;
            return envelope.Message is ProgressReport;
        });
        cluster.World.Find(cluster.Leaders().Single())!.Crash();
        cluster.RunUntil(() => cluster.Leaders().Count == 1, "another proposer leads");

        Assert.InRange(longest, 0, 8);
    }

    // Live6: a leader that reaches no learner keeps its leadership and nobody is ever answered.
    [Fact]
    public void Live6_A_leader_without_any_learner_steps_down()
    {
        using var cluster = ScenarioCluster.Running(Documented);
        var old = cluster.Leaders().Single();
        cluster.Lose(envelope => (envelope.From.Name == old && envelope.To.Role == Role.Learner)
            || (envelope.To.Name == old && envelope.From.Role == Role.Learner));

        var write = cluster.Write("second");
        cluster.RunUntil(() => cluster.IsDone(write), "another leader answers");

        Assert.DoesNotContain(old, cluster.Leaders());
    }

    // Found by the simulator: client nodes hear from learners who leads, so nothing reaches a leader that no learner hears, nothing is
    // chosen there, and nothing ever seemed to be missing.
    [Fact]
    public void Live6_An_idle_leader_without_any_learner_steps_down()
    {
        using var cluster = ScenarioCluster.Running(Documented);
        cluster.Run(600);
        var old = cluster.Leaders().Single();
        cluster.Lose(envelope => (envelope.From.Name == old && envelope.To.Role == Role.Learner)
            || (envelope.To.Name == old && envelope.From.Role == Role.Learner));
        cluster.Run(1_600);

        var write = cluster.Write("second");
        cluster.RunUntil(() => cluster.IsDone(write), "another leader answers");

        Assert.DoesNotContain(old, cluster.Leaders());
    }

    // Found by the simulator: a learner that only the leader cannot reach answers its client nodes' subscriptions for ever, and nothing
    // else.
    [Fact]
    public void A_client_node_leaves_a_learner_without_a_leader()
    {
        using var cluster = ScenarioCluster.Running(Documented);
        var leader = cluster.Leaders().Single();
        var deaf = cluster.Node<Client>("client1").LearnerName;
        cluster.Lose(envelope => (envelope.From.Name == leader && envelope.To.Name == deaf)
            || (envelope.From.Name == deaf && envelope.To.Name == leader));

        // A write would not show it, because this learner fetches it from the other one.
        var read = cluster.ReadAll();
        cluster.RunUntil(() => cluster.IsDone(read), "the other learner answers");

        Assert.NotEqual(deaf, cluster.Node<Client>("client1").LearnerName);
        Assert.Contains(leader, cluster.Leaders());
    }

    // Live7: the leadership is transferred to a dead proposer.
    [Fact]
    public void Live7_A_leader_whose_successor_is_dead_goes_on()
    {
        using var cluster = ScenarioCluster.Running(Documented);
        var old = cluster.Leaders().Single();
        var target = cluster.World.Topology.NamesOf(Role.Proposer).First(name => name != old);
        cluster.World.Find(target)!.Crash();

        cluster.World.Find(old)!.Tell(Role.Proposer, new TransferLeadership(target));
        var write = cluster.Write("second");
        cluster.RunUntil(() => cluster.IsDone(write), "somebody answers");

        Assert.Contains(old, cluster.Leaders());
    }

    // A leadership transfer to a living proposer takes one election and no timeout.
    [Fact]
    public void A_nominated_successor_takes_over_at_once()
    {
        using var cluster = ScenarioCluster.Running(Documented);
        var old = cluster.Leaders().Single();
        var target = cluster.World.Topology.NamesOf(Role.Proposer).First(name => name != old);
        cluster.Run(2_000);

        cluster.World.Find(old)!.Tell(Role.Proposer, new TransferLeadership(target));
        cluster.Run(100);

        Assert.Equal([target], cluster.Leaders());
    }

    [Fact]
    public void Client_nodes_return_to_their_own_learners_after_a_long_election()
    {
        using var cluster = new ScenarioCluster(Topology.Together(3));
        var names = cluster.World.Topology.NamesOf(Role.Client);
        cluster.Lose(envelope => envelope.Message is PreElectionRequest);
        cluster.World.StartAll();
        cluster.RunUntil(() => names.All(name => LearnerOf(cluster, name) is { Length: > 0 } other && other != name), "all have moved");

        cluster.Heal();
        cluster.RunUntil(() => cluster.Leaders().Count > 0, "a proposer leads");
        cluster.Run(1_000);

        Assert.Equal(names, names.Select(name => LearnerOf(cluster, name)));
    }

    private static string LearnerOf(ScenarioCluster cluster, string name) => cluster.Node<Client>(name).LearnerName;
}
