using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Reporting;

namespace Paxos.Operator.Tests.Planning;

/// <summary>The CA and the passwords after a lost namespace. The operator is killed after each write of a Secret.</summary>
[Trait("Area", "slow")]
public sealed class CredentialTests
{
    private const string Ca = "paxos-clients-ca";
    private const string App = "paxos-user-app";
    private const string Waiting = "The archive has cluster 00c0ffee00c0ffee. To restore it, set restore-from to s3://backups/ on every "
        + "learner (in a PaxosCluster: spec.bootstrap.fromBackup, with only the destination and the secret)";

    private static readonly DestinationSpec Bucket = new() { S3 = new() { Bucket = "backups" } };
    private static readonly string[] Kept = [Ca, "paxos-root", App, "paxos-web"];

    public static TheoryData<NodeLayout> Layouts => [NodeLayout.Separate, NodeLayout.Combined];

    [Theory]
    [MemberData(nameof(Layouts))]
    public void The_resource_and_the_key_bring_back_the_newest_credentials(NodeLayout layout)
    {
        var lost = Found(layout, "key");
        lost.Secrets.All.Remove(App);
        lost.AskForAuthority("clients");
        lost.Run();

        var restored = ApplyAgain(lost);
        RunAsApplication(restored, lost);

        Assert.Equal(Values(lost), Values(restored));
        Assert.Equal(lost.Secrets.All[Ca].Text("next.key"), restored.Secrets.All[Ca].Text("next.key"));
        Assert.Null(restored.Cluster.Status.Restore!.NewSecrets);
        Assert.Empty(restored.Done.OfType<DeletePod>());
        Assert.DoesNotContain(Values(lost), StatusJson.Write(restored.Cluster.Status).ToJsonString().Contains);
    }

    [Fact]
    public void An_archive_that_does_not_respond_sets_no_password_and_keeps_its_own()
    {
        var lost = Found(NodeLayout.Combined, "key");
        var saved = lost.Bucket.Saved;
        var restored = ApplyAgain(lost);
        restored.Bucket.Failure = "The bucket does not respond.";

        restored.Run();

        restored.Expect("Ready", "False", "The bucket does not respond.");
        Assert.Empty(restored.Done.OfType<ChangeAccess>());
        Assert.DoesNotContain(App, restored.Secrets.All.Keys);
        Assert.Same(saved, restored.Bucket.Saved);

        // The pods that are made after the restore has ended must still be able to read its source.
        restored.Pods.Clear();
        restored.Bucket.Failure = null;
        RunAsApplication(restored, lost);
        Assert.Equal(Values(lost), Values(restored));
    }

    [Theory]
    [MemberData(nameof(Layouts))]
    public void A_cluster_that_waits_says_why_and_gets_its_credentials_once_bootstrap_is_added(NodeLayout layout)
    {
        var lost = Found(layout, "key");
        var restored = ApplyAgain(lost, spec => spec with { Bootstrap = null });
        restored.Refusal = pod => pod.Setting("begin-from") is null ? Waiting : null;
        restored.Run(passes: 20);

        restored.Expect("Ready", "False", "has cluster 00c0ffee00c0ffee. To restore it, set spec.bootstrap.fromBackup, with only");
        restored.Expect("Stalled", "True", Reasons.StartRefused);
        Assert.DoesNotContain(App, restored.Secrets.All.Keys);

        restored.Edit(spec => spec with { Bootstrap = lost.Cluster.Spec.Bootstrap });
        restored.Execute(restored.PlanAndReport());
        Assert.Equal(restored.PodsWith("learner").Count, restored.Plan().Actions.OfType<DeletePod>().Count());
        RunAsApplication(restored, lost);

        Assert.Equal(Values(lost), Values(restored));
        Assert.Equal("Restored", restored.Cluster.Status.Restore!.Phase);
    }

    [Theory]
    [InlineData(null, "0.9.0")]
    [InlineData("key", "0.8.0")]
    public void Without_archived_credentials_the_new_ones_are_named_and_saved_ones_work_at_once(string? key, string version)
    {
        var lost = Found(NodeLayout.Separate, key, version);
        var restored = ApplyAgain(lost);
        restored.Run();

        Assert.Null(lost.Bucket.Saved);
        Assert.Equal(Kept, restored.Cluster.Status.Restore!.NewSecrets!);
        restored.Expect("Advice", "True", $"{Reasons.CredentialsNew}: The data is restored, but these Secrets are new: {Ca}, paxos-root");

        // kubectl apply replaces the values, and leaves the annotations that the saved Secret lacks.
        foreach (var name in Kept)
        {
            restored.Secrets.All[name] =
                new(new V1Secret { Metadata = restored.Secrets.All[name].Secret.Metadata, Data = lost.Secrets.All[name].Secret.Data });
        }

        restored.RunWithoutRestart();

        AssertServesWithCaOf(restored, lost);
        Assert.Equal(Values(lost), Values(restored));
        Assert.Null(restored.Cluster.Status.Restore.NewSecrets);
    }

