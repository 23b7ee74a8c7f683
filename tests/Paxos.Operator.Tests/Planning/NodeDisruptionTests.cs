using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Which nodes are never stopped: those that only do not respond to the operator, and those that the quorum needs.</summary>
public sealed class NodeDisruptionTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait("Area", "kubernetes")]
    public void Ready_nodes_that_do_not_respond_to_the_operator_are_never_deleted(bool wasEverHeard)
    {
        var simulation = SimulatedClusters.Settled();
        if (!wasEverHeard)
        {
            simulation.Cluster = simulation.Cluster with { Status = new ClusterStatus() };
            foreach (var claim in simulation.Objects.OfType<V1PersistentVolumeClaim>())
            {
                claim.Metadata.Labels.Remove("paxos.dev/cluster-id");
            }
        }

        SetAll(simulation, PodState.Unheard);
        simulation.Edit(spec => spec with { Version = "0.8.1" });
        for (var pass = 0; pass < 60; pass++)
        {
            var plan = simulation.PlanAndReport();
            Assert.DoesNotContain(plan.Actions, action => action is DeletePod or RequestLeadershipTransfer);
            simulation.Execute(plan);
            simulation.Now += TimeSpan.FromMinutes(1);
        }

        var quorum = Find(simulation, "QuorumAvailable");
        Assert.Equal(("Unknown", "NodeNotHeard"), (quorum.Status, quorum.Reason));
        Assert.Contains("port 8000", quorum.Message, StringComparison.Ordinal);
        Assert.Contains("network policies", quorum.Message, StringComparison.Ordinal);
        Assert.Equal("Unknown", Find(simulation, "Ready").Status);
        Assert.Equal("Stalled", simulation.Status().Phase);
        SetAll(simulation, PodState.Ready);
        simulation.Run();
        Assert.Equal("Ready", simulation.Status().Phase);
        Assert.All(simulation.Pods.Values, pod => Assert.Equal("0.8.1", pod.Version));
    }

    [Fact]
    public void A_node_that_is_not_heard_for_a_moment_after_days_of_peace_needs_nobody_yet()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.PlanAndReport();
        simulation.Now += TimeSpan.FromDays(3);
        simulation.PodOf("client1").Set(PodState.Unheard, simulation.Now - TimeSpan.FromDays(2));

        Assert.DoesNotContain(
            simulation.Status().Conditions, condition => condition is { Type: "Stalled" } or { Type: "Degraded", Status: "True" });
        Assert.Equal("True", Find(simulation, "QuorumAvailable").Status);
    }

    [Theory]
    [InlineData("acceptor5")]
    [InlineData("proposer3")]
    public void A_node_that_falls_silent_late_in_an_update_holds_it_up_for_ten_minutes_of_its_own(string silent)
    {
        var simulation = SimulatedClusters.Settled(spec => spec with { Acceptors = spec.Acceptors with { Replicas = 5 } });
        simulation.Edit(spec => spec with { Version = "0.8.1" });
        simulation.Run(3);
        simulation.Now += TimeSpan.FromHours(1);
        simulation.Done.Clear();

        // Its pod has been ready for long, and Kubernetes has not noticed anything yet.
        simulation.PodOf(silent).Set(PodState.Unheard, simulation.Now - TimeSpan.FromHours(1));
        simulation.Run(3);
        Assert.Empty(simulation.Done.OfType<DeletePod>());

        simulation.Now += TimeSpan.FromMinutes(10);
        simulation.Run(20);
        Assert.Equal([silent], simulation.Pods.Values.Where(pod => pod.Version != "0.8.1").Select(pod => pod.Node));
    }

    [Fact]
    public void A_node_that_answers_runs_whatever_its_kubelet_says()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.Edit(spec => spec with { Version = "0.8.1" });
        simulation.Execute(simulation.Plan());
        var seen = simulation.Observe();
        foreach (var pod in seen.Pods.Where(pod => pod.Metadata.Name.Contains("acceptor", StringComparison.Ordinal)))
        {
            pod.Status.ContainerStatuses = [new V1ContainerStatus
            {
                Name = "node", State = new V1ContainerState { Waiting = new V1ContainerStateWaiting { Reason = "CrashLoopBackOff" } },
            }];
            pod.Status.Conditions[0].Status = "False";
        }

        var plan = Paxos.Operator.Planning.Planner.Plan(simulation.Cluster, seen, simulation.Now);

        Assert.InRange(plan.Actions.OfType<DeletePod>().Count(), 0, 1);
    }

    [Fact]
    [Trait("Area", "slow")]
    public void With_a_lost_acceptor_a_new_version_reaches_every_node_that_the_quorum_can_do_without()
    {
        var simulation = WithLostAcceptor(acceptors: 3, "acceptor3");

        Run(simulation);

        Assert.Equal(
            ["acceptor1", "acceptor2", "acceptor3"],
            simulation.Pods.Values.Where(pod => pod.Version != "0.8.1").Select(pod => pod.Node).Order(StringComparer.Ordinal));
        var waits = simulation.Plan().Waits;
        Assert.Equal(["VolumeLost", "NoQuorumWithoutIt", "NoQuorumWithoutIt"], waits.Select(wait => wait.Reason));
        Assert.Contains("the other voting acceptors would not be a quorum", waits[1].Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Area", "slow")]
    public void With_one_of_five_acceptors_lost_the_other_four_are_replaced_one_by_one()
    {
        var simulation = WithLostAcceptor(acceptors: 5, "acceptor2");

        Run(simulation);

        Assert.Equal(["acceptor2"], simulation.Pods.Values.Where(pod => pod.Version != "0.8.1").Select(pod => pod.Node));
    }

    [Theory]
    [InlineData("acceptor3", nameof(PodState.Unready), 0)]
    [LongInlineData("acceptor2", nameof(PodState.Crashing), 2)]
    [LongInlineData("proposer2", nameof(PodState.NoHost), 0)]
    [InlineData("client2", nameof(PodState.Silent), 1)]
    [Trait("Area", "slow")]
    public void What_was_broken_before_is_replaced_first_and_holds_the_rest_up_for_a_while_only(string broken, string how, int left)
    {
        var state = Enum.Parse<PodState>(how);
        var simulation = SimulatedClusters.Settled();
        simulation.Set(broken, state);
        simulation.Now += TimeSpan.FromHours(1);
        simulation.Edit(spec => spec with { Version = "0.8.1" });
        var order = new List<string>();
        for (var pass = 0; pass < 110; pass++)
        {
            var plan = simulation.PlanAndReport();
            CheckQuorum(simulation, plan);
            order.AddRange(plan.Actions.OfType<DeletePod>().Select(delete => delete.Node));
            simulation.Execute(plan);
            simulation.MakePods();
            foreach (var pod in simulation.Pods.Values.Where(pod => pod.State == PodState.Starting))
            {
                pod.Set(pod.Node == broken ? state : PodState.Ready, simulation.Now);
            }

            simulation.Now += TimeSpan.FromSeconds(11);
        }

        Assert.Equal(broken, order[0]);
        var old = simulation.Pods.Values.Where(pod => pod.Version != "0.8.1").Select(pod => pod.Node).ToList();

        // Two voters of three and the last ready client are needed. An acceptor that is not ready may still vote.
        Assert.Equal(left, old.Count);
        Assert.All(old, node => Assert.Contains(simulation.Plan().Waits, wait => wait.Subject == node));
    }

    private static SimulatedCluster WithLostAcceptor(int acceptors, string lost)
    {
        var simulation = SimulatedClusters.Settled(spec => spec with
        {
            Acceptors = spec.Acceptors with { Replicas = acceptors, OnDataLoss = new() { Policy = DataLossPolicy.Wait } },
        });
        simulation.Remove<V1PersistentVolumeClaim>($"paxos-{lost}-g1");
        simulation.Set(lost, PodState.NoHost);
        simulation.Now += TimeSpan.FromSeconds(30);
        simulation.PlanAndReport();
        simulation.Edit(spec => spec with { Version = "0.8.1" });
        return simulation;
    }

    private static void Run(SimulatedCluster simulation)
    {
        for (var pass = 0; pass < 100; pass++)
        {
            var plan = simulation.PlanAndReport();
            CheckQuorum(simulation, plan);
            simulation.Execute(plan);
            simulation.MakePods();
            simulation.StartPods();
            simulation.Now += TimeSpan.FromSeconds(11);
        }
    }

    private static void CheckQuorum(SimulatedCluster simulation, Plan plan)
    {
        var taken = plan.Actions.OfType<DeletePod>().Select(delete => delete.Node).ToHashSet();
        if (taken.Count == 0)
        {
            return;
        }

        var view = new ClusterView(simulation.Cluster, simulation.Observe(), simulation.Now);
        Assert.True(
            view.Acceptors.Count(node => node.IsVoting && !taken.Contains(node.Identity.Name)) >= view.Majority
                || !view.Acceptors.Any(node => node.IsVoting && taken.Contains(node.Identity.Name)),
            $"{string.Join(", ", taken)} take the quorum.");
    }

    private static void SetAll(SimulatedCluster simulation, PodState state)
    {
        foreach (var pod in simulation.Pods.Values)
        {
            pod.Set(state, simulation.Now);
        }
    }

    private static StatusCondition Find(SimulatedCluster simulation, string type) =>
        simulation.Status().Conditions.Single(condition => condition.Type == type);
}
