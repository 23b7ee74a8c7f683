using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Rules;

namespace Paxos.Operator.Tests.Planning;

[Trait("Area", "slow")]
public sealed class RecoveryTests
{
    private const string Survivors = "survivors";
    private const string Archive = "archive";

    public static TheoryData<NodeLayout, int> Seeds => SimulatedClusters.InBothLayouts(TestRun.Seeds(TestRun.IsLong ? 10 : 1));

    /// <summary>A cluster with an archive, whose second and third acceptors have lost their claims.</summary>
    internal static SimulatedCluster WithoutMajority(NodeLayout layout, Func<ClusterSpec, ClusterSpec>? change = null)
    {
        var backup = new BackupSpec { Destination = new() { S3 = new() { Bucket = "backups" } } };
        var world = SimulatedClusters.Settled(layout, spec => (change ?? (it => it))(spec with { Backup = backup }));
        world.Revision = 42;
        LoseMajority(world);
        return world;
    }

    // The operator is killed after each single action, and may lose the status once the recovery is committed.
    [Theory]
    [MemberData(nameof(Seeds))]
    public void A_recovery_that_is_interrupted_at_every_step_ends_with_the_data_and_all_claims(NodeLayout layout, int seed)
    {
        var world = WithoutMajority(layout);
        foreach (var source in new[] { Survivors, Archive })
        {
            var former = world.Objects.OfType<V1PersistentVolumeClaim>().Select(claim => claim.Name()).ToList();
            var formerId = world.ClusterId;
            Request(world, source);

            RunUntil(world, new Random(seed), () => world.Cluster.Status.Phase == "Ready");

            Assert.NotEqual(formerId, world.Cluster.Status.ClusterId);
            Assert.Equal(("Recovered", source), (world.Cluster.Status.Recovery!.Phase, world.Cluster.Status.Recovery.Source));
            Assert.All(former, name => Assert.Equal("true", world.Find<V1PersistentVolumeClaim>(name).GetLabel("paxos.dev/retired")));
            Assert.All(world.Pods.Values, pod => Assert.Null(pod.Setting("begin-from")));

            // The annotation is still there, and does nothing in the next outage.
            LoseMajority(world);
            Assert.Empty(world.Plan().Actions);
        }
    }

    [Fact]
    public void The_new_cluster_does_not_inherit_the_recorded_cluster_version()
    {
        var world = WithoutMajority(NodeLayout.Combined, spec => spec with { Version = "0.8.0" });
        world.ClusterVersion = "0.8";
        world.PlanAndReport();
        Request(world, Archive);

        RunUntil(world, random: null, () => world.Cluster.Status.Recovery!.Phase == "Restoring");

        Assert.Null(world.Cluster.Status.ClusterVersion);
    }

    [Fact]
    public void The_condition_names_both_ways_with_their_commands()
    {
        var world = WithoutMajority(NodeLayout.Combined);

        Assert.Matches(
            "kubectl paxos recover paxos -n prod .*--from survivors --yes .*revision 42 on acceptor1.*--from archive --yes",
            world.Condition("Degraded").Message);
        Assert.DoesNotContain("No other learner", world.Condition("Degraded").Message, StringComparison.Ordinal);
        Assert.Equal(Survivors, world.Cluster.Status.Recovery!.Source);
    }

