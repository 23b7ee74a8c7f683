using System.Security.Cryptography;
using Amazon.S3;
using Amazon.S3.Model;
using Paxos.Backup.Storage;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Disk;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Archiving;

/// <summary>A folder, and a real S3 server with the faults that it has in use.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class ObjectStoreTests(S3Server server) : IClassFixture<S3Server>
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Both_stores_write_read_delete_and_list_beyond_a_page(bool isS3)
    {
        using var folder = new ScratchFolder();
        using IObjectStore store = isS3 ? Open() : new FolderStore(folder.Sub("new"));
        var names = Enumerable.Range(0, 1_010).Select(it => $"{it:D5}-x").ToList();
        var large = RandomNumberGenerator.GetBytes(9 << 20);
        Assert.Empty(store.List("a/"));

        Upload(store, names.Select(name => ($"a/log/{name}", new byte[1])));
        store.Write("a/large", large);
        store.Delete("a/log/00000-x");
        store.Delete("a/never");

        Assert.Equal(["large", "log/"], store.List("a/"));
        Assert.Equal(names[1..], store.List("a/log/"));
        Assert.Equal(names[1_005..], store.List("a/log/", "01005"));
        Assert.True(large.AsSpan().SequenceEqual(store.Read("a/large")));
        Assert.Null(store.Read("a/never"));
    }

    [Fact]
    public async Task A_busy_server_and_a_cut_body_are_tried_again()
    {
        await using var gateway = new FaultyGateway(server.Port);
        using var store = Open(gateway.Endpoint);
        var content = RandomNumberGenerator.GetBytes(1 << 20);

        gateway.Next.Enqueue(FaultyGateway.Refuse(503, "SlowDown"));
        store.Write("busy", content);
        gateway.Next.Enqueue(gateway.CutAsync);
        Assert.Equal(content, store.Read("busy"));

        gateway.Next.Enqueue(gateway.CutAsync);
        Assert.Contains("busy", store.List(""));

        gateway.Always = gateway.CutAsync;
        Assert.Throws<BackupException>(() => store.Read("busy"));
    }

    [Fact]
    public async Task Each_error_has_its_cause_and_the_next_step()
    {
        await using var gateway = new FaultyGateway(server.Port) { Always = FaultyGateway.Refuse(403, "RequestTimeTooSkewed") };

        AssertRefused(Open(bucket: "other"), "has no bucket other. Create it");
        AssertRefused(Open(secret: "wrong"), "does not accept the credentials (SignatureDoesNotMatch). Correct");
        AssertRefused(Open(user: "reader"), "access is denied");
        AssertRefused(Open(gateway.Endpoint), "clock differs too much");
        AssertRefused(Open($"http://127.0.0.1:{FreePorts.Take()}"), "cannot be reached (Connection refused");

        static void AssertRefused(S3Store store, string words)
        {
            using var own = store;
            var refusal = Assert.Throws<BackupException>(() => own.Write("x", own.List("").Select(_ => (byte)1).ToArray()));
            Assert.Contains(words, refusal.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Writes_continue_while_S3_hangs_or_fails_and_then_the_chain_does()
    {
        await using var gateway = new FaultyGateway(server.Port);
        var url = $"s3://{S3Server.Bucket}/orders?endpoint={gateway.Endpoint}";
        await using var cluster = await ArchivingCluster.StartAsync(1, url, $"archiveCredentials: {server.CredentialsFile}");
        await cluster.Clients[0].PutAsync("colour", "red");
        await cluster.ControlAsync("backup", "now", "--wait");
        var asked = new TaskCompletionSource();
        var released = new TaskCompletionSource();

        gateway.Always = async context =>
        {
            asked.TrySetResult();
            await released.Task;
            await FaultyGateway.Refuse(503, "SlowDown")(context);
        };
        await cluster.Clients[0].PutAsync("colour", "green");
        await asked.Task.WaitAsync(ProcessCluster.Timeout);
        await cluster.Clients[0].PutAsync("colour", "blue");
        released.SetResult();
        await cluster.UntilLoggedAsync(cluster.Nodes[0], "responded with 503 SlowDown");
        await cluster.Clients[0].PutAsync("colour", "black");
        gateway.Always = null;
        await cluster.UntilArchivedAsync();

        var verified = await CommandLine.RunAsync("backup", "verify", "--archive", url, "--archive-credentials", server.CredentialsFile);
        Assert.StartsWith("The archive is good. Revisions replayed: 3,", verified.Output, StringComparison.Ordinal);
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
    }

    [Fact]
    public async Task A_node_archives_with_a_role_whose_source_is_a_web_identity()
    {
        using var home = new ScratchFolder();
        await using var tokens = new FakeTokenService { SessionToken = "" };
        await File.WriteAllTextAsync(home.Sub("token"), "jwt");
        await File.WriteAllTextAsync(home.Sub("config"), $"""
            [default]
            role_arn = {FakeTokenService.Role}writer
            source_profile = pod
            [profile pod]
            role_arn = {FakeTokenService.Role}pod
            web_identity_token_file = {home.Sub("token")}
            """);
        var variables = tokens.VariablesIn(home.Path);
        var url = $"s3://{S3Server.Bucket}/role?endpoint=http://127.0.0.1:{server.Port}";

        await using var cluster = await CombinedCluster.StartAsync(1, variables, $"archive: {url}", "archiveInterval: 1s");
        await cluster.Clients[0].PutAsync("colour", "red");
        await cluster.ControlAsync("backup", "now", "--wait");

        var verified = await CommandLine.RunAsync(["backup", "verify", "--archive", url], Stream.Null, variables);
        Assert.Contains("The archive is good.", verified.Output, StringComparison.Ordinal);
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

    private S3Store Open(
        string? endpoint = null, string bucket = S3Server.Bucket, string user = "writer", string secret = S3Server.Secret) =>
        new(new(bucket, "p/", endpoint ?? $"http://127.0.0.1:{server.Port}"), S3Server.SettingsOf(user, secret), default);
}
