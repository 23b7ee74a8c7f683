using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Amazon.S3;
using Amazon.S3.Model;
using Paxos.Backup.Format;
using Paxos.Backup.Origins;
using Paxos.Backup.Storage;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Archiving;

/// <summary>What every real S3 server must do for an archive.</summary>
public abstract class ObjectStoreTests(S3Server server)
{
    protected S3Server Server => server;

    [Fact]
    public void A_bucket_writes_reads_deletes_and_lists_beyond_a_page()
    {
        using var store = Open();

        AssertWritesReadsDeletesAndLists(store);
    }

    [Fact]
    public async Task A_bucket_with_Object_Lock_accepts_writes_and_deletions_and_keeps_the_versions()
    {
        using var client = server.Connect();
        await client.PutBucketAsync(new PutBucketRequest { BucketName = "locked", ObjectLockEnabledForBucket = true });
        var rule = new ObjectLockRule { DefaultRetention = new() { Mode = ObjectLockRetentionMode.Compliance, Days = 1 } };
        await client.PutObjectLockConfigurationAsync(
            new() { BucketName = "locked", ObjectLockConfiguration = new() { ObjectLockEnabled = "Enabled", Rule = rule } });
        using var store = Open(bucket: "locked");

        store.Write("new", "new"u8.ToArray());
        store.Write("old", "old"u8.ToArray());
        store.Delete("old");

        Assert.Equal(["new"], store.List(""));
        Assert.Null(store.Read("old"));
        Assert.Contains((await client.ListVersionsAsync("locked")).Versions, it => it is { Key: "p/old", IsDeleteMarker: not true });

        using var archive = new Archive(store, ArchiveKeys.None, "locked", default);
        store.Delete("new");
        store.Write("cluster-00000000000000bb/log/1", "1"u8.ToArray());
        Assert.False(EmptyArchive.IsEmpty(archive, new("locked", "p/"), clusterId: 1));
        store.Delete("cluster-00000000000000bb/log/1");
        Assert.True(EmptyArchive.IsEmpty(archive, new("locked", "p/"), clusterId: 1));
    }

    [Fact]
    public async Task Health_list_verify_and_restore_agree_on_a_lost_key_and_a_second_history()
    {
        var url = $"s3://{S3Server.Bucket}/verdict?endpoint=http://127.0.0.1:{server.Port}";
        var options = new Paxos.Backup.Writing.ArchiveOptions { Interval = TimeSpan.FromSeconds(1) };
        var old = new ScriptedLearner { Options = options };
        var kept = new ScriptedLearner(disk: 2) { Options = options };
        kept.Wait(TimeSpan.FromHours(1));
        Assert.True(IsHealthyAfterRun(old, ArchiveKeys.None));
        Assert.True(IsHealthyAfterRun(old, new([new byte[32], null])));
        Assert.Equal(("MissingKey", false, false), await AskAsync());

        // A verification also reads the older log, which still needs the key.
        Assert.True(IsHealthyAfterRun(old, ArchiveKeys.None));
        Assert.Equal(("Restorable", false, true), await AskAsync());

        Assert.False(IsHealthyAfterRun(kept, ArchiveKeys.None));
        Assert.Equal(("SeveralHistories", false, false), await AskAsync());
        Assert.Contains("--force", (await RunAsync("abandon", "--cluster-id", $"{kept.ClusterId:x16}")).Error, StringComparison.Ordinal);
        Assert.Equal(0, (await RunAsync("abandon", "--cluster-id", $"{old.ClusterId:x16}")).ExitCode);
        Assert.True(IsHealthyAfterRun(kept, ArchiveKeys.None));
        Assert.Equal(("Restorable", true, true), await AskAsync());

        bool IsHealthyAfterRun(ScriptedLearner learner, ArchiveKeys keys)
        {
            using var archiver = learner.NewArchiver(
                () => new Archive(new S3Store(ArchiveLocation.Parse(url)!, S3Server.SettingsOf("writer"), default), keys, url, default));
            learner.Write(3, archiver);
            return archiver.EvaluateHealth().IsHealthy;
        }

        Task<CommandLine.Outcome> RunAsync(params string[] words) =>
            CommandLine.RunAsync(["backup", .. words, "--archive", url, "--archive-credentials", server.CredentialsFile]);

        async Task<(string Listed, bool Verifies, bool Restores)> AskAsync() => (
            (string)JsonNode.Parse((await RunAsync("list", "-w", "json")).Output)!["verdict"]!["outcome"]!,
            (await RunAsync("verify")).ExitCode == 0,
            (await RunAsync("restore")).ExitCode == 0);
    }

