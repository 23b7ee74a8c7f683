using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Which changes of spec.version the operator makes.</summary>
public sealed class ClusterVersionTests
{
    [Fact]
    public void A_version_below_the_cluster_version_is_refused_also_while_no_node_responds()
    {
        var world = Running("0.9.0", clusterVersion: "0.9");

        Ask(world, "0.8.0");
        AssertRefused(world, Reasons.VersionTooOld, "0.8.0", "0.9");

        SetAll(world, PodState.Crashing);
        world.PlanAndReport();
        AssertRefused(world, Reasons.VersionTooOld, "0.8.0", "0.9");
        Assert.Equal("0.9", world.Cluster.Status.ClusterVersion);
    }

    [Fact]
    public void A_cluster_whose_version_was_not_raised_goes_back()
    {
        var world = Running("0.8.0", clusterVersion: "0.8");

        RollTo(world, "0.9.0");
        RollTo(world, "0.8.0");

        Assert.Equal("0.8", world.Cluster.Status.ClusterVersion);
    }

    [Theory]
    [InlineData("0.8", "0.9", "0.9")]
    [InlineData("0.9", "0.8", "0.9")]
    [InlineData("0.10", "0.11", "0.11")]
    [InlineData("0.9", "", "0.9")]
    public void The_status_keeps_the_highest_version(string first, string second, string kept)
    {
        var world = Running("0.11.0", first);

        world.ClusterVersion = second;

        Assert.Equal(kept, world.Status().ClusterVersion);
    }

    [Fact]
    public void The_version_of_another_clusters_disk_is_not_recorded()
    {
        var world = Running("0.9.0", clusterVersion: "0.8");
        var observed = world.Observe();
        var foreign = observed.Reports[0] with { ClusterId = "0000000000000bad", ClusterVersion = "0.9" };

        var view = new ClusterView(world.Cluster, observed with { Reports = [foreign, .. observed.Reports.Skip(1)] }, world.Now);

        Assert.Equal("0.8", view.ReportedClusterVersion);
    }

    // A recorded version may have been raised since the nodes last responded.
    [Theory]
    [InlineData(null, true)]
    [InlineData("0.8", false)]
    public void A_downgrade_waits_until_a_node_reports_the_cluster_version(string? recorded, bool respond)
    {
        var world = Running("0.9.0", recorded);
        SetAll(world, respond ? PodState.Ready : PodState.Unheard);

        Ask(world, "0.8.0");
        AssertRefused(world, Reasons.ClusterVersionUnknown, "0.8.0", "0.9");

        SetAll(world, PodState.Ready);
        world.ClusterVersion = "0.8";
        RollTo(world, "0.8.0");
    }

    [Fact]
    public void An_earlier_patch_release_needs_no_cluster_version() => RollTo(Running("0.9.1", clusterVersion: null), "0.9.0");

    [Theory]
    [InlineData("0.8.0", "0.9.0", "0.7")]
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
    [InlineData("0.8.0-missing")]
    [InlineData("8.0.0")]
    public void A_version_that_never_ran_can_be_corrected(string typo)
    {
        var world = SimulatedClusters.Empty(spec => spec with { Version = typo });
        world.BadVersions.Add(typo);
        world.Run(passes: 3);

        RollTo(world, "0.8.0");
    }

    [Theory]
    [InlineData("0.8.0", true)]
    [InlineData("0.9.0", true)]
    [InlineData("0.9.0", false)]
    public void A_cluster_with_a_node_that_is_too_old_is_left_untouched(string wanted, bool respond)
    {
        var world = RunningOld();
        SetAll(world, respond ? PodState.Ready : PodState.Crashing);

        Ask(world, wanted);

        AssertRefused(world, Reasons.VersionSkipped, wanted, "0.7.0", "0.8.0 first");
    }

    [Fact]
    public void A_resource_with_a_version_that_is_too_old_is_refused()
    {
        var error = Assert.Single(ClusterReader.Read(Api.Samples.With("").Replace("0.8.0", "0.7.9", StringComparison.Ordinal)).Errors);

        Assert.Equal(("version-supported", "spec.version"), (error.Rule, error.Path));
        Assert.Matches("0.7.9 .* 0.8.0 first", error.Text);
    }

    [Fact]
    public void A_stopped_cluster_may_skip_a_version()
    {
        var world = RunningOld();
        Ask(world, "0.9.0");

        world.Objects.OfType<V1StatefulSet>().ToList().ForEach(workload => world.Remove<V1StatefulSet>(workload.Name()));
        world.MakePods();

        RollTo(world, "0.9.0");
    }

    // The tag of an image that was built by its user may be lower than the program's version.
    [Fact]
    public void The_version_that_all_pods_have_is_never_refused()
    {
        var world = Running("0.8.0", clusterVersion: null);

        world.Cluster = world.Cluster with { Status = world.Cluster.Status with { ClusterVersion = "0.9" } };

        Assert.True(world.Plan().IsSettled);
    }

    private static SimulatedCluster Running(string version, string? clusterVersion)
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined, spec => spec with { Version = version });
        world.ClusterVersion = clusterVersion;
        world.PlanAndReport();
        return world;
    }

    // As an earlier operator has left it.
    private static SimulatedCluster RunningOld()
    {
        var world = Running("0.8.0", clusterVersion: null);
        foreach (var workload in world.Objects.OfType<V1StatefulSet>())
        {
            workload.Spec.Template.Metadata.Labels[ClusterLabels.Version] = "0.7.0";
        }

        world.Pods.Clear();
        world.MakePods();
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
