using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Nodes that have all roles.</summary>
public sealed class CombinedLayoutTests
{
    private readonly SimulatedCluster simulation = SimulatedClusters.Settled(NodeLayout.Combined);

    [Fact]
    public void The_sample_is_three_pods_with_384_MiB_and_12_GiB_in_all()
    {
        var resources = simulation.Pods.Values.Select(pod => pod.Spec.Containers[0].Resources).ToList();

        Assert.Equal(["512Mi", "512Mi", "512Mi"], resources.Select(one => $"{one.Limits["memory"]}"));
        Assert.Equal(384L << 20, resources.Sum(one => one.Requests["memory"].ToInt64()));
        Assert.Equal(12L << 30, simulation.Objects.OfType<V1PersistentVolumeClaim>().Sum(claim => Claims.RequestOf(claim).ToInt64()));
        Assert.Equal("3/3", simulation.Status().Learners!.Summary);
        Assert.Null(simulation.Status().Find("Advice"));
    }

    [Fact]
    public void An_update_replaces_each_pod_once_and_the_leader_last()
    {
        simulation.Edit(spec => spec with { Version = "0.8.1" });

        simulation.RunTo(1, 2, 3);

        Assert.Equal(["acceptor2", "acceptor3", "acceptor1"], simulation.Done.OfType<DeletePod>().Select(delete => delete.Node));
        Assert.IsType<RequestLeadershipTransfer>(simulation.Done[^2]);
    }

    [Fact]
    public void A_single_node_is_not_restarted_before_the_others_have_joined()
    {
        simulation.Resize(1);
        simulation.RunTo(1);
        simulation.Done.Clear();
        simulation.WithoutHost.Add("acceptor3");

        simulation.Resize(3);
        simulation.Run(10);
        Assert.Empty(simulation.Done.OfType<DeletePod>());

        simulation.Set("acceptor3", PodState.Ready);
        simulation.RunTo(1, 2, 3);
        Assert.All(simulation.Pods.Values, pod => Assert.Equal("2", pod.Setting("trim-copies")));
    }

    [Fact]
    public void Nodes_leave_after_their_leadership_and_only_when_those_that_stay_have_the_store()
    {
        simulation.Resize(5);
        simulation.RunTo(1, 2, 3, 4, 5);
        simulation.Leader = "acceptor5";
        simulation.TrimmedTo = 2_000;
        simulation.Snapshots["acceptor1"] = simulation.Snapshots["acceptor4"] = simulation.Snapshots["acceptor5"] = 2_000;

        simulation.Resize(3);
        simulation.Run(20);
        Assert.Equal(("acceptor1", 5), (simulation.Leader, simulation.Pods.Count));
        Assert.Empty(simulation.Done.OfType<RetireClaim>());

        simulation.Snapshots["acceptor2"] = 2_000;
        simulation.RunTo(1, 2, 3);
        Assert.Empty(simulation.Done.OfType<DeletePod>());
    }

    [Fact]
    public void A_certificate_names_all_roles_and_the_client_service()
    {
        simulation.Edit(spec => spec with { Tls = SecureClusters.ByOperator });

        simulation.RunTo(1, 2, 3);

        Assert.Equal([4, 4, 4], simulation.Loaded("peer-cert-file").Select(one => one.Profile.Uris.Count));
        Assert.All(simulation.Loaded("cert-file"), one => Assert.Contains("paxos-client.prod.svc", one.Profile.Hosts));
    }

    [Theory]
    [InlineData(NodeLayout.Combined, NodeLayout.Separate)]
    [InlineData(NodeLayout.Separate, NodeLayout.Combined)]
    public void The_claims_of_the_other_layout_are_not_adopted(NodeLayout before, NodeLayout after)
    {
        var retained = SimulatedClusters.Settled(before);

        retained.Cluster = retained.Cluster with { Spec = retained.Cluster.Spec with { Layout = after }, Status = new() };

        Assert.Empty(retained.Plan().Actions);
        retained.Expect("Stalled", "True", "LayoutMismatch");
    }
}
