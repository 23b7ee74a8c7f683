using Paxos.Deployment.Changing;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Issuing;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Tests.Planning;

/// <summary>An answer that the operator did not get never counts as "no".</summary>
public sealed class MissingAnswerTests
{
    [Fact]
    public void No_node_with_a_disk_is_removed_while_no_client_node_tells_whether_the_data_is_there()
    {
        var simulation = SimulatedClusters.Settled(
            spec => spec with { Acceptors = spec.Acceptors with { Replicas = 5 }, Learners = spec.Learners with { Replicas = 3 } });
        simulation.Mode = "Copying";
        simulation.PodsWith("client").ForEach(pod => pod.Set(PodState.Unheard, simulation.Now));
        simulation.Edit(
            spec => spec with { Acceptors = spec.Acceptors with { Replicas = 3 }, Learners = spec.Learners with { Replicas = 2 } });

        simulation.Run(10);

        Assert.Equal((0, 3), (simulation.Acceptors.Changes.Count, simulation.PodsWith("learner").Count));
        Assert.Equal(2, simulation.Plan().Waits.Count(wait => wait.Message.Contains("restore or", StringComparison.Ordinal)));
        Assert.Null(ArchivedSecrets.FindLearner(new ClusterView(simulation.Cluster, simulation.Observe(), simulation.Now)));
    }

    [Fact]
    public void No_pod_is_replaced_during_a_change_of_a_disk_whose_report_the_leader_has_not_given()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Acceptors.HeldIn = ChangePhase.Started;
        simulation.LoseClaim("acceptor2");
        simulation.Run(15);
        Assert.Equal(ChangePhase.Started, simulation.Acceptors.Phase);
        simulation.Edit(spec => spec with { Version = "0.8.1" });
        simulation.Run(3);

        var plan = Planner.Plan(simulation.Cluster, simulation.Observe() with { Acceptors = null }, simulation.Now);

        Assert.Empty(plan.Actions.OfType<DeletePod>());
    }

    [Fact]
    public void An_acceptor_that_votes_for_the_leader_is_not_taken_for_stopped_because_it_is_silent_and_its_kubelet_lags()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Edit(spec => spec with { Version = "0.8.1" });
        simulation.Execute(simulation.Plan());
        var voting = simulation.Observe().Acceptors;
        simulation.Set("acceptor1", PodState.Crashing);

        var plan = Planner.Plan(simulation.Cluster, simulation.Observe() with { Acceptors = voting }, simulation.Now);

        Assert.Empty(plan.Actions.OfType<DeletePod>());
        Assert.Equal("acceptor1", Assert.Single(simulation.Plan().Actions.OfType<DeletePod>()).Node);
    }

    [Fact]
    public void The_last_learner_that_responds_is_not_replaced_on_the_word_of_the_other_ones_kubelet()
    {
        var simulation = SimulatedClusters.Settled(NodeLayout.Separate);
        simulation.Set("learner2", PodState.Unheard);
        simulation.PlanAndReport();
        simulation.Now += TimeSpan.FromMinutes(11);
        simulation.Edit(spec => spec with { Version = "0.8.1" });

        simulation.Run(30);

        Assert.Equal(["learner1", "learner2"], simulation.Pods.Values.Where(pod => pod.Version != "0.8.1").Select(pod => pod.Node));
    }
}
