using k8s.Models;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Lost claims, disks and hosts of acceptors.</summary>
public sealed class AcceptorLossTests
{
    [Fact]
    public void A_lost_claim_is_replaced_under_the_acceptors_name_each_time()
    {
        var simulation = SimulatedClusters.Changeable();
        foreach (var next in new[] { "paxos-acceptor2-g2", "paxos-acceptor2-g3" })
        {
            simulation.LoseClaim("acceptor2");
            Assert.Equal(("Degraded", "VolumeLost"), (simulation.Status().Phase, simulation.Condition("Degraded").Reason));

            simulation.RunTo(1, 2, 3);

            Assert.Equal(next, simulation.PodOf("acceptor2").Claim);
        }
    }

    [Fact]
    public void The_pod_of_a_claim_that_is_being_deleted_stays_while_it_votes()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Find<V1PersistentVolumeClaim>("paxos-acceptor2-g1").Metadata.DeletionTimestamp = simulation.Now.UtcDateTime;

        Assert.Empty(simulation.Plan().Actions);
        Assert.Contains("kubectl delete pod paxos-acceptor2-0", simulation.Condition("Degraded").Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_quarantined_disk_is_no_voter_gets_one_new_claim_and_stays_labelled()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Acceptors.Quarantined.Add(simulation.PodOf("acceptor3").Disk);
        Assert.Equal((2, "DiskUnusable"), (simulation.Status().Acceptors!.Voting, simulation.Condition("Degraded").Reason));

        simulation.RunTo(1, 2, 3);

        Assert.Equal(
            [
                "The claim paxos-acceptor3-g1 of acceptor3 has a disk that is Quarantined: It does not vote. The empty claim "
                    + "paxos-acceptor3-g2 replaces it.",
                "The acceptors of epoch 1 are acceptor1, acceptor2, acceptor3 with a new disk.",
                "The claim paxos-acceptor3-g1 is not needed any more: kubectl delete pvc paxos-acceptor3-g1 -n prod.",
            ],
            simulation.Done.OfType<AcceptorAction>().Select(step => step.Message));
        Assert.Equal("true", simulation.Find<V1PersistentVolumeClaim>("paxos-acceptor3-g1").GetLabel("paxos.dev/retired"));
    }

    [Fact]
    public void A_volume_that_turns_out_empty_is_left_to_the_clusters_own_delay()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.LoseClaim("acceptor2");
        simulation.RunTo(1, 2, 3);

        simulation.PodOf("acceptor2").IsBlank = true;

        Assert.Equal(("AcceptorBlank", 0), (simulation.Condition("Degraded").Reason, simulation.Plan().Actions.Count));
    }

    [Fact]
    public void Two_lost_of_five_are_one_change()
    {
        var simulation = SimulatedClusters.Changeable(5);
        simulation.LoseClaim("acceptor1");
        simulation.LoseClaim("acceptor4");

        simulation.RunTo(1, 2, 3, 4, 5);

        Assert.Equal(["acceptor1", "acceptor4"], Assert.Single(simulation.Done.OfType<ChangeAcceptors>()).Replace);
    }

    [Fact]
    public void Two_lost_of_three_change_nothing_and_name_the_rescue()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.LoseClaim("acceptor1");
        simulation.Set("acceptor3", PodState.Silent);
        simulation.Done.Clear();

        simulation.Run(5);

        Assert.Empty(simulation.Done);
        Assert.Equal("QuorumLost", simulation.Condition("Degraded").Reason);
        Assert.Contains("kubectl paxos recover", simulation.Condition("Degraded").Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(nameof(PodState.Silent))]
    [InlineData(nameof(PodState.Terminating))]
    [InlineData(nameof(PodState.NoHost))]
    public void A_lost_host_gets_a_successor_after_the_delay(string state)
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Set("acceptor2", Enum.Parse<PodState>(state));
        simulation.PlanAndReport();

        simulation.Now += TimeSpan.FromSeconds(19);
        Assert.Empty(simulation.Plan().Actions);
        simulation.Now += TimeSpan.FromSeconds(1);
        Assert.Equal("HostLost", simulation.Condition("Degraded").Reason);

        simulation.RunTo(1, 12, 3);
        Assert.Empty(simulation.Done.OfType<DeletePod>());
    }

    [Theory]
    [InlineData(nameof(PodState.Starting))]
    [InlineData(nameof(PodState.Crashing))]
    [InlineData(nameof(PodState.NoImage))]
    [InlineData(nameof(PodState.Unheard))]
    public void A_pod_that_another_host_would_not_help_gets_no_successor(string state)
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Set("acceptor2", Enum.Parse<PodState>(state));
        simulation.PlanAndReport();

        simulation.Now += TimeSpan.FromHours(1);

        Assert.Empty(simulation.Plan().Actions);
    }

    [Fact]
    public void A_host_that_is_back_before_the_successor_runs_keeps_its_acceptor()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.WithoutHost.Add("acceptor12");
        simulation.Set("acceptor2", PodState.Silent);
        simulation.Run(5);
        Assert.Equal(PodState.NoHost, simulation.PodOf("acceptor12").State);

        simulation.Set("acceptor2", PodState.Ready);

        simulation.RunTo(1, 2, 3);
        Assert.Empty(simulation.Acceptors.Changes);
    }

    [Theory]
    [InlineData(nameof(PodState.Silent))]
    [InlineData(nameof(PodState.HostLost))]
    [InlineData(nameof(PodState.NoHost))]
    [Trait("Area", "kubernetes")]
    public void An_acceptor_that_was_lost_with_its_host_does_not_follow_its_own_successor(string state)
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.Acceptors.HeldIn = ChangePhase.Started;
        simulation.Set("acceptor2", Enum.Parse<PodState>(state));
        simulation.Run(10);

        simulation.Set("acceptor12", PodState.Silent);
        simulation.Run(5);
        simulation.Acceptors.HeldIn = ChangePhase.Complete;

        simulation.RunTo(1, 22, 3);
    }

    [Fact]
    public void A_successor_whose_host_is_lost_before_it_joins_is_given_up()
    {
        var simulation = SimulatedClusters.Changeable();
        simulation.WithoutHost.Add("acceptor12");
        simulation.Set("acceptor2", PodState.Silent);
        simulation.Run(5);

        // Kubernetes evicts the pods of a lost host, and they never finish stopping.
        simulation.Set("acceptor12", PodState.Terminating);

        simulation.RunTo(1, 22, 3);
    }

    [Fact]
    public void The_policy_wait_only_reports()
    {
        var simulation = SimulatedClusters.Changeable(5);
        simulation.Edit(spec => spec with { Acceptors = spec.Acceptors with { OnDataLoss = new() { Policy = DataLossPolicy.Wait } } });
        simulation.LoseClaim("acceptor1");
        simulation.Set("acceptor2", PodState.Silent);
        simulation.Done.Clear();

        simulation.Run(5);

        Assert.Empty(simulation.Done);
        Assert.Equal(["VolumeLost", "HostLost"], simulation.Plan().Waits.Select(wait => wait.Reason));
    }

    [Theory]
    [InlineData("45s", 45)]
    [InlineData("5m", 300)]
    [InlineData("9999h", 35_996_400)]
    public void The_delay_has_a_unit(string text, int seconds) =>
        Assert.Equal(TimeSpan.FromSeconds(seconds), new DataLossSpec { NodeLossDelay = text }.ParseNodeLossDelay());
}
