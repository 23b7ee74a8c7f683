using Paxos.Consensus.Gossip;
using Paxos.Node.Telemetry;
using Paxos.Primitives;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Health;
using Paxos.Testing.Roles;

namespace Paxos.Node.Tests.Telemetry.Health;

public sealed class HealthEvaluatorTests
{
    private static readonly string[] Ten =
    [
        "proposer1", "proposer2", "acceptor1", "acceptor2", "acceptor3", "learner1", "learner2", "learner3", "client1", "client2",
    ];

    private static readonly ClusterFacts Healthy = new(
        "client1",
        [.. Ten.Select(name => Member(name, RoleSet.Of(RoleOf(name))))],
        ["acceptor1", "acceptor2", "acceptor3"],
        Quorum: 2,
        HasLeader: true,
        Alarms: []);

    [Theory]
    [InlineData("", "Serves", 1, "serves, and 1 may fail")]
    [InlineData("learner3", "Serves", 1, "serves, and 1 may fail; start learner3")]
    [InlineData("acceptor2", "ServesWithoutSpare", 0, "serves, none may fail: 2 of 3 acceptors, 2 needed; start acceptor2")]
    [InlineData(
        "proposer1 client2",
        "ServesWithoutSpare",
        0,
        "serves, none may fail: 1 of 2 proposers, 1 of 2 client nodes; start proposer1 and client2")]
    [InlineData(
        "acceptor1 acceptor2",
        "DoesNotServe",
        0,
        "does not serve: no majority, 1 of 3 acceptors, 2 needed; start acceptor1 or acceptor2")]
    [InlineData(
        "acceptor1 acceptor2 acceptor3",
        "DoesNotServe",
        0,
        "does not serve: no majority, 0 of 3 acceptors, 2 needed; start acceptor1, acceptor2 or acceptor3")]
    [InlineData(
        "learner1 learner2 learner3", "DoesNotServe", 0, "does not serve: no learner works; start learner1, learner2 or learner3")]
    [InlineData("proposer1 proposer2", "DoesNotServe", 0, "does not serve: no proposer works; start proposer1 or proposer2")]
    [InlineData(
        "proposer1 proposer2 acceptor1 acceptor2 acceptor3 learner1 learner2 learner3 client2",
        "DoesNotServe",
        0,
        "does not serve: client1 reaches none of the other nodes; check its network, or start them")]
    public void Missing_nodes_are_named_with_the_consequence(string away, string state, int mayFail, string sentence)
    {
        var facts = Change(Healthy, away, member => member with { State = MemberState.Dead });

        Assert.Equal(new ClusterHealth(Enum.Parse<ClusterHealthState>(state), mayFail, sentence), HealthEvaluator.Evaluate(facts));
    }

