using Amazon.Runtime;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Node.Tests.Archiving;
using Paxos.Node.Tests.Disk;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Quotas;
using Paxos.Operator.Api.Resource;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Log;
using Paxos.Protocol.Proposing;
using Paxos.Protocol.Store;

#pragma warning disable CS0618 // These tests are programs that were written against earlier versions.

namespace Paxos.Node.Tests.Released;

/// <summary>The obsolete members give the results of their successors.</summary>
public sealed class ForwarderTests : IDisposable
{
    private readonly MemoryObjects objects = new();
    private readonly ScriptedLearner learner = new();

    public void Dispose() => objects.Dispose();

    [Theory]
    [InlineData("NoSpace", true)]
    [InlineData("Alive, DiskFullIn 1 min", true)]
    [InlineData("Alive, DiskFullIn 2 min", false)]
    [InlineData("", false)]
    public void A_nearly_full_disk_is_found_in_the_text_of_a_condition(string conditions, bool isFull) =>
        Assert.Equal(isFull, DiskShortage.IsNearlyFull(conditions));

    [Fact]
    public void A_plan_is_taken_apart_and_replayed_by_its_chain()
    {
        using var archive = WriteArchive();
        var revision = learner.Store.Revision - 3;

        var (point, chain, bases, highest) = RestorePlan.Make(archive, new() { Revision = revision });
        var replay = new Replay(chain, bases[0], WorkProgress.None);
        replay.ApplyTo(point);
        var rebuilt = Replay.Run(new RestorePlan(point, chain, [bases[0]], highest), WorkProgress.None, Assert.Fail);

        Assert.Equal(revision, replay.State.Store.Revision);
        Assert.Equal((revision, bases[0]), (rebuilt.State.Store.Revision, rebuilt.Base));
    }

    [Fact]
    public void A_chain_has_its_segments_up_to_a_lost_one()
    {
        using var archive = WriteArchive();
        var history = archive.Of(learner.ClusterId);
        var whole = Assert.Single(Chain.ListAll(history)).Segments;
        objects.Delete(history.PathOf(whole[1]));

        Chain.ListAll(history)[0].Deconstruct(out _, out var bases, out var segments, out var gap, out bool isLoss);

        Assert.Equal([whole[0]], segments);
        Assert.Equal((whole[1].First, true), (gap?.First, isLoss));
        Assert.Equal(whole[0].Last, new Chain(history, bases, segments, gap, isLoss).End);
    }

    [Fact]
    public void A_plan_warns_as_its_replay_does()
    {
        using var archive = WriteArchive();
        var point = new RestorePoint { At = learner.Clock.GetUtcNow().AddSeconds(30) };
        var warnings = new List<string>();

        ScriptedLearner.Restore(archive, point, warnings);

        Assert.Equal([Assert.Single(warnings)], RestorePlan.Make(archive, point).Warnings);
        Assert.Empty(RestorePlan.Make(archive, new()).Warnings);
    }

    [Fact]
    public void Deleting_expired_backups_keeps_two_that_restore()
    {
        using var archive = WriteArchive();
        var history = archive.Of(learner.ClusterId);
        var bases = history.ListBases();
        var oldest = new ArchiveOptions().FindOldestKept(bases, ScriptedLearner.Start.AddYears(1))!;

        Assert.NotEmpty(history.DeleteBefore(oldest, bases).ToList());

        Assert.Equal(bases[^2..], history.ListBases());
        Assert.Equal(oldest.Revision + 1, ScriptedLearner.Restore(archive, new() { Revision = oldest.Revision + 1 }).State.Store.Revision);
    }

    [Fact]
    public async Task Credentials_from_a_file_sign_the_requests_to_s3()
    {
        using var folder = new ScratchFolder();
        await File.WriteAllTextAsync(folder.Sub("keys"), "AWS_ACCESS_KEY_ID=given\nAWS_SECRET_ACCESS_KEY=secret\n");
        var signature = "";
        await using var server = new FaultyGateway(context =>
        {
            signature = context.Request.Headers.Authorization.ToString();
            return Task.CompletedTask;
        });
        var credentials = Assert.IsType<BasicAWSCredentials>(SecretText.ReadCredentials(folder.Sub("keys"), ReadVariable));
        var location = ArchiveLocation.Parse($"s3://bucket?endpoint={server.Endpoint}")!;
        using var store = new S3Store(location, credentials, ReadVariable, default);

        store.Delete("object");

        Assert.Contains("Credential=given/", signature, StringComparison.Ordinal);

        string? ReadVariable(string name) => name switch
        {
            "HOME" => folder.Path,
            "AWS_ACCESS_KEY_ID" or "AWS_SECRET_ACCESS_KEY" => "environment",
            _ => null,
        };
    }

    [Fact]
    public void An_obsolete_property_sets_its_successor()
    {
        var check = new CheckName(Slot.First, Slot.First, ScriptedLearner.Start, IsGood: true);
        var position = new LearnerPosition(1, Slot.First, ChainHash.Empty, Slot.None, 1, IsFirst: false);

        Assert.Equal((CheckKind.Good, CheckKind.Bad), (check.Kind, (check with { IsGood = false }).Kind));
        Assert.Equal((1, 0), (position.Rank, (position with { IsFirst = true }).Rank));
        Assert.Equal(ArchiveTail.Empty, new ArchiveProgress { Tail = ArchiveTail.Empty }.Tail);
        Assert.Equal(7, new ValueLimits { ApartBytes = 7 }.SeparationThresholdBytes);
        Assert.Equal(new StoreSize(9) { SeparatedBytes = 7 }, new StoreSize(9) { ApartBytes = 7 });
        Assert.Equal(2, new StoreSize(9, ApartBytes: 7).IndexBytes);
    }

    [Fact]
    public void Arguments_may_have_the_names_of_either_version()
    {
        Assert.True(NodeVersion.IsAtLeast(present: "0.5.0", version: "0.4.0"));
        Assert.False(NodeVersion.IsAtLeast(actual: "0.4.0", version: "0.5.0"));
        Assert.Equal(QuotaChange.Between(current: [], desired: []), QuotaChange.Between(present: [], wanted: []));
    }

    [Fact]
    public void The_secrets_of_an_archive_say_whether_they_have_keys()
    {
        var destination = new DestinationSpec { S3 = new() { Bucket = "bucket", CredentialsSecret = "s3" } };
        var spec = new ClusterSpec { Backup = new() { Destination = destination, EncryptionSecret = "keys" } };

        var variables = NodeArchive.Variables(spec, (ArchiveSecret secret) => $"{secret.Name}:{secret.HasKeys}").ToDictionary();

        Assert.Equal(("keys:True", "s3:False"), (variables["PAXOS_ARCHIVE_KEY_FILE"], variables["PAXOS_ARCHIVE_CREDENTIALS"]));
    }

    private Archive WriteArchive()
    {
        using var archiver = learner.NewArchiver(() => objects.Open());
        learner.Write(seconds: 200, archiver);
        learner.Step(archiver, isLast: true);
        return objects.Open();
    }
}
