using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Tests.Planning;

/// <summary>A new cluster's defaults fit together, and an existing cluster keeps those that it was founded with.</summary>
public sealed class DefaultTests
{
    [Theory]
    [InlineData(1, 2)]
    [InlineData(3, 2)]
    [InlineData(5, 3)]
    [InlineData(7, 4)]
    public void Learners_follow_from_the_acceptors(int acceptors, int learners)
    {
        var simulation = Found("0.9.0", acceptors);

        Assert.Equal(learners, simulation.PodsWith("learner").Count);
        Assert.All(simulation.Pods.Values, pod => Assert.Equal((null, null), (pod.Setting("trim-copies"), pod.Setting("quota-mebibytes"))));
        Assert.Equal(("1Gi 1Gi", "256Mi 512Mi"), (MemoryOf(simulation, "learner1"), MemoryOf(simulation, "acceptor1")));
        Assert.DoesNotContain("quota", simulation.Status().Find("Advice")?.Message ?? "", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, null, "1Gi 1Gi")]
    [InlineData("256Mi", null, "256Mi 1Gi")]
    [InlineData("4Gi", null, "4Gi 4Gi")]
    [InlineData(null, "512Mi", "512Mi 512Mi")]
    [InlineData(null, "2Gi", "2Gi 2Gi")]
    public void Request_and_limit_fit_each_other(string? request, string? limit, string expected)
    {
        var resources = new ResourcesSpec
        {
            Requests = new() { Memory = request is null ? null : Quantity.Parse(request) },
            Limits = new() { Memory = limit is null ? null : Quantity.Parse(limit) },
        };

        var simulation = SimulatedClusters.Settled(
            NodeLayout.Combined, spec => spec with { Version = "0.9.0", Acceptors = spec.Acceptors with { Resources = resources } });

        Assert.Equal(expected, MemoryOf(simulation, "acceptor1"));
    }

    [Fact]
    public void More_acceptors_bring_a_learner_and_restart_nobody()
    {
        var simulation = Found("0.9.0", acceptors: 3);

        simulation.Resize(5);
        simulation.RunTo(1, 2, 3, 4, 5);

        Assert.Equal(3, simulation.PodsWith("learner").Count);
        Assert.Empty(simulation.Done.OfType<DeletePod>());
    }

    [Fact]
    public void An_older_cluster_keeps_what_it_had_through_an_upgrade_and_the_loss_of_its_resource()
    {
        var simulation = Found("0.8.0", acceptors: 5);
        simulation.ClusterVersion = "0.8";
        simulation.Edit(spec => spec with { Version = "0.9.0" });
        simulation.RunTo(1, 2, 3, 4, 5);

        simulation.Cluster = simulation.Cluster with { Status = new() };

        Assert.Empty(simulation.Plan().Actions);
        Assert.Equal(2, simulation.PodsWith("learner").Count);
        Assert.All(
            simulation.Pods.Values, pod => Assert.Equal(("2", "2048"), (pod.Setting("trim-copies"), pod.Setting("quota-mebibytes"))));
        Assert.Equal("128Mi ", MemoryOf(simulation, "learner1"));
    }

    [Fact]
    public void A_new_cluster_keeps_its_defaults_without_its_status_and_without_its_claims()
    {
        var simulation = Found("0.9.0", acceptors: 3);
        var status = simulation.Cluster.Status;

        simulation.Cluster = simulation.Cluster with { Status = new() };
        Assert.Empty(simulation.Plan().Actions);

        simulation.Cluster = simulation.Cluster with { Status = status };
        simulation.Objects.OfType<V1PersistentVolumeClaim>().ToList().ForEach(it => simulation.Remove<V1PersistentVolumeClaim>(it.Name()));
        Assert.Equal("0.9", simulation.Status().Defaults);
    }

    [Fact]
    public void A_combined_resource_that_an_earlier_definition_has_filled_in_stays_valid()
    {
        const string Stored = "  learners: {replicas: 2, resources: {requests: {memory: 128Mi}}}\n";

        Assert.Empty(ClusterReader.Read(Api.Samples.Read("combined.yaml") + Stored).Errors);
    }

    private static SimulatedCluster Found(string version, int acceptors)
    {
        var spec = Api.Samples.Valid(Api.Samples.Read("minimal.yaml")).Spec;
        return SimulatedClusters.Settled(_ => spec with { Version = version, Acceptors = spec.Acceptors with { Replicas = acceptors } });
    }

    private static string MemoryOf(SimulatedCluster simulation, string node)
    {
        var resources = simulation.PodOf(node).Spec.Containers[0].Resources;
        return $"{resources.Requests["memory"]} {resources.Limits?["memory"]}";
    }
}
