using k8s.Models;
using Paxos.Deployment.Changing;
using Paxos.Operator.Planning;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Changes of the acceptors that a user asks for.</summary>
public sealed class AcceptorChangeTests
{
    [Fact]
    public void Three_five_three_five_is_one_change_each_restarts_nobody_and_uses_no_disk_again()
    {
        var simulation = SimulatedClusters.Changeable();

        simulation.Resize(5);
        simulation.RunTo(1, 2, 3, 4, 5);
        Assert.Equal("4", BudgetOf(simulation));
        simulation.Resize(3);
        simulation.RunTo(1, 2, 3);
        Assert.Equal("2", BudgetOf(simulation));
        simulation.Resize(5);
        simulation.RunTo(1, 2, 3, 4, 5);

        Assert.Equal(3, simulation.Acceptors.Changes.Count);
        Assert.Empty(simulation.Done.OfType<DeletePod>());
        Assert.Equal("paxos-acceptor4-g2", simulation.PodOf("acceptor4").Claim);
        Assert.Equal(["paxos-acceptor4-g1", "paxos-acceptor5-g1"], simulation.Status().Acceptors!.RetiredClaims);
    }

    [Fact]
    public void Growing_from_one_restarts_the_pods_that_know_only_that_one_and_shrinking_to_one_restarts_none()
    {
        var simulation = SimulatedClusters.Changeable(1);
        var first = simulation.Pods.Keys.ToList();

        simulation.Resize(3);
        simulation.RunTo(1, 2, 3);
        Assert.All(simulation.Pods.Values, pod => Assert.Equal(3, pod.Setting("acceptors")!.Split(',').Length));
        Assert.Equal("true", simulation.PodOf("acceptor1").Setting("join-only"));
        simulation.Resize(1);
        simulation.RunTo(1);

        Assert.Equal(first, simulation.Done.OfType<DeletePod>().Select(delete => delete.Pod).Order(StringComparer.Ordinal));
        Assert.DoesNotContain(simulation.Objects, made => made.Metadata.Name == "paxos-acceptor");
    }

    [Theory]
    [InlineData(ChangePhase.Decided)]
    [InlineData(ChangePhase.Switched)]
    [InlineData(ChangePhase.Started)]
    [Trait("Area", "slow")]
    public void Until_a_change_is_complete_no_pod_goes_and_the_budget_stays(ChangePhase phase)
    {
        var simulation = SimulatedClusters.Changeable(5);
        var pods = simulation.Pods.Values.Select(pod => pod.Uid).ToList();
        simulation.Acceptors.HeldIn = phase;
        simulation.Resize(1);
        simulation.Edit(spec => spec with { Version = "0.8.1" });

        simulation.Run(8);

        Assert.Equal(pods, simulation.Pods.Values.Select(pod => pod.Uid));
        Assert.Equal(("4", "ChangingAcceptors"), (BudgetOf(simulation), simulation.Status().Phase));
        Assert.Equal(phase.ToString(), simulation.Status().Acceptors!.Change!.Phase);
        simulation.Now += TimeSpan.FromMinutes(10);
        Assert.Contains("trim blocked by learner2", simulation.Condition("Stalled").Message, StringComparison.Ordinal);
        simulation.Acceptors.HeldIn = ChangePhase.Complete;
        simulation.RunTo(1);
    }

    [Fact]
    public void A_leader_of_an_older_epoch_or_of_another_cluster_is_not_believed()
    {
        var simulation = SimulatedClusters.Changeable();
        var old = simulation.Observe().Acceptors!;
        simulation.Resize(5);
        simulation.RunTo(1, 2, 3, 4, 5);
        simulation.Resize(3);

        Assert.All(new[] { old, old with { Epoch = 1, ClusterId = "1111111111111111" }, null }, report =>
            Assert.Empty(Planner.Plan(simulation.Cluster, simulation.Observe() with { Acceptors = report }, simulation.Now).Actions));
    }

