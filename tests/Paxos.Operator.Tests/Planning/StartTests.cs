using k8s.Models;
using Paxos.Deployment.Access;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Tests.Api;

namespace Paxos.Operator.Tests.Planning;

/// <summary>A cluster with an empty store: its first password, and a source beside a restore.</summary>
[Trait("Area", "slow")]
public sealed class StartTests
{
    private const string Place = "destination: {s3: {bucket: backups, prefix: a}}";
    private const string Source = "replicaOf: {endpoints: ['https://etcd1:2379']}";

    [Fact]
    public void Client_nodes_get_roots_password_from_their_first_start()
    {
        var simulation = WithAuth();

        simulation.Run();

        Assert.Equal(simulation.PodsWith(NodeNames.Client), simulation.Pods.Values.Where(HasRoot));
        Assert.Empty(simulation.Done.OfType<DeletePod>());
    }

    [Fact]
    public void Client_nodes_wait_for_roots_Secret()
    {
        var simulation = WithAuth();
        simulation.Secrets.Give("paxos-root", ("password", "somebody else's"));
        simulation.Run();
        Assert.Empty(simulation.PodsWith(NodeNames.Client));

        simulation.Secrets.All.Remove("paxos-root");
        simulation.Run();

        Assert.Single(simulation.Pods.Values, HasRoot);
    }

    [Fact]
    public void A_running_cluster_gets_users_without_a_restart_even_if_its_status_was_lost()
    {
        var simulation = WithAuth();
        simulation.Edit(spec => spec with { Insecure = true, Auth = new() });
        simulation.Run();

        simulation.Edit(spec => spec with { Auth = new() { Enabled = true } });
        simulation.Cluster = simulation.Cluster with { Status = new() };

        simulation.RunWithoutRestart();
    }

    [Fact]
    public void Roots_Secret_is_deleted_only_after_the_last_pod_that_mounts_it()
    {
        var simulation = WithAuth();
        simulation.Run();

        simulation.Edit(spec => spec with { Insecure = true, Auth = new() });
        simulation.Access = new(false, new Dictionary<string, IReadOnlyList<KeyGrant>>(), new Dictionary<string, UserState>());
        simulation.Run();

        Assert.DoesNotContain(simulation.Pods.Values, HasRoot);
        Assert.Collection(
            simulation.Done.Where(action => action is DeletePod or DeleteObject),
            first => Assert.IsType<DeletePod>(first),
            second => Assert.Equal("Secret/paxos-root", second.Subject));
    }

    [Theory]
    [InlineData(NodeLayout.Separate)]
    [InlineData(NodeLayout.Combined)]
    public void A_cluster_that_waits_for_its_source_is_left_alone_and_restores_once_that_is_removed(NodeLayout layout)
    {
        var simulation = Waiting(layout);
        simulation.Now += TimeSpan.FromDays(1);
        simulation.Run();
        Assert.All(simulation.PodsWith(NodeNames.Learner), pod => Assert.NotNull(pod.Setting("replica-of")));
        Assert.Equal(RestoreStatus.Pending, simulation.Status().Restore!.Phase);
        Assert.DoesNotContain(simulation.Done, action => action is DeletePod or DeleteObject or AcceptorAction);

        simulation.Edit(spec => spec with { ReplicaOf = null });
        simulation.Run();

        Assert.All(simulation.Pods.Values, pod => Assert.Null(pod.Setting("replica-of")));
        Assert.All(simulation.PodsWith(NodeNames.Learner), pod => Assert.NotNull(pod.Setting("begin-from")));
    }

    [Theory]
    [InlineData("0.9.0", true)]
    [InlineData("0.8.0", false)]
    public void Learners_that_would_wait_beside_a_replicas_archive_know_of_its_source(string version, bool knows)
    {
        var text = Samples.With($"backup: {{{Place}}}\n{Source}").Replace("0.8.0", version, StringComparison.Ordinal);

        Assert.Equal(knows, NodeStart.SourceFor(Samples.Valid(text).Spec, [NodeNames.Learner]) is not null);
    }