    [Fact]
    public void A_secret_that_exists_is_newer_than_the_archives()
    {
        var lost = Found(NodeLayout.Combined, "key");
        var restored = ApplyAgain(lost);
        var data = new Dictionary<string, byte[]> { ["password"] = "changed"u8.ToArray() };
        restored.Secrets.All[App] = new(new V1Secret { Metadata = lost.Secrets.All[App].Secret.Metadata, Data = data });

        restored.Run();

        Assert.Equal("changed", restored.Secrets.All[App].Password());
        Assert.Equal("changed", restored.Bucket.Saved!.Passwords["app"]);
        AssertServesWithCaOf(restored, lost);
    }

    [Fact]
    public void A_user_whom_the_archive_lacks_is_named_as_new()
    {
        var lost = Found(NodeLayout.Combined, "key");
        var auth = lost.Cluster.Spec.Auth;
        var restored = ApplyAgain(lost, spec => spec with { Auth = auth with { Users = [.. auth.Users, new() { Name = "late" }] } });

        restored.Run();

        Assert.Equal(["paxos-user-late"], restored.Cluster.Status.Restore!.NewSecrets!);
    }

    [Fact]
    public void The_archive_is_not_healthy_without_the_credentials_and_a_nodes_warning_is_kept()
    {
        var simulation = Found(NodeLayout.Combined, "key");
        const string Sentence = "The log is archived up to 2026-01-02T03:04:05Z; the newest backup is 1. The source names another state.";
        simulation.Archives["acceptor1"] = SampleReports.Archive(uploads: true, healthy: true, Sentence);
        simulation.Expect(ArchiveConditions.Healthy, "True", "every 10 s. The source names another state.");

        simulation.Bucket.Failure = "Access is denied.";

        simulation.Expect(ArchiveConditions.Healthy, "False", "not the present CA and passwords. Access is denied.");
        Assert.True(simulation.Plan().IsSettled);
    }

    [Fact]
    public void Secrets_that_vanish_one_by_one_take_nothing_from_the_archive()
    {
        var simulation = Found(NodeLayout.Combined, "key");
        var saved = simulation.Bucket.Saved!.Clone();
        foreach (var name in Kept.Reverse())
        {
            simulation.Secrets.All.Remove(name);
            simulation.Plan();
            Assert.Equal(saved, simulation.Bucket.Saved);
        }
    }

    private static SimulatedCluster Found(NodeLayout layout, string? key, string version = "0.9.0")
    {
        var simulation = SimulatedClusters.Empty(_ => Api.Samples.Valid(Api.Samples.Read("minimal.yaml")).Spec with
        {
            Version = version,
            Layout = layout,
            Tls = SecureClusters.ByOperator,
            Auth = new() { Enabled = true, Users = [new() { Name = "app" }] },
            Backup = new() { Destination = Bucket, EncryptionSecret = key },
            Bootstrap = new() { FromBackup = new() { Destination = Bucket, EncryptionSecret = key, AllowEmpty = true } },
        });
        (simulation.Access, simulation.AppliesAccess) = (SimulatedUsers.None, true);
        simulation.Run();
        Assert.Equal("Ready", simulation.Cluster.Status.Phase);
        Assert.Null(simulation.Cluster.Status.Restore!.NewSecrets);
        return simulation;
    }

    private static SimulatedCluster ApplyAgain(SimulatedCluster lost, Func<ClusterSpec, ClusterSpec>? change = null) => new()
    {
        Cluster = new()
        {
            Metadata = lost.Cluster.Metadata with { Uid = "uid-of-second" },
            Spec = change?.Invoke(lost.Cluster.Spec) ?? lost.Cluster.Spec,
        },
        Bucket = lost.Bucket,
        Now = lost.Now + TimeSpan.FromHours(1),
        Revision = NodeStart.RevisionBump + 7,
        Access = SimulatedUsers.None,
        AppliesAccess = true,
    };

    // In no pass may an application's Secret, or the store, get anything but the earlier password, or Ready come before the CA.
    private static void RunAsApplication(SimulatedCluster restored, SimulatedCluster lost)
    {
        for (var pass = 0; pass < 100 && restored.Status().Phase != "Ready"; pass++)
        {
            restored.Run(passes: 1);
            if (restored.Secrets.All.GetValueOrDefault(App) is { } secret)
            {
                Assert.Equal(lost.Secrets.All[App].Password(), secret.Password());
                Assert.True(secret.Bundle("ca.crt").Has(lost.Secrets.All[Ca].Pair()!.Facts));
            }

            Assert.True(!restored.Done.OfType<ChangeAccess>().Any() || Values(lost).SequenceEqual(Values(restored)));
        }

        restored.Expect("Ready", "True", Reasons.AllNodesReady);
        AssertServesWithCaOf(restored, lost);
        restored.Run();
        var trusted = restored.Loaded("trusted-ca-file").Select(authority => authority.Fingerprint).Order();
        Assert.Equal(lost.Loaded("trusted-ca-file").Select(authority => authority.Fingerprint).Order(), trusted);
    }

    private static void AssertServesWithCaOf(SimulatedCluster restored, SimulatedCluster lost) => Assert.All(
        restored.Loaded("cert-file"), shown => Assert.Equal(lost.Secrets.All[Ca].Pair()!.Facts.Subject, shown.Issuer));

    private static List<string> Values(SimulatedCluster simulation) =>
        [.. Kept.Select(name => simulation.Secrets.All[name]).Select(secret => secret.Password() ?? secret.Text("tls.key")!)];
}
