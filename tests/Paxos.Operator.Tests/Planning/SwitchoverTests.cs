using k8s.Models;
using Paxos.Node.Protos;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Reporting;
using Paxos.Operator.Planning.Switching;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Operator.Tests.Planning;

/// <summary><c>spec.replicaOf.promote</c>. Each step has a new planner, as after a restart of the operator.</summary>
public sealed class SwitchoverTests
{
    private readonly SimulatedCluster simulation = SimulatedClusters.Settled(NodeLayout.Separate);
    private ReplicaInfo? replica = new() { Stage = Stage.Streaming, FenceMillisecondsLeft = 30_000 };
    private V1StatefulSet? etcd;

    public SwitchoverTests()
    {
        simulation.Replicas["client1"] = ReplicaTests.Streaming;
        simulation.Edit(spec => spec with { Version = "0.7.0", ReplicaOf = new() { Endpoints = ["https://etcd1:2379"] } });
        simulation.Run();
    }

    private StatusCondition? Promoted => simulation.Cluster.Status.Find(PromotedCondition.Type);

    [Fact]
    public void Whatever_the_replica_does_a_change_starts_one_attempt_and_only_a_primary_gets_the_Services()
    {
        var random = new Random(7);
        var mayStart = false;
        var calls = new HashSet<SwitchoverCall>();
        for (var round = 0; round < 400; round++)
        {
            if (random.Next(5) == 0)
            {
                mayStart = simulation.Cluster.Spec.ReplicaOf!.Promote != true;
                Ask(mayStart);
            }

            replica = random.Next(14) is not 0 and var it ? new() { Stage = it > 8 ? Stage.Streaming : (Stage)(it - 1) } : null;
            simulation.Now += TimeSpan.FromSeconds(random.Next(20));
            var call = Step();
            Assert.True(call != SwitchoverCall.Start || mayStart, $"Round {round} starts a second attempt.");
            Assert.True(call != SwitchoverCall.MoveServices || replica!.Stage == Stage.Primary, $"Round {round} moves to a replica.");
            mayStart &= call != SwitchoverCall.Start;
            calls.Add(call);
        }

        Assert.Equal([SwitchoverCall.None, SwitchoverCall.Start, SwitchoverCall.Undo, SwitchoverCall.MoveServices], calls.Order());
    }

    [Theory]
    [InlineData("Detached")]
    [InlineData("AwaitingPartner")]
    public void A_cluster_that_only_looks_like_a_primary_gets_no_Service(string state)
    {
        replica = new() { Stage = Stage.Primary, State = state };
        Ask(true);

        Assert.Equal(SwitchoverCall.None, Step());
        Assert.Equal(PromotedCondition.Failed, Promoted!.Reason);
    }

    [Fact]
    public void A_standby_that_is_created_with_the_field_does_not_switch()
    {
        Ask(true);
        simulation.Cluster = simulation.Cluster with { Status = new() };

        Expect(PromotedCondition.NotAttempted);
        Expect(PromotedCondition.NotAttempted);
    }

    [Fact]
    public void A_promoted_cluster_that_is_emptied_does_not_switch_again_even_after_a_refused_spec()
    {
        Start();
        replica!.Stage = Stage.Primary;
        Expect(PromotedCondition.Complete, SwitchoverCall.MoveServices);

        simulation.Cluster = simulation.Cluster with { Status = StatusReport.BuildRejected(simulation.Cluster, [], simulation.Now) };
        replica.Stage = Stage.Streaming;
        simulation.Now += TimeSpan.FromMinutes(1);

        Expect(PromotedCondition.Demoted);
    }

    [Fact]
    public void A_failure_names_fields_and_a_later_exercise_takes_no_address()
    {
        Start();
        replica!.Stage = Stage.Checking;
        Expect(PromotedCondition.Running);
        replica = new() { Stage = Stage.Streaming, FenceFailure = "raise the --timeout of switchover, or the --deadline of fence" };
        Expect(PromotedCondition.Failed);
        Assert.Contains("raise spec.replicaOf.timeoutSeconds.", Promoted!.Message, StringComparison.Ordinal);

        replica.Stage = Stage.Primary;
        Expect(PromotedCondition.Failed);
    }

    [Theory]
    [InlineData(1, PromotedCondition.Starting)]
    [InlineData(11, PromotedCondition.Failed)]
    public void A_rolling_update_postpones_the_attempt_but_not_for_long(int minutes, string reason)
    {
        var before = simulation.Cluster.Spec.Version;
        simulation.Edit(spec => spec with { Version = "0.7.1" });
        Ask(true);
        Expect(PromotedCondition.Pending);

        simulation.Edit(spec => spec with { Version = before });
        simulation.Now += TimeSpan.FromMinutes(minutes);
        Step();

        Assert.Equal(reason, Promoted!.Reason);
    }

    [Theory]
    [InlineData(3, 3, 2, false)]
    [InlineData(0, 1, 2, false)]
    [InlineData(3, 0, 2, false)]
    [InlineData(0, 0, 1, false)]
    [InlineData(0, 0, 2, true)]
    public void Etcd_has_stopped_only_when_its_StatefulSet_has_no_pod_and_wants_none(int wanted, int pods, long observed, bool promotes)
    {
        Start();
        replica!.Stage = Stage.Fenced;
        replica.SourceIsEtcd = true;
        etcd = new()
        {
            Metadata = new() { Name = "etcd", Generation = 2 },
            Spec = new() { Replicas = wanted },
            Status = new() { Replicas = pods, ObservedGeneration = observed },
        };

        Expect(promotes ? PromotedCondition.Running : PromotedCondition.StopEtcd, promotes ? SwitchoverCall.Promote : SwitchoverCall.None);
    }

    [Fact]
    public void A_mistyped_StatefulSet_fails_before_the_fence()
    {
        simulation.Edit(spec => spec with { ReplicaOf = spec.ReplicaOf! with { StatefulSet = "ectd", Promote = true } });

        Expect(PromotedCondition.Failed);
    }

    private void Ask(bool promote) => simulation.Edit(spec => spec with { ReplicaOf = spec.ReplicaOf! with { Promote = promote } });

    private void Start()
    {
        Ask(true);
        Assert.Empty(simulation.Plan().Actions);
        Expect(PromotedCondition.Starting, SwitchoverCall.Start);
    }

    private void Expect(string reason, SwitchoverCall call = SwitchoverCall.None) =>
        Assert.Equal((call, reason), (Step(), Promoted?.Reason));

    private SwitchoverCall Step()
    {
        var view = new ClusterView(simulation.Cluster, simulation.Observe(), simulation.Now);
        var plan = Operator.Planning.Planner.Plan(view);
        var step = new SwitchoverPlanner(view, plan, Promoted, simulation.Now).Next(new(replica, etcd));
        simulation.Cluster = simulation.Cluster with { Status = StatusReport.Build(view, plan).WithPromoted(step.Condition) };
        return step.Call;
    }
}