    // From about 100 objects on, the body of a listing arrives separately from its headers.
    [Theory]
    [InlineData(200)]
    [LongInlineData(2_000)]
    public async Task A_node_verifies_and_restores_many_objects_and_serves_while_it_lists_as_many(int count)
    {
        using var store = Open();
        var revision = WriteOldArchive(store, $"old{count}/", count);

        var verified = await NodeRun.ToEndAsync(
            NodeUnderTest.Path, "--verify-archive", "--archive", UrlOf("old"), "--archive-credentials", server.CredentialsFile);
        Assert.Contains("The archive is good.", verified.Output, StringComparison.Ordinal);

        await using var cluster = await CombinedCluster.StartAsync(
            1,
            $"beginFrom: {UrlOf("old")}",
            "bumpRevision: 0",
            $"archive: {UrlOf("new")}",
            "archiveInterval: 1s",
            $"archiveCredentials: {server.CredentialsFile}");
        Assert.Equal(revision, await cluster.Clients[0].ReadRevisionAsync());
        await cluster.ControlAsync("backup", "now", "--wait");
        await cluster.Nodes[0].StopAsync();

        // These names sort after every segment, so each audit of the log has them all.
        var log = $"new{count}/{store.List($"new{count}/").Single()}log/";
        Upload(store, Enumerable.Range(0, count).Select(number => ($"{log}other-{number}", new byte[1])));
        cluster.SetVariables(RuntimeVariables.NoSpareThreads);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        Assert.Equal(revision + 1, await cluster.Clients[0].PutAsync("colour", "blue"));
        await cluster.UntilArchivedAsync();

        string UrlOf(string folder) => $"s3://{S3Server.Bucket}/p/{folder}{count}?endpoint=http://127.0.0.1:{server.Port}";
    }

    protected static void AssertWritesReadsDeletesAndLists(IObjectStore store)
    {
        var names = Enumerable.Range(0, 1_010).Select(it => $"{it:D5}-x").ToList();
        var large = RandomNumberGenerator.GetBytes(9 << 20);
        Assert.Empty(store.List("a/"));

        Upload(store, names.Select(name => ($"a/log/{name}", new byte[1])));
        store.Write("a/large", large);
        store.Delete("a/log/00000-x");
        store.Delete("a/never");

        Assert.Equal(["large", "log/"], store.List("a/"));
        Assert.Equal([("large", large.Length), ("log/", null)], store.ListWithSizes("a/"));
        Assert.Equal(names[1..], store.List("a/log/"));
        Assert.Equal(names[1_005..], store.List("a/log/", "01005"));
        Assert.True(large.AsSpan().SequenceEqual(store.Read("a/large")));
        Assert.Null(store.Read("a/never"));
    }

    // Returns the last revision.
    private static long WriteOldArchive(S3Store store, string folder, int segments)
    {
        using var objects = new MemoryObjects();
        var learner = new ScriptedLearner { Options = new() { Interval = TimeSpan.FromSeconds(1) } };
        using var archiver = learner.NewArchiver(() => objects.Open());
        learner.Write(segments, archiver);
        Assert.InRange(objects.Objects.Count, segments, segments + 10);
        Upload(store, objects.Objects.Select(pair => (folder + pair.Key, pair.Value)));
        return learner.Store.Revision;
    }

    private static void Upload(IObjectStore store, IEnumerable<(string Name, byte[] Content)> objects) =>
        Parallel.ForEach(objects, new ParallelOptions { MaxDegreeOfParallelism = 4 }, entry => store.Write(entry.Name, entry.Content));

    private protected S3Store Open(
        string? endpoint = null, string bucket = S3Server.Bucket, string user = "writer", string secret = S3Server.Secret) =>
        new(new(bucket, "p/", endpoint ?? $"http://127.0.0.1:{server.Port}"), S3Server.SettingsOf(user, secret), default);
}

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class MinioStoreTests(MinioServer server) : ObjectStoreTests(server), IClassFixture<MinioServer>;
