using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Tests.Objects;

namespace Paxos.Operator.Tests.Planning;

/// <summary>What is missing or was changed, disks, scaling.</summary>
public sealed class RepairTests
{
    [Fact]
    [Trait("Area", "slow")]
    public void Every_object_that_is_deleted_is_made_again_but_an_acceptors_claim()
    {
        foreach (var made in SimulatedClusters.Settled().Objects.ToList())
        {
            var simulation = SimulatedClusters.Settled(spec => spec with
            {
                Acceptors = spec.Acceptors with { OnDataLoss = new() { Policy = DataLossPolicy.Wait } },
            });
            var method = typeof(SimulatedCluster).GetMethod(nameof(SimulatedCluster.Remove))!.MakeGenericMethod(made.GetType());
            method.Invoke(simulation, [made.Metadata.Name]);

            var plan = simulation.Plan();

            if (made is V1PersistentVolumeClaim && made.Metadata.Name.Contains("acceptor", StringComparison.Ordinal))
            {
                Assert.Empty(plan.Actions);
                Assert.Equal("VolumeLost", Assert.Single(plan.Waits).Reason);
                Assert.Contains("Restore the volume", plan.Waits[0].Message, StringComparison.Ordinal);
                Assert.Equal("True", simulation.Status().Conditions.Single(condition => condition.Type == "Degraded").Status);
            }
            else
            {
                var apply = Assert.IsType<ApplyObject>(Assert.Single(plan.Actions));
                Assert.Equal((true, made.Metadata.Name), (apply.IsNew, apply.Target.Metadata.Name));
            }
        }
    }

    [Fact]
    public void An_edited_child_is_put_right_and_what_servers_add_is_left_alone()
    {
        var simulation = SimulatedClusters.Settled();
        var service = simulation.Find<V1Service>("paxos-client");
        service.Spec.ClusterIP = "10.0.0.7";
        service.Metadata.Annotations["example.com/added"] = "by somebody";
        Assert.True(simulation.Plan().IsSettled);

        service.Spec.Ports[0].Port = 1;

        Assert.Equal("Service/paxos-client", Assert.Single(simulation.Plan().Actions).Subject);
    }

    [Fact]
    public void A_disk_that_is_not_there_yet_is_reported_before_the_nodes_that_wait_for_its_acceptor()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.Pods["paxos-proposer-1"].Set(PodState.Unready, simulation.Now);
        simulation.Pods["paxos-acceptor1-0"].Set(PodState.NoHost, simulation.Now);
        simulation.Find<V1PersistentVolumeClaim>("paxos-acceptor1-g1").Status.Phase = "Pending";

        var waits = simulation.Plan().Waits;

        Assert.Equal(["ClaimNotBound", "NodeNotReady"], waits.Select(wait => wait.Reason));
        Assert.Contains("kubectl describe pvc paxos-acceptor1-g1", waits[0].Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_diverged_learner_is_a_failure_at_once()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.PodOf("learner1").Set(PodState.Unready, simulation.Now);
        var observed = simulation.Observe();
        var reports = observed.Reports.Select(report => report.Name == "learner1" ? report with { Condition = "Diverged" } : report);

        var plan = Planner.Plan(simulation.Cluster, observed with { Reports = [.. reports] }, simulation.Now);

        Assert.True(Assert.Single(plan.Waits).IsDegraded);
    }

    [Fact]
    public void Objects_that_the_spec_does_not_need_any_more_are_deleted()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.Edit(spec => spec with { NetworkPolicy = new NetworkPolicySpec { Enabled = false } });

