using k8s.Models;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Which changes of spec.version the operator makes.</summary>
public sealed class ClusterVersionTests
{
    [Fact]
    public void A_version_below_the_cluster_version_is_refused_also_while_no_node_responds()
    {
        var world = Running("0.8.0", clusterVersion: "0.8");

        Ask(world, "0.7.0");
        AssertRefused(world, Reasons.VersionTooOld, "0.7.0", "0.8");

        SetAll(world, PodState.Crashing);
        world.PlanAndReport();
        AssertRefused(world, Reasons.VersionTooOld, "0.7.0", "0.8");
        Assert.Equal("0.8", world.Cluster.Status.ClusterVersion);
    }

    [Fact]
    public void A_cluster_whose_version_was_not_raised_goes_back()
    {
        var world = Running("0.7.0", clusterVersion: "0.7");
        Assert.Null(world.Cluster.Status.ClusterVersion);

        RollTo(world, "0.8.0");
        RollTo(world, "0.7.0");

        Assert.Equal("0.7", world.Cluster.Status.ClusterVersion);
    }

    [Theory]
    [InlineData("0.7", "0.8", "0.8")]
    [InlineData("0.8", "0.7", "0.8")]
    [InlineData("0.9", "0.10", "0.10")]
    [InlineData("0.8", "", "0.8")]
    public void The_status_keeps_the_highest_version(string first, string second, string kept)
    {
        var world = Running("0.10.0", first);

        world.ClusterVersion = second;

        Assert.Equal(kept, world.Status().ClusterVersion);
    }

    [Fact]
    public void The_version_of_another_clusters_disk_is_not_recorded()
    {
        var world = Running("0.8.0", clusterVersion: "0.7");
        var observed = world.Observe();
        var foreign = observed.Reports[0] with { ClusterId = "0000000000000bad", ClusterVersion = "0.8" };

        var view = new ClusterView(world.Cluster, observed with { Reports = [foreign, .. observed.Reports.Skip(1)] }, world.Now);

        Assert.Equal("0.7", view.ReportedClusterVersion);
    }

    // A recorded version may have been raised since the nodes last responded.
    [Theory]
    [InlineData(null, true)]
    [InlineData("0.7", false)]
    public void A_downgrade_waits_until_a_node_reports_the_cluster_version(string? recorded, bool respond)
    {
        var world = Running("0.8.0", recorded);
        SetAll(world, respond ? PodState.Ready : PodState.Unheard);

        Ask(world, "0.7.0");
        AssertRefused(world, Reasons.ClusterVersionUnknown, "0.7.0", "0.8");

        SetAll(world, PodState.Ready);
        world.ClusterVersion = "0.7";
        RollTo(world, "0.7.0");
    }

    [Fact]
    public void An_earlier_patch_release_needs_no_cluster_version() => RollTo(Running("0.8.1", clusterVersion: null), "0.8.0");

    [Theory]
    [InlineData("0.7.0", "0.8.0", "0.7")]
    [InlineData("0.8.0", "0.9.0", "0.8")]
    public void An_upgrade_whose_first_pod_crashes_is_reverted(string old, string bad, string clusterVersion)
    {
        var world = Running(old, clusterVersion);
        world.BadVersions.Add(bad);
        Ask(world, bad);
        world.Run(passes: 5);
        Assert.Equal(PodState.Crashing, Assert.Single(world.Pods.Values, pod => pod.Version == bad).State);

        RollTo(world, old);
    }

    [Theory]
    [InlineData("0.0.0-missing")]
    [InlineData("8.0.0")]
    public void A_version_that_never_ran_can_be_corrected(string typo)
    {
        var world = SimulatedClusters.Empty(spec => spec with { Version = typo });
        world.BadVersions.Add(typo);
        world.Run(passes: 3);

        RollTo(world, "0.8.0");
    }

    [Fact]
    public void A_rolling_update_passes_through_the_version_that_works_beside_both()
    {
        var world = Running("0.6.0", clusterVersion: "0.7");

        Ask(world, "0.8.0");
        AssertRefused(world, Reasons.VersionSkipped, "0.8.0", "0.6", "0.7.0");

        RollTo(world, "0.7.0");
        RollTo(world, "0.8.0");
        Ask(world, "0.6.0");
        AssertRefused(world, Reasons.VersionTooOld, "0.6.0", "0.7");
    }

    [Fact]
    public void A_stopped_cluster_may_skip_a_version()
    {
        var world = Running("0.6.0", clusterVersion: "0.7");
        Ask(world, "0.8.0");

        world.Objects.OfType<V1StatefulSet>().ToList().ForEach(workload => world.Remove<V1StatefulSet>(workload.Name()));
        world.MakePods();

        RollTo(world, "0.8.0");
    }

    // The tag of an image that was built by its user may be lower than the program's version.
    [Fact]
    public void The_version_that_all_pods_have_is_never_refused()
    {
        var world = Running("0.7.0", clusterVersion: null);

        world.Cluster = world.Cluster with { Status = world.Cluster.Status with { ClusterVersion = "0.8" } };

        Assert.True(world.Plan().IsSettled);
    }

    [Fact]
    public void A_nodes_document_has_the_cluster_version() =>
        Assert.Equal("0.8", NodeReport.Parse("""{"name": "learner1", "clusterVersion": "0.8"}""").ClusterVersion);

    private static SimulatedCluster Running(string version, string? clusterVersion)
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined, spec => spec with { Version = version });
        world.ClusterVersion = clusterVersion;
        world.PlanAndReport();
        return world;
    }

    private static void Ask(SimulatedCluster world, string version) => world.Edit(spec => spec with { Version = version });

    private static void SetAll(SimulatedCluster world, PodState state) =>
        world.Pods.Values.ToList().ForEach(pod => pod.Set(state, world.Now));

    private static void RollTo(SimulatedCluster world, string version)
    {
        Ask(world, version);
        world.Run();
        Assert.Equal(("Ready", version), (world.Cluster.Status.Phase, world.Cluster.Status.Version!.Current));
    }

    private static void AssertRefused(SimulatedCluster world, string reason, params string[] versions)
    {
        Assert.Empty(world.PlanAndReport().Actions);
        var condition = Assert.Single(world.Cluster.Status.Conditions, it => it.Type is "Stalled" or "Reconciling");
        Assert.Equal(reason, condition.Reason);
        Assert.All(versions, version => Assert.Contains(version, condition.Message, StringComparison.Ordinal));
    }
}
