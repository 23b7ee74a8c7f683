using Microsoft.Extensions.Time.Testing;
using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Reports;
using Paxos.Node.Observability.Narrating;
using Paxos.Node.Telemetry.Events;
using Paxos.Primitives;
using Paxos.Serving.Health;

namespace Paxos.Node.Tests.Observability;

/// <summary>Nodes record events in the order in which real ones notice them. Each expected row begins with its second.</summary>
public sealed class TimelineTests
{
    private const string Survivors = "acceptor1 proposer1 proposer2 learner1 client1";
    private const string NoMajority = "no majority, 1 of 3 acceptors, 2 needed";

    private static readonly ClusterHealth Well = new(ClusterHealthState.Serves, 1, "serves, and 1 may fail");
    private static readonly ClusterHealth NoLeader = HealthEvaluator.Down("no leader; an election is in progress");
    private static readonly ClusterHealth Weak = new(ClusterHealthState.ServesWithoutSpare, 0, "serves, none may fail: 2 of 3 acceptors");

    private readonly FakeTimeProvider clock = new(DateTimeOffset.UnixEpoch);
    private readonly Dictionary<string, (EventHistory History, ClusterHealth Health)> nodes = [];

    public TimelineTests()
    {
        Start(0, Survivors);
        Say(1, Survivors, Well);
    }

    [Fact]
    public void An_outage_has_its_causes_first_then_its_reason_and_one_end()
    {
        Say(100, Survivors, NoLeader);
        Become(101, Survivors, NodeCondition.NoLeader);
        See(102, Survivors, new MemberSuspected("acceptor2", ""));
        See(106, Survivors, new MemberDied("acceptor2", ""), new MemberDied("acceptor3", ""));
        Say(108, Survivors, HealthEvaluator.Down($"{NoMajority}; start acceptor2 or acceptor3"));
        Assert.DoesNotContain(Tell(), row => row.Contains(" End ", StringComparison.Ordinal));

        Start(140, "acceptor2");
        See(141, Survivors, new MemberReturned("acceptor2", 1), new LeaderChanged("proposer2", new Ballot(0, 2, 1)));
        Become(142, Survivors, NodeCondition.Ready);
        Say(143, "acceptor1 proposer1 proposer2", Weak);
        Say(144, "learner1 client1", Weak);

        Assert.Equal(
            [
                "100 Cause acceptor2 is unreachable",
                "100 Cause acceptor3 is unreachable",
                $"100 Effect the cluster does not serve: {NoMajority}",
                "101 Effect 5 nodes are not ready",
                "140 Meanwhile acceptor2 started",
                "141 Meanwhile proposer2 leads",
                "142 Meanwhile 5 nodes are ready again",
                "143 End the cluster serves again, after 43 s",
            ],
            Tell());
    }

    [Fact]
    public void A_node_that_has_long_been_away_is_a_cause_only_if_its_role_is_lacking()
    {
        See(20, Survivors, new MemberDied("acceptor2", ""), new MemberDied("client2", ""));
        See(99, Survivors, new MemberLeft("acceptor3"));
        Say(100, Survivors, HealthEvaluator.Down(NoMajority));

        Assert.Equal(
            ["99 Cause acceptor3 stopped", "100 Cause acceptor2 is still away", $"100 Effect the cluster does not serve: {NoMajority}"],
            Tell().Skip(2));
    }

    [Fact]
    public void A_node_that_is_back_before_it_was_missed_is_a_cause_and_each_outage_has_its_own()
    {
        Say(100, Survivors, NoLeader);
        Start(102, "acceptor2");
        See(102, Survivors, new MemberRestarted("acceptor2", 1));
        Say(104, Survivors, Well);
        See(106, "proposer1", new QuorumSpaceChanged(HasSpace: false));
        Say(108, Survivors, new(ClusterHealthState.ReadsOnly, 0, "serves reads only: disks are full"));

        Assert.Equal(
            [
                "100 Cause acceptor2 is down",
                "100 Effect the cluster does not serve: no leader",
                "102 Meanwhile acceptor2 started",
                "104 End the cluster serves again, after 4 s",
                "106 Cause too many acceptors have a full disk",
                "108 Effect the cluster serves reads only: disks are full",
            ],
            Tell());
    }