        Assert.Equal(
            ["NetworkPolicy/paxos-client", "NetworkPolicy/paxos-nodes"],
            simulation.Plan().Actions.OfType<DeleteObject>().Select(action => action.Subject).Order());
    }

    [Fact]
    public void An_annotation_that_the_spec_does_not_have_any_more_is_removed()
    {
        var annotations = new SortedDictionary<string, string> { ["example.com/balancer"] = "internal" };
        var simulation = SimulatedClusters.Settled(spec => spec with
        {
            Clients = spec.Clients with { Service = spec.Clients.Service with { Annotations = annotations } },
        });
        simulation.Edit(spec => spec with { Clients = spec.Clients with { Service = new ClientServiceSpec() } });

        var apply = Assert.IsType<ApplyObject>(Assert.Single(simulation.Plan().Actions));
        Assert.DoesNotContain("example.com/balancer", apply.Target.Metadata.Annotations.Keys);
    }

    [Fact]
    public void Disks_grow_and_their_pods_start_anew_only_where_the_file_system_needs_it()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.Edit(spec => spec with
        {
            Acceptors = spec.Acceptors with { Storage = spec.Acceptors.Storage with { Size = Paxos.Deployment.Quantity.Parse("20Gi") } },
        });

        Assert.Equal(3, simulation.Plan().Actions.OfType<GrowClaim>().Count());
        simulation.Execute(simulation.Plan());
        Assert.True(simulation.Plan().IsSettled);
        simulation.Find<V1PersistentVolumeClaim>("paxos-acceptor2-g1").Status.Conditions =
            [new V1PersistentVolumeClaimCondition { Type = "FileSystemResizePending", Status = "True" }];
        var delete = Assert.IsType<DeletePod>(Assert.Single(simulation.Plan().Actions));
        Assert.Equal(("acceptor2", "FileSystemResize"), (delete.Node, delete.Reason));
    }

    [Fact]
    public void The_owner_of_a_claim_is_removed_even_if_its_disk_cannot_grow()
    {
        var simulation = SimulatedClusters.Settled(spec => spec with
        {
            Acceptors = spec.Acceptors with { Storage = spec.Acceptors.Storage with { ReclaimPolicy = ReclaimPolicy.Delete } },
        });
        Assert.NotNull(simulation.Find<V1PersistentVolumeClaim>("paxos-acceptor1-g1").Metadata.OwnerReferences);
        simulation.Edit(spec => spec with
        {
            Acceptors = spec.Acceptors with
            {
                Storage = spec.Acceptors.Storage with
                {
                    ReclaimPolicy = ReclaimPolicy.Retain,
                    Size = Paxos.Deployment.Quantity.Parse("20Gi"),
                },
            },
        });

        var first = Assert.IsType<ApplyObject>(simulation.Plan().Actions[0]);

        Assert.Null(first.Target.Metadata.OwnerReferences);
        Assert.Equal("10Gi", ((V1PersistentVolumeClaim)first.Target).Spec.Resources.Requests["storage"].ToString());
    }

    [Fact]
    public void Claims_are_stamped_with_the_clusters_id_and_adopted_by_it()
    {
        var simulation = SimulatedClusters.Settled();
        var claim = simulation.Find<V1PersistentVolumeClaim>("paxos-acceptor1-g1");
        Assert.Equal("00c0ffee00c0ffee", claim.Metadata.Labels[ObjectMetadata.ClusterIdLabel]);

        var again = SimulatedClusters.Empty();
        again.Put(claim);
        var plan = again.Plan();

        Assert.Equal("VolumeLost", plan.Waits[0].Reason);
        Assert.DoesNotContain(plan.Actions, action => action.Subject.Contains("acceptor2-g1", StringComparison.Ordinal));
    }

    [Fact]
    public void No_cluster_is_formed_beside_the_learners_claims_of_another()
    {
        var again = SimulatedClusters.Empty();
        again.Put(SimulatedClusters.Settled().Find<V1PersistentVolumeClaim>("data-paxos-learner-1"));

        var plan = again.Plan();

        Assert.Empty(plan.Actions);
        Assert.Contains("data-paxos-learner-1", plan.Waits.Single().Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_network_policies_admit_the_operator_only_from_its_own_namespace()
    {
        var world = SimulatedClusters.Empty();

        var plan = Operator.Planning.Planner.Plan(world.Cluster, world.Observe() with { OperatorNamespace = "system" }, world.Now);

        var peer = plan.Actions.OfType<ApplyObject>().Select(apply => apply.Target).OfType<V1NetworkPolicy>().First().Spec.Ingress[0]
            .FromProperty[1];
        Assert.Equal(new("kubernetes.io/metadata.name", "system"), peer.NamespaceSelector.MatchLabels.Single());
    }

    [Fact]
    public void The_founding_pods_only_join_at_their_next_start_and_are_not_replaced_for_that()
    {
        var simulation = SimulatedClusters.Settled();

        var founders = simulation.Pods.Values.Where(pod => pod.Role == NodeNames.Acceptor).Select(pod => pod.ToPod()).ToList();

        Assert.Equal(
            ["true", "true", "true"],
            founders.Select(pod => ContainerEnvironment.Of(pod.Spec.Containers[0], pod.Name(), metadata: pod.Metadata)
                .GetValueOrDefault("PAXOS_JOIN_ONLY")));
        Assert.Empty(simulation.Done.OfType<DeletePod>());
    }

    [Fact]
    public void Nothing_is_changed_where_disks_of_two_clusters_are_found()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.Find<V1PersistentVolumeClaim>("paxos-acceptor1-g1").Metadata.Labels[ObjectMetadata.ClusterIdLabel] = "1111111111111111";
        simulation.Remove<V1Service>("paxos-client");
        Assert.Equal(("ClusterIdMismatch", 0), (simulation.Plan().Waits.Single().Reason, simulation.Plan().Actions.Count));
        Assert.Equal("Stalled", simulation.Status().Phase);
    }

    [Fact]
    public void Learners_go_one_by_one_and_only_when_those_that_stay_hold_what_acceptors_forgot()
    {
        var simulation = SimulatedClusters.Settled(spec => spec with { Learners = spec.Learners with { Replicas = 3 } });
        simulation.TrimmedTo = 900;
        simulation.Snapshots["learner1"] = 800;
        simulation.Edit(spec => spec with { Learners = spec.Learners with { Replicas = 1 } });

        simulation.Execute(simulation.Plan());
        Assert.Equal(3, simulation.Find<V1StatefulSet>("paxos-learner").Spec.Replicas);
        Assert.Contains(
            "has a snapshot only up to slot 800, but the acceptors have trimmed their log up to slot 900",
            simulation.Plan().Waits.Single().Message,
            StringComparison.Ordinal);
        simulation.Snapshots["learner1"] = 900;
        simulation.Execute(simulation.Plan());
        Assert.Equal(2, simulation.Find<V1StatefulSet>("paxos-learner").Spec.Replicas);
        Assert.Equal("learners", simulation.Plan().Waits.Single(wait => wait.Reason == "LearnersStay").Subject);
        simulation.Run();
        Assert.Equal(["learner1"], simulation.Pods.Values.Where(pod => pod.Role == "learner").Select(pod => pod.Node));
        Assert.NotNull(simulation.Find<V1PersistentVolumeClaim>("data-paxos-learner-3"));
    }

    [Fact]
    public void A_deleted_resource_is_left_to_garbage_collection()
    {
        var simulation = SimulatedClusters.Settled();
        simulation.Cluster = simulation.Cluster with { Metadata = simulation.Cluster.Metadata with { DeletionTimestamp = simulation.Now } };
        simulation.Remove<V1Service>("paxos-client");

        Assert.Empty(simulation.Plan().Actions);
        Assert.Equal("Deleting", simulation.Status().Phase);
    }

    [Fact]
    [Trait("Area", "slow")]
    public void Every_wait_has_a_deadline_after_which_it_is_a_persons_turn()
    {
        foreach (var state in Enum.GetValues<PodState>().Where(state => state != PodState.Ready))
        {
            var simulation = SimulatedClusters.Settled();
            simulation.Set("client1", state);
            simulation.PlanAndReport();
            Assert.NotEqual("Stalled", simulation.Status().Phase);

            simulation.Now += TimeSpan.FromMinutes(11);

            Assert.Equal("Stalled", simulation.Status().Phase);
            Assert.DoesNotContain(simulation.Status().Conditions, condition => condition.Type == "Reconciling");
        }
    }
}