    [Fact]
    public void A_request_is_void_once_the_majority_has_been_back()
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined);
        SetTwo(PodState.Silent);
        Request(world, Survivors);
        Assert.IsType<SaveRescue>(Assert.Single(world.Plan().Actions));

        SetTwo(PodState.Ready);
        SetTwo(PodState.Silent);

        Assert.Empty(world.Plan().Actions);

        void SetTwo(PodState state)
        {
            world.Set("acceptor2", state);
            world.Set("acceptor3", state);
            world.Now += TimeSpan.FromSeconds(5);
            world.PlanAndReport();
        }
    }

    [Fact]
    public void Nodes_that_only_the_operator_does_not_reach_are_no_lost_majority()
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined);

        world.PodsWith("acceptor").ForEach(pod => pod.Set(PodState.Unheard, world.Now));

        Assert.Null(world.Status().Recovery);
    }

    [Fact]
    public void A_cluster_that_serves_behind_a_partition_of_Kubernetes_is_not_replaced()
    {
        var world = WithoutMajority(NodeLayout.Combined);
        world.PodOf("acceptor1").Rescue = new(Request(world, Archive), null, "acceptor1, acceptor2 can still elect one.");

        world.Sentence = "serves, and 1 may fail";

        Assert.Empty(world.PlanAndReport().Actions);
        Assert.Null(world.Cluster.Status.Recovery);
    }

    [Fact]
    public void A_survivor_that_cannot_save_is_not_stopped_unless_the_archive_is_chosen()
    {
        var world = WithoutMajority(NodeLayout.Combined);

        world.PodOf("acceptor1").Rescue = new(Request(world, Survivors), null, "No space left on device");
        Assert.Empty(world.PlanAndReport().Actions);
        Assert.Contains("No space left", world.Cluster.Status.Recovery!.Message, StringComparison.Ordinal);

        world.PodOf("acceptor1").Rescue = new(Request(world, Archive), null, "No space left on device");
        Assert.Equal("PersistentVolumeClaim/paxos-acceptor1-g2", Assert.Single(world.Plan().Actions).Subject);
    }

    [Fact]
    public void A_survivor_whose_claim_would_go_with_its_pod_is_not_stopped()
    {
        var world = WithoutMajority(NodeLayout.Combined);
        world.Find<V1PersistentVolumeClaim>("paxos-acceptor1-g1").Metadata.DeletionTimestamp = world.Now.UtcDateTime;

        Request(world, Survivors);

        Assert.Empty(world.PlanAndReport().Actions);
        Assert.Equal(("Failed", null), (world.Cluster.Status.Recovery!.Phase, world.Cluster.Status.Recovery.Source));
    }

    [Theory]
    [InlineData(-1, Survivors, "none is known")]
    [InlineData(0, Survivors, "none is known")]
    [InlineData(636, Archive, "the archive has 636 more log entries")]
    [InlineData(null, null, "the archive has not been read")]
    public void The_default_is_the_source_that_was_seen_to_have_most(int? lead, string? source, string loss)
    {
        var world = WithoutMajority(NodeLayout.Combined);

        SeeArchive(world, lead is null ? "Unknown" : "Still", lead);

        Assert.Equal(source, world.Status().Recovery!.Source);
        Assert.Contains(loss, world.Status().Recovery!.Sources![0].Loses, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(636)]
    public void An_archive_that_became_unreadable_after_one_reading_leaves_the_choice_to_a_person(int lead)
    {
        var world = WithoutMajority(NodeLayout.Combined);

        SeeArchive(world, "Unknown", lead);

        Assert.Null(world.Status().Recovery!.Source);
    }

    [Fact]
    public void A_survivor_that_cannot_read_the_archive_by_its_version_is_not_the_default()
    {
        var world = WithoutMajority(NodeLayout.Combined);

        world.Archives["acceptor1"] = world.Archives["acceptor1"] with { End = null };

        Assert.Null(world.Status().Recovery!.Source);
    }

    [Theory]
    [InlineData(Survivors)]
    [InlineData(Archive)]
    public void Nothing_is_stopped_until_the_archive_is_seen_to_stand_still(string source)
    {
        var world = WithoutMajority(NodeLayout.Combined);
        world.PodOf("acceptor1").Rescue = new(Request(world, source), world.Revision, null);

        SeeArchive(world, "Watched", lead: 0);
        Assert.Empty(world.PlanAndReport().Actions);
        Assert.Equal("Saving", world.Cluster.Status.Recovery!.Phase);

        SeeArchive(world, "Growing", lead: 5);
        Assert.Empty(world.PlanAndReport().Actions);
        Assert.Equal(("Failed", null), (world.Cluster.Status.Recovery!.Phase, world.Cluster.Status.Recovery.Source));
        Assert.Contains("still grows", world.Cluster.Status.Recovery.Message, StringComparison.Ordinal);

        SeeArchive(world, "Still", lead: 5);
        Assert.Equal("PersistentVolumeClaim/paxos-acceptor1-g2", Assert.Single(world.Plan().Actions).Subject);
    }

    [Fact]
    public void A_restore_that_does_not_end_can_change_to_the_other_source()
    {
        var world = WithoutMajority(NodeLayout.Separate);
        Request(world, Archive);
        RunUntil(world, new Random(1), () => world.Cluster.Status.Recovery!.Phase == "Restoring");

        Request(world, Survivors);
        RunUntil(world, new Random(1), () => world.Cluster.Status.Phase == "Ready");

        Assert.Equal(Survivors, world.Cluster.Status.Recovery!.Source);
    }

    [Fact]
    public void A_replica_copies_its_primary_again_and_does_not_become_a_second_one()
    {
        var world = WithoutMajority(NodeLayout.Combined, spec => spec with { ReplicaOf = new() { Endpoints = ["http://primary:2379"] } });
        Request(world, Survivors);
        Assert.Empty(world.Plan().Actions);

        Request(world, "primary");
        RunUntil(world, new Random(1), () => world.Cluster.Status.Recovery!.Phase == "Recovered");

        Assert.All(world.Pods.Values, pod => Assert.Equal("http://primary:2379", pod.Setting("begin-from") ?? pod.Setting("replica-of")));
    }

    [Fact]
    public void A_replica_keeps_its_former_claims_until_it_has_copied_its_primary()
    {
        var world = WithoutMajority(NodeLayout.Combined, spec => spec with { ReplicaOf = new() { Endpoints = ["http://primary:2379"] } });
        Request(world, "primary");
        world.Replicas["acceptor1"] = ReplicaTests.Streaming with { State = "Copying" };
        RunUntil(world, random: null, () => world.IsFormed && world.Cluster.Status.Recovery!.Phase is "Restoring" or "Recovered");

        world.Run(passes: 20);
        Assert.Null(RetiredLabel());
        world.Replicas["acceptor1"] = ReplicaTests.Streaming;
        world.Run(passes: 20);

        Assert.Equal("true", RetiredLabel());

        string? RetiredLabel() => world.Find<V1PersistentVolumeClaim>("paxos-acceptor1-g1").GetLabel("paxos.dev/retired");
    }

    [Theory]
    [InlineData("learner2")]
    [InlineData("learner1", "learner2")]
    public void No_source_is_the_default_while_a_learner_with_its_claim_is_silent(params string[] silent)
    {
        var world = WithoutMajority(NodeLayout.Separate);

        Array.ForEach(silent, learner => world.Set(learner, PodState.Silent));

        Assert.Null(world.Status().Recovery!.Source);
    }

    [Fact]
    public void An_acceptor_that_does_not_respond_may_have_trimmed_what_a_learner_lacks()
    {
        var world = SimulatedClusters.Settled(NodeLayout.Separate);
        world.PodsWith("acceptor").ForEach(pod => pod.Set(PodState.Silent, world.Now));

        Assert.Equal(0, StoreCopies.CountWithout(new ClusterView(world.Cluster, world.Observe(), world.Now), node: null));
    }

    private static void LoseMajority(SimulatedCluster world)
    {
        SeeArchive(world, "Still", lead: 0);
        world.LoseClaim("acceptor2");
        world.LoseClaim("acceptor3");
        world.Pods.Values.ToList().ForEach(pod => pod.Set(PodState.Unready, world.Now));
        world.Leader = null;
        world.PlanAndReport();
    }

    private static void SeeArchive(SimulatedCluster world, string motion, int? lead)
    {
        var appliedTo = world.Observe().Reports.Max(report => report.Learner?.AppliedTo);
        foreach (var learner in world.PodsWith("learner"))
        {
            world.Archives[learner.Node] = SampleReports.Archive(uploads: true, healthy: true, "") with
            {
                RestorableTo = world.Now,
                End = new(motion, appliedTo + lead, lead is null ? null : world.Now),
            };
        }
    }

    private static string Request(SimulatedCluster world, string source)
    {
        var request = new RecoveryRequest(world.Cluster.Status.Recovery!.Outage, source, "1").ToString();
        world.Annotate(RecoveryRequest.Annotation, request);
        return request;
    }

    private static void RunUntil(SimulatedCluster world, Random? random, Func<bool> isDone)
    {
        for (var pass = 0; world.PlanAndReport() is var plan && !isDone(); pass++)
        {
            Assert.True(pass < 200, world.Condition("Ready").Message);
            foreach (var action in plan.Actions.Take(1))
            {
                Assert.False(action is DeleteObject { Target: not V1StatefulSet }, $"{action}");
                world.Execute(action);
                if (action is SaveRescue save)
                {
                    world.Pods[save.Pod].Rescue = new(save.Request, world.Revision, null);
                }
            }

            var recovery = world.Cluster.Status.Recovery!;
            world.MakePods();
            AdvanceNodes(world, recovery);
            world.Cluster = recovery.Phase != "Saving" && random?.Next(4) == 0 ? world.Cluster with { Status = new() } : world.Cluster;
            world.Now += TimeSpan.FromSeconds(11);
        }
    }

    private static void AdvanceNodes(SimulatedCluster world, RecoveryStatus recovery)
    {
        var learners = world.PodsWith("learner");
        if (world.Pods.Count == 0)
        {
            world.StartOver();
        }
        else if (!world.IsFormed && world.PodsWith("acceptor").Count == 3 && learners.Count > 0)
        {
            // No learner could serve an empty store, and exactly one has the file.
            var source = recovery.Source switch
            {
                Survivors => "/rescue/rescue.snapshot",
                Archive => $"s3://backups/#cluster={recovery.Outage[..16]}",
                _ => null,
            };
            Assert.All(learners, pod => Assert.Equal(source, pod.Setting("begin-from")));
            var readers = learners.Count(pod => pod.Spec.Volumes.Any(volume => volume.Name == "paxos-rescue"));
            Assert.Equal(recovery.Source == Survivors ? 1 : 0, readers);
            world.Revision = NodeStart.RevisionBump + 42;
            world.StartPods();
        }
        else if (world.IsFormed && recovery.Phase is "Restoring" or "Recovered")
        {
            world.StartPods();
        }
    }
}
