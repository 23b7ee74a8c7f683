using k8s.Models;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Hosts that are lost, cordoned and drained, for every role.</summary>
[Trait("Area", "slow")]
public sealed class LostHostTests
{
    [Theory]
    [InlineData("proposer2")]
    [InlineData("client1")]
    public void A_pod_without_a_disk_is_deleted_by_force_after_the_delay(string node)
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Set(node, PodState.HostLost);

        Assert.Equal(("HostLost", 0), (simulation.Condition("Degraded").Reason, simulation.Plan().Actions.Count));
        simulation.RunTo(1, 2, 3);

        var deleted = Assert.Single(simulation.Done.OfType<DeletePod>());
        Assert.Equal((node, true), (deleted.Node, deleted.IsForced));
    }

    [Fact]
    public void A_learner_has_a_stand_in_until_it_is_back_and_keeps_its_pod_and_claim()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Set("learner1", PodState.HostLost);

        simulation.Run(5);

        Assert.Equal(PodState.Ready, simulation.PodOf("learner3").State);
        var message = simulation.Condition("Degraded").Message;
        Assert.Contains("kubectl delete pvc data-paxos-learner-1", message, StringComparison.Ordinal);
        Assert.Empty(simulation.Done.OfType<DeletePod>());

        // It has caught up from a log, and an idle cluster gives it no reason for a snapshot.
        simulation.TrimmedTo = 900;
        simulation.Snapshots["learner1"] = 100;
        simulation.Set("learner1", PodState.Ready);
        simulation.RunTo(1, 2, 3);
        Assert.Equal(2, simulation.Pods.Values.Count(pod => pod.Role == "learner"));
        Assert.Equal(["data-paxos-learner-3"], simulation.Status().Learners!.RetiredClaims!);

        simulation.Edit(spec => spec with { Learners = spec.Learners with { Replicas = 3 } });
        simulation.RunTo(1, 2, 3);
        Assert.Null(simulation.Find<V1PersistentVolumeClaim>("data-paxos-learner-3").GetLabel("paxos.dev/retired"));
    }

    [Fact]
    public void The_host_of_all_learners_may_not_fail_and_its_loss_gives_no_advice_to_delete_them()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Sentence = "serves, and 1 may fail";
        simulation.PodsWith("learner").ForEach(pod => pod.Host = "h1");
        Assert.Equal("serves, none may fail: learner1 and learner2 share the host h1", simulation.Status().Service);
        simulation.Expect("Advice", "True", "HostShared");

        simulation.PodsWith("learner").ForEach(pod => pod.Set(PodState.HostLost, simulation.Now));
        simulation.WithoutHost.UnionWith(["learner3", "learner4"]);
        simulation.Run(5);

        simulation.Expect("Degraded", "True", "keep its claim and bring the host back");
        Assert.DoesNotContain("delete", StatusJson.Write(simulation.Status()).ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_policy_wait_replaces_no_role()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Edit(spec => spec with { Acceptors = spec.Acceptors with { OnDataLoss = new() { Policy = DataLossPolicy.Wait } } });
        simulation.Set("learner1", PodState.HostLost);
        simulation.Set("client1", PodState.HostLost);
        simulation.Done.Clear();

        simulation.Run(5);

        Assert.Empty(simulation.Done);
        Assert.Equal(["HostLost", "HostLost"], simulation.Plan().Waits.Select(wait => wait.Reason));
    }

    [Fact]
    public void A_node_that_the_others_hear_is_not_lost_whatever_Kubernetes_says()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Set("client1", PodState.HostLost);
        var observed = simulation.Observe();
        var alive = SampleReports.Member("client1", "Alive");
        observed = observed with { Reports = [.. observed.Reports.Select(report => report with { Members = [alive] })] };

        Assert.Empty(Operator.Planning.Planner.Plan(simulation.Cluster, observed, simulation.Now + TimeSpan.FromHours(1)).Actions);
    }

    [Theory]
    [InlineData("acceptor2", "were unschedulable", 10)]
    [InlineData("acceptor2", "had untolerated taint {karpenter.sh/disrupted: }", 3)]
    [InlineData("acceptor2", "had untolerated taint {ToBeDeletedByClusterAutoscaler: 1798554742}", 3)]
    [InlineData("acceptor2", "had untolerated taint(s)", 3)]
    [InlineData("learner1", "were unschedulable", 10)]
    public void A_drained_host_is_waited_for_but_not_for_ever(string node, string drain, int minutes)
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Pods.Remove(simulation.PodOf(node).Name);
        simulation.MakePods();
        simulation.Set(node, PodState.Cordoned);
        simulation.PodOf(node).Drain = drain;
        simulation.PlanAndReport();

        simulation.Now += TimeSpan.FromMinutes(minutes - 1);
        Assert.Empty(simulation.Plan().Actions);
        simulation.Now += TimeSpan.FromMinutes(1);
        simulation.PlanAndReport();
        simulation.Now += TimeSpan.FromMinutes(1);
        Assert.NotEmpty(simulation.Plan().Actions);
    }

    [Theory]
    [InlineData("acceptor2", true)]
    [InlineData("acceptor2", false)]
    [InlineData("learner1", true)]
    public void A_node_whose_host_is_uncordoned_has_time_to_start(string node, bool isStillTainted)
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Pods.Remove(simulation.PodOf(node).Name);
        simulation.MakePods();
        simulation.Set(node, PodState.Cordoned);
        simulation.PlanAndReport();
        simulation.Now += TimeSpan.FromMinutes(1);

        simulation.Set(node, isStillTainted ? PodState.NoHost : PodState.Silent);

        Assert.Empty(simulation.Plan().Actions);
    }

    [Theory]
    [InlineData("acceptor2", "acceptor12")]
    [InlineData("learner1", "learner3")]
    public void A_cordon_is_still_named_when_the_host_counts_as_lost(string node, string successor)
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.WithoutHost.Add(successor);
        simulation.Set(node, PodState.Cordoned);
        simulation.Now += TimeSpan.FromMinutes(10);

        simulation.Run(5);

        var wait = simulation.Plan().Waits.Single(wait => wait.Subject == node);
        Assert.Equal(Reasons.HostLost, wait.Reason);
        Assert.Contains("kubectl uncordon", wait.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_successor_gets_no_pod_while_a_member_is_between_two_pods_but_waits_a_minute_at_most()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Edit(spec => spec with { Acceptors = spec.Acceptors with { OnDataLoss = new() { NodeLossDelay = "5m" } } });
        simulation.Set("acceptor1", PodState.Terminating);
        simulation.AskToMove("paxos-acceptor2-g1");

        simulation.Run(5);
        Assert.DoesNotContain(simulation.Pods.Values, pod => pod.Node == "acceptor12");
        simulation.Run(2);
        Assert.Contains(simulation.Pods.Values, pod => pod.Node == "acceptor12");
    }

    [Fact]
    public void No_learner_is_evicted_during_a_change_and_one_that_was_evicted_before_gets_a_stand_in()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Acceptors.HeldIn = ChangePhase.Started;
        simulation.Set("learner2", PodState.Cordoned);
        simulation.AskToMove("paxos-acceptor2-g1");

        simulation.Run(8);

        Assert.Equal(("0", PodState.Ready), (Budget(), simulation.PodOf("learner3").State));
        simulation.Acceptors.HeldIn = ChangePhase.Complete;
        simulation.Set("learner2", PodState.Ready);
        simulation.RunTo(1, 12, 3);
        Assert.Equal("1", Budget());

        string Budget() => simulation.Find<V1PodDisruptionBudget>("paxos-learner").Spec.MaxUnavailable.Value;
    }

    [Theory]
    [InlineData(1, 3, false)]
    [LongInlineData(3, 5, false)]
    [InlineData(3, 5, true)]
    [LongInlineData(3, 7, true)]
    public void A_growth_that_finds_no_host_restarts_nobody(int from, int to, bool hasMoved)
    {
        var simulation = SimulatedClusters.Changeable(from);
        if (hasMoved)
        {
            simulation.AskToMove("paxos-acceptor2-g1");
            simulation.RunTo(1, 12, 3);
        }

        simulation.WithoutHost.Add($"acceptor{to}");
        simulation.Resize(to);
        simulation.Run(70);
        simulation.Resize(from);
        simulation.Run();

        Assert.Empty(simulation.Done.OfType<DeletePod>());
    }
}
