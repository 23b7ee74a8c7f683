using k8s.Models;
using Paxos.Api.Status;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Tests.Planning;

/// <summary>What the status makes of the learners' reports about the archive, and who may reach that.</summary>
[Trait("Area", "slow")]
public sealed class ArchiveTests
{
    private readonly SimulatedCluster simulation = SimulatedClusters.Changeable();
    private readonly ArchiveStatus good;

    public ArchiveTests()
    {
        var s3 = new S3Spec { Bucket = "backups", CaSecret = "s3-ca" };
        simulation.Edit(spec => spec with { Version = "0.8.0", Backup = new() { Destination = new() { S3 = s3 } } });
        good = SampleReports.Archive(uploads: false, healthy: true, "") with
        {
            VerifiedAt = simulation.Now,
            Verification = "Good",
            Timeline = "00000000",
        };
        simulation.Archives["learner1"] = good;
    }

    [Theory]
    [InlineData("None", "Unknown NotVerifiedYet")]
    [InlineData("Good", "True ArchiveGood")]
    [InlineData("Damaged", "False ArchiveDamaged")]
    [InlineData("Failed", "False VerificationFailed")]
    [InlineData("Overdue", "False VerificationOverdue")]
    public void The_uploader_counts_whatever_the_others_say(string verification, string verified)
    {
        simulation.Archives["learner2"] = good with { Uploads = true, Healthy = false, Verification = verification };

        Assert.Equal("False ArchiveBehind", Describe("BackupHealthy"));
        Assert.Equal(verified, Describe("BackupVerified"));
    }

    [Fact]
    public void A_weekly_verification_is_overdue_before_the_learners_say_so()
    {
        simulation.Now += TimeSpan.FromDays(9);

        Assert.Equal("False VerificationOverdue", Describe("BackupVerified"));
    }

    [Fact]
    public void The_data_of_another_cluster_is_a_condition_while_it_is_reported()
    {
        Assert.DoesNotContain(simulation.Status().Conditions, condition => condition.Type == "BackupNotRestored");

        simulation.Archives["learner2"] = good with { Uploads = true, OtherClusters = "It has 151 MB." };

        Assert.StartsWith("It has 151 MB.", simulation.Condition("BackupNotRestored").Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_timeline_stays_while_the_uploader_is_away()
    {
        simulation.Archives["learner2"] = good with { Uploads = true, Timeline = "0000000a" };
        simulation.PlanAndReport();

        simulation.Archives.Remove("learner2");

        Assert.Equal("0000000a", simulation.Status().Timeline);
    }

    [Fact]
    public void The_verifying_pod_names_its_cluster_and_has_the_account_and_the_CA_of_the_learners()
    {
        var cluster = With(new() { Name = "mine" });

        var pod = ArchiveDrill.Build(cluster, "00000000000000aa")!.Spec.JobTemplate.Spec.Template.Spec;

        Assert.Equal(["--verify-archive", "--cluster-id", "00000000000000aa"], pod.Containers[0].Args);
        Assert.Equal("mine", pod.ServiceAccountName);
        Assert.Contains(pod.Containers[0].Env, it => it is { Name: "PAXOS_ARCHIVE_CA_FILE", Value: "/etc/paxos/archive-ca-file/ca.crt" });
        Assert.DoesNotContain(DesiredObjects.Build(cluster), it => it.Metadata.Name == "mine");
    }

    [Fact]
    public void Another_role_in_the_annotations_replaces_only_the_learners()
    {
        Assert.Equal("paxos-learner", Assert.Single(HashesWith("reader").Except(HashesWith("writer"))).Name);

        IEnumerable<(string Name, string Hash)> HashesWith(string role) => DesiredObjects
            .Build(With(new() { Annotations = new Dictionary<string, string> { ["role"] = role } })).OfType<V1StatefulSet>()
            .Select(set => (set.Metadata.Name, set.Spec.Template.Metadata.Annotations[ObjectMetadata.TemplateHash]));
    }

    [Fact]
    public void The_window_is_the_uploaders_and_stays_while_that_is_away()
    {
        var start = simulation.Now.AddDays(-3);
        var end = simulation.Now;
        simulation.Archives["learner2"] = good with { Uploads = true, BackupAt = start, RestorableFrom = start, RestorableTo = end };
        simulation.PlanAndReport();

        simulation.Archives.Remove("learner2");

        Assert.Equal(
            new BackupStatus { RestorableFrom = start, RestorableTo = end, LastBackup = start, LastVerification = end },
            StatusJson.Read(StatusJson.Write(simulation.Status())).Backup);
    }

    [Fact]
    public void An_archive_that_has_never_worked_degrades_the_cluster()
    {
        simulation.Archives["learner1"] = good with { Uploads = true, Healthy = false, Sentence = "There is no such bucket." };
        simulation.Run();

        simulation.Now += TimeSpan.FromMinutes(2);

        simulation.Expect("Degraded", "True", "ArchiveFailing: There is no such bucket.");
        Assert.Equal("Degraded", simulation.Status().Phase);
    }

    [Fact]
    public void The_verifying_pod_has_the_pod_template_and_a_deadline()
    {
        var cluster = Objects.ResourceCase.Stored("everything");
        var learner = DesiredObjects.Build(cluster).OfType<V1StatefulSet>().Single(set => set.Spec.VolumeClaimTemplates is not null);

        var job = ArchiveDrill.Build(cluster, "00000000000000aa")!.Spec.JobTemplate.Spec;

        Assert.Equal(("storage", "costs $5"), (job.Template.GetLabel("team"), job.Template.GetAnnotation("example.com/note")));
        Assert.Null(job.Template.GetLabel("paxos.dev/cluster"));
        Assert.Equivalent(learner.Spec.Template.Spec.Affinity.NodeAffinity, job.Template.Spec.Affinity.NodeAffinity);
        Assert.NotNull(job.ActiveDeadlineSeconds);
    }

    [Theory]
    [InlineData("0 3 * * 7", "0 3 * * 0")]
    [InlineData("*/15 0-6/2,23 7 jan-Jun 1-5,7", "*/15 0-6/2,23 7 jan-Jun 1-5,0")]
    [InlineData("0 3 * * */7", "0 3 * * */7")]
    [InlineData("0 3 * * 5-7", null)]
    [InlineData("60 3 * * *", null)]
    [InlineData("0 24 * * *", null)]
    [InlineData("0 3 0 * *", null)]
    [InlineData("*/0 3 * * *", null)]
    public void A_schedule_is_refused_or_becomes_one_that_Kubernetes_takes(string given, string? expected)
    {
        var backup = $"  backup: {{destination: {{s3: {{bucket: backups}}}}, verifySchedule: '{given}'}}";

        var cluster = ClusterReader.Read(Api.Samples.Read("combined.yaml") + backup).Cluster;

        Assert.Equal(expected, cluster is null ? null : ArchiveDrill.Build(cluster, "00000000000000aa")!.Spec.Schedule);
    }

    private PaxosCluster With(ServiceAccountSpec account)
    {
        simulation.Edit(spec => spec with { Learners = spec.Learners with { ServiceAccount = account } });
        return simulation.Cluster;
    }

    private string Describe(string type) => $"{simulation.Condition(type).Status} {simulation.Condition(type).Reason}";
}
