using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Amazon.Runtime;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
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
        var (names, large) = (Enumerable.Range(0, 1_010).Select(it => $"{it:D5}-x").ToList(), RandomNumberGenerator.GetBytes(9 << 20));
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
    public async Task Each_mistake_has_its_cause_and_the_next_step()
    {
        await using var gateway = new FaultyGateway(server.Port) { Always = FaultyGateway.Refuse(403, "RequestTimeTooSkewed") };
        await using var untrusted = await StartUntrustedAsync();

        AssertRefused(Open(bucket: "other"), "has no bucket other. Create it");
        AssertRefused(Open(secret: "wrong"), "does not accept the credentials (SignatureDoesNotMatch). Correct");
        AssertRefused(Open(user: "reader"), "access is denied");
        AssertRefused(Open(gateway.Endpoint), "clock differs too much");
        AssertRefused(Open($"http://127.0.0.1:{FreePorts.Take()}"), "cannot be reached (Connection refused");
        AssertRefused(Open(untrusted.Urls.Single()), "Put its CA into a file");

        static void AssertRefused(S3Store store, string words)
        {
            using var own = store;
            var refusal = Assert.Throws<BackupException>(() => own.Write("x", own.List("").Select(_ => (byte)1).ToArray()));
            Assert.Contains(words, refusal.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Writes_go_on_while_S3_hangs_or_fails_and_then_the_chain_does()
    {
        await using var gateway = new FaultyGateway(server.Port);
        var url = $"s3://{S3Server.Bucket}/orders?endpoint={gateway.Endpoint}";
        await using var cluster = await ArchivingCluster.StartAsync(1, url, $"archiveCredentials: {server.CredentialsFile}");
        await cluster.Clients[0].PutAsync("colour", "red");
        await cluster.ControlAsync("backup", "now", "--wait");
        var (asked, released) = (new TaskCompletionSource(), new TaskCompletionSource());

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
        await cluster.UntilLoggedAsync(cluster.Nodes[0], "answers 503 SlowDown");
        await cluster.Clients[0].PutAsync("colour", "black");
        gateway.Always = null;
        await cluster.UntilArchivedAsync();

        var verified = await CommandLine.RunAsync("backup", "verify", "--archive", url, "--archive-credentials", server.CredentialsFile);
        Assert.StartsWith("The archive is good. Revisions replayed: 3,", verified.Output, StringComparison.Ordinal);
    }

    // From about 100 objects on, the body of a listing comes apart from its headers.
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

        // These names sort behind every segment, so the listing before each upload has them all.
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

    private static async Task<WebApplication> StartUntrustedAsync()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var certificate = new CertificateRequest("CN=127.0.0.1", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, port => port.UseHttps(certificate)));
        var application = builder.Build();
        await application.StartAsync();
        return application;
    }

    private S3Store Open(
        string? endpoint = null, string bucket = S3Server.Bucket, string user = "writer", string secret = S3Server.Secret) =>
        new(new(bucket, "p/", endpoint ?? $"http://127.0.0.1:{server.Port}"), new BasicAWSCredentials(user, secret), _ => null, default);
}