    [Fact]
    public void The_unhealthy_leave_first_and_a_resource_that_is_created_again_starts_those_that_stayed()
    {
        var simulation = SimulatedClusters.Changeable(5);
        simulation.Set("acceptor2", PodState.Crashing);
        simulation.Resize(3);
        simulation.RunTo(1, 3, 4);

        simulation.Objects.OfType<V1StatefulSet>().ToList().ForEach(workload => simulation.Remove<V1StatefulSet>(workload.Name()));
        simulation.Pods.Clear();
        simulation.Cluster = simulation.Cluster with { Status = new() };
        simulation.Done.Clear();
        simulation.RunTo(1, 3, 4);

        Assert.Equal(6, simulation.Done.Count);
    }

    [Fact]
    public void Growth_that_finds_no_host_holds_up_neither_repair_nor_update_and_can_be_taken_back()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.WithoutHost.Add("acceptor5");
        simulation.Resize(5);
        simulation.LoseClaim("acceptor2");
        simulation.Edit(spec => spec with { Version = "0.8.1" });

        simulation.Run(30);

        Assert.Equal(["The acceptors of epoch 1 are acceptor1, acceptor2 with a new disk, acceptor3."], simulation.Acceptors.Changes);
        Assert.All(simulation.Pods.Values, pod => Assert.Equal("0.8.1", pod.Version));
        Assert.Contains("is waiting for acceptor5 to respond", simulation.Status().Acceptors!.Change!.Waiting, StringComparison.Ordinal);
        simulation.Resize(3);
        simulation.RunTo(1, 2, 3);
    }

    [Fact]
    public void A_cluster_that_is_resized_while_it_forms_forms_with_its_first_acceptors()
    {
        var simulation = SimulatedClusters.Empty(spec => spec with { Version = "0.8.0" });
        simulation.Execute(simulation.Plan());
        simulation.Resize(5);

        Assert.Empty(simulation.Plan().Actions);
        simulation.RunTo(1, 2, 3, 4, 5);
    }

    [Fact]
    public void An_annotated_claim_moves_its_acceptor_to_a_host_of_its_own_and_again()
    {
        var simulation = SimulatedClusters.Changeable();

        simulation.AskToMove("paxos-acceptor2-g1");
        simulation.RunTo(1, 12, 3);
        var apart = simulation.PodOf("acceptor12").Spec.TopologySpreadConstraints;
        simulation.AskToMove("paxos-acceptor12-g1");
        simulation.RunTo(1, 2, 3);

        Assert.True(Assert.Single(apart) is { TopologyKey: "kubernetes.io/hostname", WhenUnsatisfiable: "DoNotSchedule", MinDomains: > 9 });
        Assert.Equal("paxos-acceptor2-g2", simulation.PodOf("acceptor2").Claim);
        Assert.Empty(simulation.Done.OfType<DeletePod>());
    }

    [Fact]
    public void Another_entry_in_the_list_of_hosts_moves_that_acceptor_and_a_shorter_list_keeps_the_first()
    {
        var simulation = SimulatedClusters.Changeable(5, "a", "b", "c", "d", "e");

        simulation.Resize(3);
        simulation.Edit(spec => spec with { Placement = spec.Placement with { AcceptorNodes = ["a", "f", "c"] } });
        simulation.RunTo(1, 12, 3);

        var hosts = simulation.PodOf("acceptor12").Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution;
        Assert.Equal(["f"], hosts.NodeSelectorTerms[0].MatchExpressions[0].Values);
        Assert.Single(simulation.Acceptors.Changes);
        Assert.Empty(simulation.Done.OfType<DeletePod>());
    }

    [Fact]
    public void Pods_keep_the_hashes_that_operator_0_8_0_gave_them_so_its_upgrade_restarts_none()
    {
        var cluster = Objects.ResourceCase.Stored("minimal");
        var defaults = Api.Samples.Valid(Api.Samples.With("")).Spec;
        var simulation = new SimulatedCluster { Cluster = cluster with { Spec = defaults } };

        simulation.RunTo(1, 2, 3);

        Assert.Equal(
            ["0e392300935a4035", "1527ba6acd0abd45", "21b8f9cf23fd46e4", "4fb7e09963ba0015", "52d61a7bea4d5291", "d5596efe24410d17"],
            simulation.Observe().Pods.Select(pod => pod.GetAnnotation("paxos.dev/template-hash")).Distinct().Order());
    }

    private static string BudgetOf(SimulatedCluster simulation) =>
        simulation.Find<V1PodDisruptionBudget>("paxos-acceptor").Spec.MinAvailable.Value;
}
