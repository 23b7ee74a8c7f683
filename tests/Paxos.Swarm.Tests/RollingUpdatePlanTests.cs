using Paxos.Deployment;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;

namespace Paxos.Swarm.Tests;

public sealed class RollingUpdatePlanTests
{
    // Ten nodes; proposer1 leads, so it comes after the other proposers.
    [Fact]
    public void Learners_come_first_then_acceptors_standby_proposers_the_leader_and_client_nodes()
    {
        var order = new List<string>();
        var nodes = Ten();
        while (Next(nodes, allowDowntime: false) is RollingUpdateStep.Replace replace)
        {
            order.Add(replace.Node.Name);
            nodes = With(nodes, replace.Node.Name, node => node with { IsOutdated = false });
        }

        Assert.Equal(
            ["learner1", "learner2", "acceptor1", "acceptor2", "acceptor3", "proposer2", "proposer3", "proposer1", "client1", "client2"],
            order);
        Assert.IsType<RollingUpdateStep.Finish>(Next(nodes, allowDowntime: false));
    }

    [Fact]
    public void A_roll_that_was_stopped_goes_on_where_it_was()
    {
        var nodes = With(With(Ten(), "learner1", Upgraded), "learner2", Upgraded);

        Assert.Equal("acceptor1", Replaced(nodes));
    }

