using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Tests.Planning;

/// <summary>The outcome of a restore, and that no start depends on an archive afterwards.</summary>
[Trait("Area", "slow")]
public sealed class RestoreTests
{
    private static readonly DestinationSpec Volume = new() { Volume = new() { ClaimName = "backups" } };
    private static readonly FromBackupSpec From = new() { Destination = Volume, EncryptionSecret = "old-key" };

    public static TheoryData<NodeLayout> Layouts => [NodeLayout.Separate, NodeLayout.Combined];

    [Fact]
    public void A_restore_is_recorded_and_new_pods_do_not_mount_its_source()
    {
        var simulation = Restore(From, NodeStart.RevisionBump + 7);

        Assert.Equal(("Restored", "/archives/backups"), (simulation.Status().Restore!.Phase, simulation.Status().Restore!.Source));
        Assert.Equal(["tmp"], simulation.Find<V1StatefulSet>("paxos-learner").Spec.Template.Spec.Volumes.Select(volume => volume.Name));
        Assert.Empty(simulation.Done.OfType<DeletePod>());
        Assert.Null(simulation.Status().Find("BootstrapIgnored"));

        simulation.Edit(spec => spec with { Bootstrap = new() { FromBackup = From with { Revision = "5" } } });
        simulation.Expect("BootstrapIgnored", "True", "/archives/backups#revision=5 is not restored");
        simulation.Edit(spec => spec with { Bootstrap = null });
        Assert.Equal("Restored", simulation.Status().Restore!.Phase);
    }

    [Fact]
    public void An_empty_archive_is_no_problem_where_that_is_allowed()
    {
        var status = Restore(From with { AllowEmpty = true }, revision: 1).Status();

        Assert.Equal("Empty", status.Restore!.Phase);
        Assert.Null(status.Find("BootstrapIgnored"));
    }

    [Theory]
    [InlineData(NodeLayout.Separate, 5)]
    [InlineData(NodeLayout.Combined, NodeStart.RevisionBump + 5)]
    public void A_store_with_data_reports_that_it_ignores_the_source(NodeLayout layout, long revision)
    {
        var simulation = SimulatedClusters.Settled(layout);
        simulation.Revision = revision;

        simulation.Edit(spec => spec with { Bootstrap = new() { FromBackup = From } });
        simulation.Run();

        simulation.Expect("BootstrapIgnored", "True", "StoreNotEmpty");
        Assert.All(simulation.Pods.Values, pod => Assert.Null(pod.Setting("begin-from")));
    }

    [Theory]
    [MemberData(nameof(Layouts))]
    public void Learners_that_cannot_mount_the_archive_start_without_it_and_get_it_back_only_on_request(NodeLayout layout)
    {
        var simulation = SimulatedClusters.Settled(layout, spec => spec with { Backup = new() { Destination = Volume } });
        simulation.PodsWith("learner").ForEach(pod => simulation.Pods.Remove(pod.Name));
        simulation.MakePods();
        simulation.Now += TimeSpan.FromMinutes(1);
        simulation.Expect("Degraded", "True", "the claim backups");

        simulation.Now += TimeSpan.FromMinutes(3);
        simulation.Execute(simulation.PlanAndReport());
        simulation.Run();
        Assert.All(simulation.Pods.Values, pod => Assert.Null(pod.Setting("archive")));
        simulation.Expect("Degraded", "True", "ArchiveSuspended");

        simulation.Now += TimeSpan.FromDays(1);
        Assert.Empty(simulation.Plan().Actions);

        simulation.Annotate(RestartRequests.AnnotationOf("learner"), RestartRequests.Format(simulation.Now));
        simulation.RunTo(1, 2, 3);
        Assert.All(simulation.PodsWith("learner"), pod => Assert.NotNull(pod.Setting("archive")));
    }

    [Fact]
    public void The_nodes_default_jump_of_revisions_is_the_one_that_shows_a_restore() => Assert.Contains(
        $"`PAXOS_BUMP_REVISION` | `{NodeStart.RevisionBump}`",
        File.ReadAllText(Path.Combine(Repository.Root, "docs", "reference", "settings.md")),
        StringComparison.Ordinal);

    private static SimulatedCluster Restore(FromBackupSpec from, long revision)
    {
        var simulation = SimulatedClusters.Empty(spec => spec with { Version = "0.8.0", Bootstrap = new() { FromBackup = from } });
        simulation.Revision = revision;
        simulation.RunTo(1, 2, 3);
        Assert.NotNull(simulation.PodOf("learner1").Setting("begin-from"));
        return simulation;
    }
}