    [Theory]
    [InlineData(3, 1, "; no learner's disk may be lost, and for 1 it needs 2 learners")]
    [InlineData(5, 2, "; only 1 of the learners' disks may be lost, and for 2 it needs 3 learners")]
    public void Too_few_copies_are_named_with_the_true_number_of_disks(int acceptors, int copies, string clause)
    {
        var facts = Change(Healthy, "proposer1", member => member with
        {
            Hints = member.Hints with { Health = new() { TrimCopies = copies } },
        });
        facts = facts with { Acceptors = [.. Enumerable.Range(1, acceptors).Select(it => $"acceptor{it}")], Quorum = (acceptors / 2) + 1 };

        Assert.Contains(clause, HealthEvaluator.Evaluate(facts).Sentence, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("acceptor1", "NoSpace", "serves, none may fail: 2 of 3 acceptors, 2 needed; free space on the disk of acceptor1")]
    [InlineData(
        "acceptor1 acceptor2",
        "NoSpace",
        "serves reads only: 1 of 3 acceptors can write, 2 needed; free space on the disk of acceptor1 or acceptor2")]
    [InlineData(
        "acceptor1 acceptor2",
        "DiskStalled 10",
        "serves reads only: 1 of 3 acceptors can write, 2 needed; "
            + "check the stalled disk of acceptor1 (no response for 10 s) or acceptor2 (no response for 10 s)")]
    [InlineData(
        "acceptor3",
        "Blank",
        "serves, none may fail: 2 of 3 acceptors, 2 needed; let the blank disk of acceptor3 join (see paxosctl acceptors)")]
    [InlineData(
        "acceptor2 acceptor3",
        "Blank",
        "does not serve: no majority, 1 of 3 acceptors, 2 needed; bring back the data folder of acceptor2 or acceptor3")]
    [InlineData("acceptor3", "Quarantined", "serves, none may fail: 2 of 3 acceptors, 2 needed; start acceptor3 with an empty data folder")]
    [InlineData("acceptor3", "Removed", "serves, none may fail: 2 of 3 acceptors, 2 needed; start acceptor3 with an empty data folder")]
    [InlineData("acceptor3", "Starting", "serves, none may fail: 2 of 3 acceptors, 2 needed; wait for acceptor3")]
    [InlineData("acceptor1 acceptor2", "Forming", "does not serve: the cluster is being formed by all of its acceptors")]
    [InlineData("learner1", "Diverged", "serves, and 1 may fail; move aside the data folder of the wrong learner, learner1")]
    [InlineData("client1", "Stopping", "serves, none may fail: 1 of 2 client nodes; start client1")]
    [InlineData(
        "learner1",
        "StoreFull",
        "serves reads only: the store is full (alarm NOSPACE); compact old revisions or delete keys, then clear the alarm with "
            + "paxosctl alarm disarm")]
    [InlineData(
        "learner1",
        "StoreCorrupt",
        "does not serve: the alarm CORRUPT is active; if a restored folder is being loaded, wait for the load to clear it; "
            + "otherwise compare the learners with paxosctl endpoint hashkv before you disarm it")]
    [InlineData("proposer1", "TrimBlocked", "serves, and 1 may fail")]
    public void Conditions_that_members_report_count(string names, string condition, string sentence)
    {
        var facts = Change(Healthy, names, member => member with { Hints = member.Hints.Reporting(condition) });
        facts = facts with { Writes = WriteVerdict.Of(facts.Members.Select(CapacityMapping.FromMember), facts.Acceptors, facts.Quorum) };

        Assert.Equal(sentence, HealthEvaluator.Evaluate(facts).Sentence);
    }

    [Theory]
    [InlineData("Quarantined")]
    [InlineData("Forming, Quarantined")]
    [InlineData("Forming, Blank")]
    public void Different_reasons_have_different_remedies(string condition)
    {
        var facts = Change(Healthy, "acceptor1", member => member with { State = MemberState.Dead });
        facts = Change(facts, "acceptor2", member => member with { Hints = member.Hints.Reporting(condition) });

        Assert.Equal(
            "does not serve: no majority, 1 of 3 acceptors, 2 needed; start acceptor1, or bring back the data folder of acceptor2",
            HealthEvaluator.Evaluate(facts).Sentence);
    }

    // A leader steps down within a second without a quorum, and gossip on a busy machine can be many seconds old.
    [Theory]
    [InlineData(true, "serves, none may fail: 2 of 3 acceptors, 2 needed; wait for acceptor2")]
    [InlineData(false, "does not serve: no majority, 1 of 3 acceptors, 2 needed; wait for acceptor1 or acceptor2")]
    public void A_leader_shows_that_a_quorum_has_started_whatever_gossip_still_says(bool hasLeader, string sentence)
    {
        var facts = Change(Healthy, "acceptor1 acceptor2", member => member with { Hints = member.Hints.Reporting("Starting") });

        Assert.Equal(sentence, HealthEvaluator.Evaluate(facts with { HasLeader = hasLeader }).Sentence);
    }

    [Fact]
    public void With_stalled_disks_no_leader_is_elected()
    {
        var facts = Change(
            Healthy, "acceptor1 acceptor2", member => member with { Hints = member.Hints.Reporting("DiskStalled 5") });

        Assert.StartsWith(
            "does not serve: no majority, 1 of 3 acceptors, 2 needed; check the stalled disk of acceptor1",
            HealthEvaluator.Evaluate(facts with { HasLeader = false }).Sentence,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_leader_nothing_is_served() =>
        Assert.Equal(
            "does not serve: no leader; an election is in progress", HealthEvaluator.Evaluate(Healthy with { HasLeader = false }).Sentence);

    [Fact]
    public void A_forming_cluster_names_the_absent_nodes()
    {
        var facts = Change(Healthy, "acceptor1 acceptor2", member => member with { Hints = member.Hints.Reporting("Forming") });
        facts = facts with { Members = [.. facts.Members.Where(member => member.Name != "acceptor3")] };

        Assert.Equal(
            "does not serve: the cluster is being formed by all of its acceptors; start acceptor3",
                HealthEvaluator.Evaluate(facts).Sentence);
    }

    [Fact]
    public void A_node_that_starts_does_not_report_others_as_missing() => Assert.Equal(
        "does not serve: client1 reaches none of the other nodes; check its network, or start them",
        HealthEvaluator.Evaluate(Healthy with { Members = [.. Healthy.Members.Where(member => member.Name == "client1")] }).Sentence);

    [Fact]
    public void A_member_that_left_is_not_missing()
    {
        var facts = Change(Healthy, "learner2 learner3", member => member with { State = MemberState.Left });

        Assert.Equal("serves, none may fail: only one learner", HealthEvaluator.Evaluate(facts).Sentence);
    }

    [Fact]
    public void A_suspected_member_is_not_missing() =>
        Assert.Equal(
            ClusterHealthState.Serves,
            HealthEvaluator.Evaluate(Change(Healthy, "acceptor1", member => member with { State = MemberState.Suspect })).State);

    [Fact]
    public void Nodes_with_all_roles_count_in_each_of_them()
    {
        var three = new ClusterFacts(
            "n1", [Member("n1", RoleSet.All), Member("n2", RoleSet.All), Member("n3", RoleSet.All)], ["n1", "n2", "n3"], 2, true, []);

        Assert.Equal("serves, and 1 may fail", HealthEvaluator.Evaluate(three).Sentence);
        Assert.Equal(
            "serves, none may fail: 2 of 3 acceptors, 2 needed; start n3",
            HealthEvaluator.Evaluate(Change(three, "n3", member => member with { State = MemberState.Dead })).Sentence);
    }

    [Fact]
    public void Only_failed_nodes_are_named_and_not_roles_that_never_had_a_spare()
    {
        var facts = Healthy with { Members = [.. Healthy.Members.Where(member => member.Name is not ("proposer2" or "client2"))] };
        Assert.Equal("serves, none may fail: only one proposer, only one client node", HealthEvaluator.Evaluate(facts).Sentence);

        facts = Change(facts, "acceptor1", member => member with { State = MemberState.Dead });
        Assert.Equal("serves, none may fail: 2 of 3 acceptors, 2 needed; start acceptor1", HealthEvaluator.Evaluate(facts).Sentence);

        facts = facts with { Members = [.. facts.Members.Where(member => member.Name != "proposer1")] };
        Assert.Equal("does not serve: no proposer works; start one", HealthEvaluator.Evaluate(facts).Sentence);
    }

    [Fact]
    public void One_node_alone_serves_without_a_spare()
    {
        var one = new ClusterFacts("n1", [Member("n1", RoleSet.All)], ["n1"], 1, true, []);

        Assert.Equal(
            new ClusterHealth(ClusterHealthState.ServesWithoutSpare, 0, "serves, none may fail: it has only one node"),
            HealthEvaluator.Evaluate(one));
    }

    private static ClusterFacts Change(ClusterFacts facts, string names, Func<Member, Member> change) => facts with
    {
        Members = [.. facts.Members.Select(member => names.Split(' ').Contains(member.Name) ? change(member) : member)],
    };

    private static Role RoleOf(string name) => Enum.Parse<Role>(name[..^1], ignoreCase: true);

    private static Member Member(string name, RoleSet roles) => new(
        name,
        new MemberDetails(roles, "", "", "", "0.1.0", 1),
        1,
        MemberState.Alive,
        0,
        0,
        0,
        MemberHints.None);
}
