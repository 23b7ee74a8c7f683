using System.Security.Cryptography;
using Paxos.Backup.Storage;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Disk;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Archiving;

/// <summary>Adds what one server is enough for: faults on the way to it, credentials, and the comparison with a folder.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class SeaweedStoreTests(SeaweedServer server) : ObjectStoreTests(server), IClassFixture<SeaweedServer>
{
    [Fact]
    public void A_folder_behaves_as_a_bucket()
    {
        using var folder = new ScratchFolder();
        using var store = new FolderStore(folder.Sub("new"));

        AssertWritesReadsDeletesAndLists(store);
    }

    [Fact]
    public async Task A_busy_server_and_a_cut_body_are_tried_again()
    {
        await using var gateway = new FaultyGateway(Server.Port);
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
        await using var gateway = new FaultyGateway(Server.Port) { Always = FaultyGateway.Refuse(403, "RequestTimeTooSkewed") };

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
        await using var gateway = new FaultyGateway(Server.Port);
        var url = $"s3://{S3Server.Bucket}/orders?endpoint={gateway.Endpoint}";
        await using var cluster = await ArchivingCluster.StartAsync(1, url, $"archiveCredentials: {Server.CredentialsFile}");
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

        var verified = await CommandLine.RunAsync("backup", "verify", "--archive", url, "--archive-credentials", Server.CredentialsFile);
        Assert.StartsWith("The archive is good. Revisions replayed: 3,", verified.Output, StringComparison.Ordinal);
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
        var url = $"s3://{S3Server.Bucket}/role?endpoint=http://127.0.0.1:{Server.Port}";

        await using var cluster = await CombinedCluster.StartAsync(1, variables, $"archive: {url}", "archiveInterval: 1s");
        await cluster.Clients[0].PutAsync("colour", "red");
        await cluster.ControlAsync("backup", "now", "--wait");

        var verified = await CommandLine.RunAsync(["backup", "verify", "--archive", url], Stream.Null, variables);
        Assert.Contains("The archive is good.", verified.Output, StringComparison.Ordinal);
    }
}
