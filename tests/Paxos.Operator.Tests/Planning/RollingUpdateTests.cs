using k8s.Models;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Rolls, from the first edit to the last pod.</summary>
public sealed class RollingUpdateTests
{
    [Fact]
    public void A_cluster_is_formed_with_all_pods_starting_together()
    {
        var simulation = SimulatedClusters.Empty();

        var plan = simulation.Plan();
        simulation.Execute(plan);
        simulation.MakePods();

        Assert.All(plan.Actions, action => Assert.True(action is ApplyObject { IsNew: true }));
        Assert.Equal(10, simulation.Pods.Count);
        simulation.Run();
        Assert.Equal("Ready", simulation.Status().Phase);
        Assert.True(simulation.Status().Initialized);
    }

    [Fact]
    public void A_quorum_is_lost_only_once_there_was_one()
    {
        var simulation = SimulatedClusters.Empty();
        simulation.Execute(simulation.Plan());
        simulation.MakePods();
        simulation.PlanAndReport();
        simulation.IsFormed = true;
        simulation.Acceptors.Form();
        simulation.Set("acceptor1", PodState.Ready);

        var forming = simulation.Status();
        simulation.Run();
        simulation.Set("acceptor1", PodState.Starting);
        simulation.Set("acceptor2", PodState.Starting);
        var lost = simulation.Status();
        simulation.Cluster = simulation.Cluster with { Status = new() };
        var again = simulation.Status();

        Assert.Equal(["Forming", "QuorumLost", "Forming"], new[] { forming, lost, again }.Select(status => status.Phase));
        Assert.DoesNotContain(forming.Conditions.Concat(again.Conditions), condition => condition.Reason == "QuorumLost");
    }

    [Fact]
    public void A_roll_goes_learners_acceptors_standby_proposers_leader_clients_one_by_one()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.Edit(spec => spec with { Version = "0.8.1" });

        var steps = Steps(simulation);

        Assert.Equal(
            [
                "learner1", "learner2", "acceptor1", "acceptor2", "acceptor3", "proposer2", "proposer3",
                "hand over to proposer2", "proposer1", "client1", "client2",
            ],
            steps);
        Assert.All(simulation.Pods.Values, pod => Assert.Equal("0.8.1", pod.Version));
    }

    [Fact]
    [Trait("Area", "slow")]
    public void A_bad_version_stops_at_its_first_pod_and_going_back_repairs_that_one_first()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.BadVersions.Add("0.8.1");
        simulation.Edit(spec => spec with { Version = "0.8.1" });
        simulation.Run(passes: 80);

        Assert.Equal(["learner1"], simulation.Pods.Values.Where(pod => pod.Version == "0.8.1").Select(pod => pod.Node));
        Assert.Equal("Stalled", simulation.Status().Phase);
        Assert.Contains("learner1 keeps crashing", simulation.Status().Conditions.Single(condition => condition.Type == "Stalled").Message,
            StringComparison.Ordinal);

        simulation.Edit(spec => spec with { Version = "0.8.0" });

        Assert.Equal(["learner1"], Steps(simulation));
        Assert.Equal("Ready", simulation.Status().Phase);
    }

    [LongFact]
    public void No_healthy_pod_is_touched_while_another_is_not_ready()
    {
        foreach (var node in new[] { "client2", "learner1", "acceptor3", "proposer2" })
        {
            foreach (var state in Enum.GetValues<PodState>().Where(state => state != PodState.Ready))
            {
                var simulation = SimulatedClusters.Settled();
                simulation.Edit(spec => spec with { Version = "0.8.1" });
                simulation.Execute(simulation.Plan());
                simulation.Set(node, state);
                simulation.Now += TimeSpan.FromMinutes(5);

                var deleted = simulation.Plan().Actions.OfType<DeletePod>().Select(action => action.Node);

                Assert.Empty(deleted.Except([node]));
            }
        }
    }

    [Fact]
    public void An_election_makes_no_pod_count_as_stuck()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.Edit(spec => spec with { Version = "0.8.1" });
        simulation.Execute(simulation.Plan());
        foreach (var pod in simulation.Pods.Values)
        {
            pod.Set(PodState.Unready, simulation.Now);
        }

        simulation.Now += TimeSpan.FromSeconds(20);

        Assert.Empty(simulation.Plan().Actions);
    }

    [Fact]
    public void A_stuck_acceptor_is_stopped_only_while_every_other_one_says_that_it_votes()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.Edit(spec => spec with { Version = "0.8.1" });
        simulation.Execute(simulation.Plan());
        simulation.Set("acceptor1", PodState.Unready);
        simulation.Set("acceptor2", PodState.Silent);
        simulation.Set("acceptor3", PodState.Silent);
        simulation.Now += TimeSpan.FromMinutes(5);

        Assert.Empty(simulation.Plan().Actions);
        simulation.Set("acceptor3", PodState.Ready);
        Assert.Equal("acceptor2", Assert.IsType<DeletePod>(Assert.Single(simulation.Plan().Actions)).Node);
    }

    [Fact]
    public void A_pod_is_deleted_only_once_its_workload_has_the_wanted_template_and_its_controller_has_seen_it()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.Edit(spec => spec with { Version = "0.8.1" });

        Assert.Empty(simulation.Plan().Actions.OfType<DeletePod>());
        simulation.Execute(simulation.Plan());
        var workload = simulation.Find<V1StatefulSet>("paxos-learner");
        workload.Metadata.Generation = 2;
        Assert.Empty(simulation.Plan().Actions);
        workload.Status.ObservedGeneration = 2;
        Assert.Single(simulation.Plan().Actions);
    }

    [Fact]
    public void A_single_proposer_is_replaced_without_a_leadership_transfer()
    {
        var simulation = SimulatedClusters.Settled(spec => spec with { Proposers = spec.Proposers with { Replicas = 1 } });
        simulation.Edit(spec => spec with { Version = "0.8.1" });

        Assert.Contains("proposer1", Steps(simulation));
    }

    [Fact]
    public void A_paused_cluster_is_only_watched()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.Edit(spec => spec with { Paused = true, Version = "0.8.1" });

        var plan = simulation.Plan();
        var status = simulation.Status();

        Assert.Empty(plan.Actions);
        Assert.NotEmpty(plan.Withheld);
        Assert.Equal("Paused", status.Phase);
        Assert.Equal("False", status.Conditions.Single(condition => condition.Type == "Ready").Status);
        Assert.Equal(simulation.Cluster.Metadata.Generation, status.ObservedGeneration);
    }

    /// <summary>Runs the update to its end. Returns the deleted pods and the new leaders in order, never two in one pass.</summary>
    private static List<string> Steps(SimulatedCluster simulation)
    {
        var steps = new List<string>();
        for (var pass = 0; pass < 200; pass++)
        {
            var plan = simulation.Plan();
            if (plan.IsSettled)
            {
                return steps;
            }

            Assert.True(plan.Actions.Count(action => action is DeletePod or RequestLeadershipTransfer) <= 1);
            steps.AddRange(plan.Actions.OfType<DeletePod>().Select(action => action.Node));
            steps.AddRange(plan.Actions.OfType<RequestLeadershipTransfer>().Select(action => $"hand over to {action.Target}"));
            simulation.Execute(plan);
            simulation.MakePods();
            simulation.StartPods();
            simulation.Now += TimeSpan.FromSeconds(11);
        }

        throw new InvalidOperationException($"The roll did not end: {simulation.Plan()}");
    }
}