    [Fact]
    public void A_node_that_was_cut_off_makes_no_outage_of_the_cluster()
    {
        const string Others = "acceptor1 proposer1 proposer2 learner1";
        See(100, Others, new MemberDied("client1", ""));
        See(101, "client1", [.. Others.Split(' ').Select(name => new MemberDied(name, ""))]);
        Say(102, "client1", HealthEvaluator.Down("client1 reaches none of the other nodes"));
        See(140, Others, new MemberReturned("client1", 1));
        Say(141, "client1", Well);

        Assert.All(Tell(), row => Assert.Contains(" None ", row, StringComparison.Ordinal));
        Assert.Contains("101 None acceptor1, learner1, proposer1 and proposer2 are unreachable", Tell());
    }

    [Fact]
    public void Nodes_that_were_frozen_do_not_outvote_the_one_that_saw_the_outage()
    {
        Say(100, "client1", NoLeader);
        See(104, "client1", [.. Survivors.Split(' ').SkipLast(1).Select(name => new MemberDied(name, ""))]);
        Say(130, "client1", Well);

        Assert.Equal(["Cause", "Effect", "End"], Tell().Select(row => row.Split(' ')[1]));
    }

    [Fact]
    public void The_loss_of_a_leader_stands_before_the_election_and_a_rolling_restart_keeps_its_steps()
    {
        See(20, Survivors, new LeaderChanged("proposer3", new Ballot(0, 1, 1)));
        See(100, Survivors, new LeaderChanged("proposer2", new Ballot(0, 2, 1)));
        See(105, Survivors, new MemberDied("proposer3", ""));
        foreach (var number in Enumerable.Range(2, 3))
        {
            See(200 + (2 * number), Survivors, new MemberLeft($"client{number}"));
            Start(201 + (2 * number), $"client{number}");
        }

        Assert.Equal(["99 None proposer3 is unreachable", "100 None proposer2 leads"], Tell()[1..3]);
        Assert.Equal(6, Tell()[3..].Count);
    }

    [Fact]
    public void The_forming_of_a_cluster_is_no_outage()
    {
        nodes.Clear();
        Start(20, Survivors);
        Say(21, Survivors, HealthEvaluator.Down("the cluster is being formed by all of its acceptors"));
        Say(22, Survivors, NoLeader);
        Say(23, Survivors, Well);

        Assert.Equal(["20 None 5 nodes started", "23 None the cluster serves, and 1 may fail"], Tell());
    }

    private List<string> Tell()
    {
        var roles = $"{Survivors} acceptor2 client2".Split(' ').ToLookup(name => name, name => name[..^1]);
        var events = Timeline.Tell(nodes.Values.SelectMany(node => node.History.Read()), roles);
        return [.. events.Where(one => one.Time > 0).Select(one => $"{one.Time / 1_000} {one.Part} {one.Text}")];
    }

    private void At(int second, string names, Action<string> act)
    {
        clock.SetUtcNow(DateTimeOffset.UnixEpoch.AddSeconds(second));
        Array.ForEach(names.Split(' '), act);
    }

    private void Start(int second, string names) => At(second, names, name =>
    {
        nodes[name] = (new EventHistory(name, clock), ClusterHealth.Starting);
        nodes[name].History.AddStart();
    });

    private void See(int second, string names, params Event[] events) =>
        At(second, names, name => Array.ForEach(events, nodes[name].History.Add));

    private void Become(int second, string names, NodeCondition condition) =>
        At(second, names, name => nodes[name].History.AddChange(EventKeys.OfReadiness(name, condition), condition != NodeCondition.Ready));

    private void Say(int second, string names, ClusterHealth health) => At(second, names, name =>
    {
        nodes[name].History.Add(health, nodes[name].Health);
        nodes[name] = (nodes[name].History, health);
    });
}