    [Fact]
    public void A_copy_of_a_restored_source_is_not_taken_for_a_restore()
    {
        var simulation = Waiting(NodeLayout.Separate);

        simulation.Revision = NodeStart.RevisionBump + 7;

        Assert.Equal(RestoreStatus.Ignored, simulation.Status().Restore!.Phase);
    }

    [Theory]
    [InlineData("Waiting")]
    [InlineData("Copying")]
    public void No_node_with_a_disk_is_removed_before_the_cluster_has_its_data(string mode)
    {
        var simulation = Waiting(NodeLayout.Separate);
        simulation.Mode = mode;
        simulation.Resize(1);
        simulation.Edit(spec => spec with { Learners = spec.Learners with { Replicas = 1 } });
        simulation.Run();
        Assert.Equal((3, 2), Count());

        simulation.Mode = "Standby";
        simulation.Run();
        Assert.Equal((1, 1), Count());

        (int, int?) Count() => (simulation.Acceptors.Members.Count, simulation.Find<V1StatefulSet>("paxos-learner").Spec.Replicas);
    }

    [Theory]
    [InlineData("IncompleteCopy", "Unknown", "ReplicaCopying")]
    [InlineData("SeveralHistories", "False", "ArchiveNotRestorable")]
    public void The_archives_verdict_is_a_condition(string verdict, string status, string reason)
    {
        var backup = new BackupSpec { Destination = new() { Volume = new() { ClaimName = "backups" } } };
        var simulation = SimulatedClusters.Settled(NodeLayout.Separate, spec => spec with { Backup = backup });

        simulation.Archives["learner1"] = SampleReports.Archive(uploads: true, healthy: false, "Do this.") with { Verdict = verdict };

        simulation.Expect("BackupHealthy", status, $"{reason}: Do this.");
    }

    [Theory]
    [InlineData("allowEmpty: true", Source, null)]
    [InlineData("allowEmpty: true, revision: '55'", "", "55")]
    [InlineData("allowEmpty: true", $"backup: {{{Place}}}", null)]
    [InlineData("allowEmpty: true", "backup: {destination: {s3: {bucket: backups, prefix: b}}}", "s3://backups/b")]
    [InlineData("allowEmpty: false", "backup: {destination: {s3: {bucket: backups, prefix: b}}}", null)]
    public void Fields_that_work_against_each_other_get_a_warning(string restore, string other, string? value)
    {
        var text = Samples.With($"bootstrap: {{fromBackup: {{{Place}, {restore}}}}}").TrimEnd() + $"\n  {other}\n";

        var read = ClusterReader.Read(text);

        Assert.Empty(read.Errors);
        Assert.Equal(value is null ? null : "bootstrap-conflict", read.Findings.SingleOrDefault()?.Rule);
        Assert.All(read.Findings, finding => Assert.Contains(value!, finding.Text, StringComparison.Ordinal));
    }

    private static bool HasRoot(SimulatedPod pod) => pod.Setting(NodeStart.RootSetting) is not null;

    private static SimulatedCluster WithAuth()
    {
        var simulation = SecureClusters.Empty(SecureClusters.ByOperator);
        simulation.Edit(spec => spec with { Auth = new() { Enabled = true } });
        simulation.AppliesAccess = true;
        simulation.Access = new(
            IsEnabled: true,
            new Dictionary<string, IReadOnlyList<KeyGrant>> { ["root"] = [] },
            new Dictionary<string, UserState> { ["root"] = new(["root"], PasswordState.Matches) });
        return simulation;
    }

    private static SimulatedCluster Waiting(NodeLayout layout)
    {
        var simulation = SimulatedClusters.Settled(layout, spec => spec with
        {
            Version = "0.8.0",
            ReplicaOf = new() { Endpoints = ["https://etcd1:2379"] },
            Bootstrap = new() { FromBackup = new() { Destination = new() { Volume = new() { ClaimName = "old" } }, AllowEmpty = true } },
        });
        simulation.Mode = "Waiting";
        return simulation;
    }
}
