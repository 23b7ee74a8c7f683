using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Node.Protos;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Reporting;
using Paxos.Operator.Planning.Switching;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Operator.Tests.Planning;

/// <summary><c>spec.replicaOf.promote</c>. Each step is a pass of the operator.</summary>
public sealed class SwitchoverTests
{
    private const string Move = nameof(PointService);

    private SimulatedCluster simulation = SimulatedClusters.Settled(NodeLayout.Separate);
    private ReplicaInfo? replica = new() { Stage = Stage.Streaming, FenceMillisecondsLeft = 30_000 };
    private V1StatefulSet? etcd;
    private SwitchoverRequest request;

    public SwitchoverTests()
    {
        simulation.Replicas["client1"] = ReplicaTests.Streaming;
        simulation.Edit(spec => spec with { Version = "0.8.0", ReplicaOf = new() { Endpoints = ["https://etcd1:2379"] } });
        simulation.Run();
    }

    private StatusCondition? Promoted => simulation.Cluster.Status.Find(PromotedCondition.Type);

    [Fact]
    public void Whatever_the_replica_does_a_change_starts_one_attempt_and_only_a_primary_gets_the_Services()
    {
        var random = new Random(7);
        var mayStart = false;
        var seen = new HashSet<string>();
        for (var round = 0; round < 800; round++)
        {
            if (random.Next(6) == 0)
            {
                mayStart = simulation.Cluster.Spec.ReplicaOf!.Promote != true;
                Ask(mayStart);
            }

            // A restarted operator has forgotten its request, and the former primary may have taken the Service back.
            request = random.Next(8) == 0 ? default : request;
            simulation.Find<V1Service>("paxos-client").Spec.Selector[ClusterLabels.Cluster] = random.Next(2) == 0 ? "old" : "paxos";
            replica = random.Next(20) is not 0 and var it ? new() { Stage = it > 8 ? Stage.Streaming : (Stage)(it - 1) } : null;
            simulation.Now += TimeSpan.FromSeconds(random.Next(20));
            var step = Step();
            Assert.True(step != "Start" || mayStart, $"Round {round} starts a second attempt.");
            Assert.True(step != Move || replica!.Stage == Stage.Primary, $"Round {round} moves to a replica.");
            mayStart &= step != "Start";
            seen.Add(step);
        }

        Assert.Equal(["", Move, "Start", "Undo"], seen.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_switchover_is_complete_only_when_the_Service_has_moved_even_if_the_cluster_is_paused()
    {
        simulation.Find<V1Service>("paxos-client").Spec.Selector[ClusterLabels.Cluster] = "old";
        Start();
        simulation.Edit(spec => spec with { Paused = true });
        replica!.Stage = Stage.Primary;

        Expect(PromotedCondition.Running, Move);
        Expect(PromotedCondition.Complete);
    }

    [Theory]
    [InlineData(RequestState.Refused, "the source is silent")]
    [InlineData(RequestState.Unknown, "got no response")]
    [InlineData(RequestState.Accepted, "was undone")]
    internal void A_request_without_effect_fails_the_attempt_and_is_not_repeated(RequestState state, string words)
    {
        Start();
        request = new(state, "the source is silent");
        simulation.Now += TimeSpan.FromMinutes(1);

        Expect(PromotedCondition.Failed);
        Assert.Contains(words, Promoted!.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("AwaitingPartner", 11, PromotedCondition.Failed, "")]
    [InlineData("Primary", 1, PromotedCondition.Running, Move)]
    public void A_cluster_gets_no_Service_while_it_awaits_its_partner(string later, int minutes, string reason, string step)
    {
        simulation.Find<V1Service>("paxos-client").Spec.Selector[ClusterLabels.Cluster] = "old";
        replica = new() { Stage = Stage.Primary, State = "AwaitingPartner" };
        Ask(true);
        Expect(PromotedCondition.Pending);

        replica.State = later;
        simulation.Now += TimeSpan.FromMinutes(minutes);

        Expect(reason, step);
    }

    [Fact]
    public void A_retired_cluster_gets_no_Service()
    {
        replica = new() { Stage = Stage.Primary, State = "Superseded", Retired = true };
        Ask(true);

        Assert.Empty(Step());
        Assert.Equal(PromotedCondition.Failed, Promoted!.Reason);
    }

    [Fact]
    public void A_start_of_either_primary_only_delays_the_switchover()
    {
        const string Refusal = "the source does not know yet whether it is the primary: see 'paxosctl replica status' there";
        Start();
        request = new(RequestState.Refused, Refusal);
        replica!.FenceBlocker = Refusal;
        Expect(PromotedCondition.Pending);
        Expect(PromotedCondition.Pending);
        replica.FenceBlocker = "";
        Start();

        replica = new() { Stage = Stage.Primary, State = "AwaitingPartner" };
        Expect(PromotedCondition.Running);
        replica.State = "Primary";
        Expect(PromotedCondition.Complete);

        simulation.Replicas["client1"] = ReplicaTests.Streaming with { State = "AwaitingPartner", Healthy = false };
        simulation.Now += TimeSpan.FromMinutes(1);
        Expect(PromotedCondition.Complete);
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
        Expect(PromotedCondition.Complete);

        simulation.Cluster = simulation.Cluster with { Status = StatusReport.BuildRejected(simulation.Cluster, [], simulation.Now) };
        replica.Stage = Stage.Streaming;
        simulation.Now += TimeSpan.FromMinutes(1);

        Expect(PromotedCondition.Demoted);
    }

    [Fact]
    public void A_failure_names_fields_and_a_later_failover_takes_no_address()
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
        simulation.Edit(spec => spec with { Version = "0.8.1" });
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

        Expect(promotes ? PromotedCondition.Running : PromotedCondition.StopEtcd, promotes ? "Promote" : "");
    }

    [Fact]
    public void A_mistyped_StatefulSet_fails_before_the_fence()
    {
        simulation.Edit(spec => spec with { ReplicaOf = spec.ReplicaOf! with { StatefulSet = "ectd", Promote = true } });

        Expect(PromotedCondition.Failed);
    }

    [Theory]
    [InlineData("https", true, null, PromotedCondition.Starting)]
    [InlineData("https", false, null, PromotedCondition.Failed)]
    [InlineData("http", true, null, PromotedCondition.Failed)]
    [InlineData("http", false, true, PromotedCondition.Starting)]
    public void The_defaults_lock_no_application_of_an_open_source_out(string scheme, bool hasUsers, bool? enabled, string expected)
    {
        simulation = SimulatedClusters.Empty(spec => spec with
        {
            Version = "0.9.0",
            Auth = new() { EnabledField = enabled },
            ReplicaOf = new() { Endpoints = [$"{scheme}://etcd1:2379"] },
        });
        simulation.Replicas["client1"] = ReplicaTests.Streaming;
        simulation.Access = SimulatedUsers.None with { IsEnabled = hasUsers };
        simulation.Run();

        Ask(true);

        Expect(expected);
        Assert.True(simulation.Cluster.Status.Security!.Users);
    }

    private void Ask(bool promote) => simulation.Edit(spec => spec with { ReplicaOf = spec.ReplicaOf! with { Promote = promote } });

    private void Start()
    {
        Ask(true);
        Assert.Empty(simulation.Plan().Actions);
        Expect(PromotedCondition.Starting);
        Expect(PromotedCondition.Starting, "Start");
    }

    private void Expect(string reason, string step = "") => Assert.Equal((step, reason), (Step(), Promoted?.Reason));

    // Returns what was done for the switchover.
    private string Step()
    {
        request = Promoted is { Status: "Unknown" } ? request : new(RequestState.Unsent);
        var observed = simulation.Observe() with { Switchover = new(replica, etcd) { Request = request } };
        var view = new ClusterView(simulation.Cluster, observed, simulation.Now);
        var plan = Operator.Planning.Planner.Plan(view);
        simulation.Cluster = simulation.Cluster with { Status = StatusReport.Build(view, plan) };
        switch (plan.Actions is [var first, ..] ? first : null)
        {
            case CallReplica call:
                request = call.Call == SwitchoverCall.Start ? new(RequestState.Unknown) : request;
                return $"{call.Call}";
            case PointService point:
                simulation.Execute(point);
                return Move;
            default:
                return "";
        }
    }
}