    [Theory]
    [InlineData("acceptor2")]
    [InlineData("learner1")]
    [InlineData("client2")]
    public void No_node_is_replaced_while_another_one_is_not_ready(string missing)
    {
        var nodes = With(With(Ten(), "learner1", Upgraded), "learner2", Upgraded);
        nodes = With(nodes, "acceptor2", Upgraded);
        nodes = With(nodes, "client2", Upgraded);

        var step = Next(With(nodes, missing, Broken), allowDowntime: false);

        Assert.Contains($"not ready: {missing}.", Assert.IsType<RollingUpdateStep.Wait>(step).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_quorum_that_would_be_lost_is_reported()
    {
        var nodes = With(With(Ten(), "learner1", Upgraded), "learner2", Upgraded);
        nodes = With(nodes, "acceptor1", node => Broken(Upgraded(node)));

        var wait = Assert.IsType<RollingUpdateStep.Wait>(Next(nodes, allowDowntime: false));

        Assert.Equal("without acceptor2 only 1 acceptors would run, and the quorum needs 2; not ready: acceptor1.", wait.Reason);
    }

    [Fact]
    public void Of_five_acceptors_two_are_not_missing_at_once_although_a_quorum_would_be_left()
    {
        var nodes = Nodes(1, 5, 1, 1);
        nodes = With(With(nodes, "learner1", Upgraded), "acceptor1", node => Broken(Upgraded(node)));

        var wait = Assert.IsType<RollingUpdateStep.Wait>(Next(nodes, allowDowntime: false));

        Assert.Equal("not ready: acceptor1.", wait.Reason);
    }

    [Theory]
    [InlineData("client1")]
    [InlineData("acceptor3")]
    public void A_node_that_does_not_work_and_is_still_to_be_changed_comes_first(string broken) =>
        Assert.Equal(broken, Replaced(With(Ten(), broken, Broken)));

    [Fact]
    public void The_last_node_must_be_ready_before_the_roll_is_done()
    {
        var nodes = With([.. Ten().Select(Upgraded)], "client2", Broken);

        Assert.IsType<RollingUpdateStep.Wait>(Next(nodes, allowDowntime: false));
    }

    [Theory]
    [InlineData(1, "The quorum needs 1 of 1 acceptors")]
    [InlineData(2, "The quorum needs 2 of 2 acceptors")]
    public void Too_few_acceptors_are_rejected_before_the_first_node_is_replaced(int acceptors, string words)
    {
        var refusal = Assert.IsType<RollingUpdateStep.Reject>(Next(Nodes(1, acceptors, 1, 1), allowDowntime: false));

        Assert.Contains(words, refusal.Reason, StringComparison.Ordinal);
        Assert.Contains("--allow-downtime", refusal.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Too_few_acceptors_are_replaced_when_downtime_is_allowed()
    {
        var nodes = With(Nodes(1, 1, 1, 1), "learner1", Upgraded);

        var step = Next(nodes, allowDowntime: true);

        Assert.Equal("acceptor1", Assert.IsType<RollingUpdateStep.Replace>(step).Node.Name);
    }

    [Fact]
    public void Too_few_acceptors_that_are_changed_already_hinder_nothing()
    {
        var nodes = With(With(Nodes(1, 1, 1, 1), "learner1", Upgraded), "acceptor1", Upgraded);

        Assert.Equal("proposer1", Replaced(nodes));
    }

    // Two acceptors whose memory limit is too small must not wait for each other.
    [Fact]
    public void What_does_not_run_is_replaced_whoever_else_is_missing()
    {
        var nodes = With(With(Ten(), "acceptor2", Stopped), "acceptor3", Stopped);

        Assert.Equal("acceptor2", Replaced(nodes));
        Assert.Equal("acceptor3", Replaced(With(nodes, "acceptor2", Upgraded)));
    }

    [Fact]
    public void No_node_that_works_is_replaced_during_a_change_of_the_acceptors_or_without_a_leader()
    {
        RollingRules[] cases =
        [
            RulesOf(Ten()) with { IsChangingAcceptors = Fact.Yes },
            RulesOf(Ten()) with { IsChangingAcceptors = Fact.Unknown },
            RulesOf(Ten()) with { HasLeader = Fact.No },
        ];

        Assert.All(cases, rules => Assert.IsType<RollingUpdateStep.Wait>(RollingUpdatePlan.Next(rules, allowDowntime: true)));
    }

    [Fact]
    public void A_node_that_has_just_become_ready_holds_the_update()
    {
        var nodes = With(Ten(), "learner1", node => Upgraded(node) with { ReadyFor = TimeSpan.FromSeconds(9) });

        Assert.Equal(new RollingUpdateStep.Wait("learner1 has not been ready for 10 s yet."), Next(nodes, allowDowntime: false));
    }

    [Fact]
    public void Only_the_ends_of_a_broken_link_are_replaced_while_the_cluster_has_no_spare()
    {
        var rules = RulesOf(Ten()) with { CriticalLinks = [["acceptor2", "proposer1"]] };

        var step = RollingUpdatePlan.Next(rules, allowDowntime: false);

        Assert.Equal("acceptor2", Assert.IsType<RollingUpdateStep.Replace>(step).Node.Name);
    }

    // The cluster may have come back since, and an unready acceptor may still vote.
    [Fact]
    public void In_a_cluster_that_was_down_an_unready_acceptor_stays_while_the_quorum_needs_it()
    {
        var nodes = With(With(Ten(), "acceptor1", node => Stopped(Upgraded(node))), "acceptor2", Broken);

        Assert.IsType<RollingUpdateStep.Wait>(RollingUpdatePlan.Next(RulesOf(nodes), allowDowntime: false, isDown: true));
        var step = RollingUpdatePlan.Next(RulesOf(With(nodes, "client1", Broken)), allowDowntime: false, isDown: true);
        Assert.Equal("client1", Assert.IsType<RollingUpdateStep.Replace>(step).Node.Name);
    }

    private static RollingRules RulesOf(IReadOnlyList<RollingNode> nodes) =>
        new(nodes) { HasLeader = Fact.Yes, IsChangingAcceptors = Fact.No };

    private static RollingUpdateStep Next(IReadOnlyList<RollingNode> nodes, bool allowDowntime) =>
        RollingUpdatePlan.Next(RulesOf(nodes), allowDowntime);

    private static RollingNode Stopped(RollingNode node) => node with { Runs = Fact.No, IsReady = Fact.No, Votes = Fact.No };

    private static string Replaced(IReadOnlyList<RollingNode> nodes) =>
        Assert.IsType<RollingUpdateStep.Replace>(Next(nodes, allowDowntime: false)).Node.Name;

    private static RollingNode Upgraded(RollingNode node) => node with { IsOutdated = false };

    private static RollingNode Broken(RollingNode node) => node with { IsReady = Fact.No };

    private static IReadOnlyList<RollingNode> With(
        IReadOnlyList<RollingNode> nodes, string name, Func<RollingNode, RollingNode> change) =>
        [.. nodes.Select(node => node.Name == name ? change(node) : node)];

    private static IReadOnlyList<RollingNode> Ten() => Nodes(3, 3, 2, 2);

    private static IReadOnlyList<RollingNode> Nodes(int proposers, int acceptors, int learners, int clients) =>
    [
        .. CreateNodes(NodeNames.Proposer, proposers), .. CreateNodes(NodeNames.Acceptor, acceptors),
        .. CreateNodes(NodeNames.Learner, learners), .. CreateNodes(NodeNames.Client, clients),
    ];

    private static IEnumerable<RollingNode> CreateNodes(string role, int count) => Enumerable.Range(1, count)
        .Select(number => NodeNames.NameOf(role, number))
        .Select(name => new RollingNode(name, role)
        {
            IsOutdated = true,
            Runs = Fact.Yes,
            IsReady = Fact.Yes,
            Votes = Fact.Of(role == NodeNames.Acceptor),
            IsLeader = name == "proposer1",
            ReadyFor = RollingRules.ReadyTimeMin,
        });
}
