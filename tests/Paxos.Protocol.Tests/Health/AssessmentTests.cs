using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Reports;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Serving.Health;
using Paxos.Serving.Routing;
using Paxos.Testing.Roles;
using static Paxos.Serving.Routing.CallOutcome;

namespace Paxos.Protocol.Tests.Health;

public sealed class AssessmentTests
{
    private const string Stalled = "DiskStalled 5";

    [Theory]
    [Trait("Rule", "J1")]
    [InlineData(true)]
    [InlineData(false)]
    public void Calls_that_fail_without_a_known_cause_fail_every_claim(bool readsWork)
    {
        var it = Assess(new(readsWork ? Succeeds : Fails, Fails), "", "", "");

        Assert.True(it is { Condition: NodeCondition.NotServing, HasLeader: false, IsCutOff: true, ServesWrites: false });
        Assert.Equal(readsWork, it.ServesReads);
        Assert.Contains("no cause is known", it.Cluster.Sentence, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Rule", "J3")]
    [InlineData("", 1)]
    [InlineData("NoLeader", 0)]
    public void A_node_that_does_not_hear_the_leader_is_no_spare(string condition, int mayFail) =>
        Assert.Equal(mayFail, Assess(new(Succeeds, Succeeds), "", "", condition).Cluster.MayFail);

    [Fact]
    [Trait("Rule", "J1")]
    public void Calls_that_succeed_overrule_gossip() =>
        Assert.True(Assess(new(Succeeds, Succeeds), "", "Blank", "Blank") is { ServesWrites: true, Cluster.MayFail: 0 });

    [Theory]
    [Trait("Rule", "J2")]
    [InlineData(true)]
    [InlineData(false)]
    public void Stalled_disks_leave_a_node_its_callers_only_while_reads_work(bool readsWork)
    {
        var it = Assess(new(readsWork ? Succeeds : Fails, Fails), "", Stalled, Stalled);

        Assert.Equal((readsWork, readsWork, false), (it.IsReady, it.ServesReads, it.ServesWrites));
        Assert.NotNull(it.FindWriteObstacle(allowsFull: true));
        Assert.Contains("disk of n2", it.Cluster.Sentence, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Rule", "J2")]
    [InlineData("NoSpace", "NoSpace", true, true)]
    [InlineData("", "NotServing writes", true, true)]
    [InlineData("", "", true, false)]
    [InlineData("", "NotServing", false, false)]
    public void Probes_leave_a_cluster_that_can_only_be_read_its_last_nodes(string own, string others, bool readsWork, bool passes)
    {
        var it = Assess(new(readsWork ? Succeeds : Fails, Fails), own, others, others);

        Assert.Equal(passes, (own == "" ? it : it with { Condition = NodeCondition.NoSpace }).PassesProbe);
    }

    [Fact]
    public void The_summary_names_a_long_write_and_its_caller_on_one_line()
    {
        var health = new HealthReport { IsLearnerBusy = true, CostlyCaller = "the user a\nb" };
        var hints = MemberHints.None with { Leader = "n1", Health = health };
        var member = new Member("n1", new(RoleSet.All, "", "", "", "0.8.0", 1), 1, MemberState.Alive, 0, 0, 0, hints);
        var facts = new ClusterFacts("n1", [member], ["n1"], 1, HasLeader: true, []) { Evidence = new(Fails, Fails) };

        Assert.Equal(
            "does not serve: reads through n1 fail; a long write is being applied on n1; "
            + "costly writes from the user a?b delay other writes at n1",
            HealthEvaluator.Evaluate(facts).Sentence);
    }

    [Theory]
    [InlineData("", true, true)]
    [InlineData("NotServing writes", true, false)]
    [InlineData("NotServing", false, false)]
    public void A_node_without_calls_of_its_own_goes_by_the_best_client_node(string best, bool reads, bool writes)
    {
        var it = Assess(evidence: null, "NotServing", best, "NotServing");

        Assert.Equal((true, reads, writes, 0), (it.IsReady, it.ServesReads, it.ServesWrites, it.Cluster.MayFail));
    }

    [Theory]
    [Trait("Rule", "J3")]
    [InlineData(3, 0)]
    [InlineData(5, 1)]
    public void A_broken_link_is_named_and_costs_one_spare_node(int count, int mayFail)
    {
        var it = Assess(new(Succeeds, Succeeds), ["Unreached n3", .. Enumerable.Repeat("", count - 1)]);

        Assert.Equal((true, mayFail), (it.IsReady, it.Cluster.MayFail));
        Assert.Contains("n1 and n3", Assert.Single(it.Problems).Text, StringComparison.Ordinal);
        Assert.Equal(["n1", "n3"], Assert.Single(it.BrokenLinks));
    }

    [Theory]
    [InlineData("Standby Streaming", true, 0)]
    [InlineData("Standby SourceUnreachable", false, 1)]
    [InlineData("Copying Copying", false, 0)]
    public void A_replica_is_ready_whatever_its_mode_allows(string state, bool reads, int problems)
    {
        var it = Assess(new(Succeeds, Succeeds), $"Replica {state}", "", "");

        Assert.Equal((true, reads, false, problems), (it.IsReady, it.ServesReads, it.ServesWrites, it.Problems.Count));
        Assert.NotEqual(ClusterMode.Primary, it.Mode);
    }

    [Theory]
    [InlineData("", "", true)]
    [InlineData("SlowLeader, ", "", true)]
    [InlineData("SlowLeader, ", "SlowLeader, ", false)]
    public void Longer_timeouts_are_not_advised_if_most_say_that_only_the_leader_is_slow(string second, string third, bool isAdvised)
    {
        var it = Assess(
            new(Succeeds, Succeeds), "Timings 2 - 500", $"{second}Timings 2 900 500", $"{third}Timings 2 900 500");

        Assert.Equal(isAdvised, it.Cluster.Sentence.Contains("election-minimum-milliseconds", StringComparison.Ordinal));
    }

    [Theory]
    [Trait("Rule", "J2")]
    [InlineData(new[] { 5, 5, 60_000 }, 3_000)]
    [InlineData(new[] { 2_000, 2_000, 5 }, 8_000)]
    [InlineData(new[] { 2_000, 2_000, 5, 5, 5 }, 3_000)]
    [InlineData(new[] { 60_000, 60_000, 60_000, 60_000, 60_000, 60_000 }, 30_000)]
    public void Patience_follows_lasting_slowness_and_not_one_outage(int[] waits, long expected)
    {
        var wait = new ResponseWait(patienceMillisecondsMin: 3_000);
        var now = default(Instant);
        foreach (var milliseconds in waits)
        {
            wait.Begin(now);
            wait.Succeed(now.Plus(milliseconds));
            now = now.Plus(milliseconds + 1_000);
        }

        Assert.Equal(expected, wait.PatienceMilliseconds);
    }

    [Theory]
    [Trait("Rule", "J2")]
    [InlineData(false, 8_000)]
    [InlineData(true, 4_000)]
    public void A_wait_on_suspicion_is_measured_only_if_a_call_was_made_in_it(bool hasCall, long expected)
    {
        var wait = new ResponseWait(patienceMillisecondsMin: 3_000);
        wait.Begin(new(0));
        wait.Succeed(new(2_000));

        wait.BeginWithoutCall(new(5_000));
        if (hasCall)
        {
            wait.Begin(new(5_500));
        }

        wait.Succeed(new(6_000));

        Assert.Equal(expected, wait.PatienceMilliseconds);
    }

    [Fact]
    [Trait("Rule", "J2")]
    public void Only_a_node_that_was_ready_stays_so_through_an_election()
    {
        var monitor = new HealthMonitor(RoleFixture.Context("n1", Role.Proposer).Membership, client: null, ["n1"]);
        var leaderless = FactsWith(NodeCondition.NoLeader);

        (RoleFacts Facts, long At)[] steps = [(leaderless, 0), (FactsWith(), 1), (leaderless, 2), (leaderless, 1_900), (leaderless, 2_100)];

        Assert.Equal([false, true, true, true, false], steps.Select(step => monitor.Assess(step.Facts, new(), new(step.At)).IsReady));
    }

    [Fact]
    [Trait("Rule", "J4")]
    public void A_disk_that_was_blank_is_not_ready_merely_because_it_votes()
    {
        var monitor = new HealthMonitor(RoleFixture.Context("n1", Role.Acceptor).Membership, client: null, ["n1"]);

        Assert.Equal(NodeCondition.Blank, monitor.Assess(FactsWith(NodeCondition.Blank), new(), default).Condition);
        Assert.Equal(NodeCondition.Starting, monitor.Assess(FactsWith(), new(), default).Condition);
    }

    private static RoleFacts FactsWith(params NodeCondition[] causes) =>
        new(null, "", Ballot.Zero, Slot.None, null, Slot.None, [.. causes.Select(it => new NotReadyReason(it, ""))], "", false, []);

    // As n1 sees it, which leads. All members have all roles.
    private static Assessment Assess(CallEvidence? evidence, params string[] conditions)
    {
        var details = new MemberDetails(RoleSet.All, "", "", "", "0.9.0", 1);
        var members = conditions
            .Select(text => MemberHints.None with { Health = SampleHealth.Of(text), Leader = "n1" })
            .Select((hints, index) => new Member($"n{index + 1}", details, 1, MemberState.Alive, 0, 0, 0, hints))
            .ToList();
        var facts = new ClusterFacts("n1", members, [.. members.Select(it => it.Name)], (members.Count / 2) + 1, HasLeader: true, []);
        return Assessment.Of(new NodeState(Cause: null, KnowsLeader: true), facts with { Evidence = evidence });
    }
}
