using System.Diagnostics;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Disk;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Node.Tests.Archiving;

/// <summary>The accidents that an archive is for, on real nodes.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class RestoreProcessTests(ITestOutputHelper output) : IDisposable
{
    private readonly ScratchFolder archive = new();

    public void Dispose() => archive.Dispose();

    [Fact]
    public async Task When_all_disks_are_lost_under_load_a_new_cluster_has_a_prefix_of_the_writes_and_never_restores_twice()
    {
        IReadOnlyList<StoredValue> archived;
        List<StoredValue> acknowledged;
        await using (var lost = await ArchivingCluster.StartAsync(3, archive.Path))
        {
            var writers = lost.Clients.Concat(lost.Clients).Select((client, index) => WriteUntilGoneAsync(client, $"{index}")).ToList();
            await lost.UntilAsync("writes are under way", async () => await lost.Clients[0].ReadRevisionAsync() > 500);
            archived = await lost.Clients[0].ReadValuesAsync();
            await lost.UntilArchivedAsync();
            await Task.WhenAll(lost.Nodes.Select(node => node.KillAsync()));
            acknowledged = [.. (await Task.WhenAll(writers)).SelectMany(values => values).OrderBy(value => value.Revision)];
        }

        await using var cluster = await ArchivingCluster.StartAsync(3, archive.Path, $"beginFrom: {archive.Path}");
        var restored = await cluster.Clients[2].ReadValuesAsync();

        Assert.Equal(archived, restored.Take(archived.Count));
        Assert.Equal(Enumerable.Range(2, restored.Count).Select(it => (long)it), restored.Select(value => value.Revision));
        Assert.Empty(acknowledged.Where(value => value.Revision <= restored[^1].Revision).Except(restored));
        var next = await cluster.Clients[0].AppendAsync("after the restore");
        Assert.True(next > acknowledged[^1].Revision + 1_000_000);

        await Task.WhenAll(cluster.Nodes.Select(node => node.KillAsync()));
        Directory.Delete(cluster.Nodes[2].DataFolder, recursive: true);
        cluster.StartMissing();
        await cluster.UntilLoggedAsync(cluster.Nodes[0], "restore-from is ignored");
        await cluster.UntilReadyAsync(cluster.Nodes[0]);
        Assert.Equal([.. restored, new StoredValue(next, "after the restore")], await cluster.Clients[0].ReadValuesAsync());
    }

    [Fact]
    public async Task The_same_settings_begin_empty_on_the_first_day_and_restore_after_a_disaster()
    {
        await File.WriteAllTextAsync(archive.Sub(".allow-empty"), "");
        string[] settings = [$"beginFrom: {archive.Path}", "beginAllowEmpty: true"];
        await using (var first = await ArchivingCluster.StartAsync(1, archive.Path, settings))
        {
            Assert.Equal(2, await first.Clients[0].PutAsync("colour", "red"));
            await first.UntilArchivedAsync();
        }

        await using var second = await ArchivingCluster.StartAsync(1, archive.Path, settings);

        Assert.Equal(["colour", "red"], (await second.ControlAsync("get", "colour")).Lines);
    }

    // Without a bump, both clusters have a revision 3, with different values.
    [Fact]
    public async Task A_restore_warns_of_an_open_store_and_an_undo_reaches_back_before_it()
    {
        DateTimeOffset whileGreen;
        await using (var first = await ArchivingCluster.StartAsync(1, archive.Path))
        {
            await first.Clients[0].PutAsync("colour", "red");
            await first.ControlAsync("backup", "now", "--wait");
            await first.Clients[0].PutAsync("colour", "green");
            whileGreen = DateTimeOffset.UtcNow;
            await first.UntilArchivedAsync();
            await first.Clients[0].PutAsync("colour", "blue");
            await first.UntilArchivedAsync();
        }

        var tested = await CommandLine.RunAsync("backup", "restore", "--archive", archive.Path, "--revision=2", "-w=json");
        Assert.False((bool)JsonNode.Parse(tested.Output)!["authEnabled"]!);
        string[] settings = [$"beginFrom: {archive.Path}#revision=2", "bumpRevision: 0"];
        await using var second = await ArchivingCluster.StartAsync(1, archive.Path, settings);
        await second.UntilLoggedAsync(second.Nodes[0], "auth enable");
        await second.Clients[0].PutAsync("colour", "black");
        await second.ControlAsync("backup", "now", "--wait");

        var plan = JsonNode.Parse((await second.ControlAsync("undo", "colour", $"--to={whileGreen:O}", "-w=json")).Output)!;
        await second.ControlAsync(["undo", "colour", .. $"{plan["options"]}".Split(' ')]);

        Assert.Equal(["colour", "green"], (await second.ControlAsync("get", "colour")).Lines);
    }

    [Fact]
    public async Task A_cluster_whose_source_is_wrong_serves_nothing_and_says_why()
    {
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 1, 1, 1), $"beginFrom: {archive.Path}");
        cluster.StartMissing();

        await cluster.UntilLoggedAsync(cluster["learner1"], "has no backup. Check the URL");

        using var client = cluster.Clients[0].Another(TimeSpan.FromSeconds(1));
        await Assert.ThrowsAsync<RpcException>(() => client.PutAsync("colour", "too early"));

        // The log has the failure before the node's status does.
        await cluster.UntilAsync("learner1 says why it is not ready", async () =>
            await cluster["learner1"].ObstacleAsync() is { } reason
            && reason.Contains("cannot load the restore source", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Another_learner_takes_over_and_an_emptied_folder_is_told_until_it_is_begun_anew()
    {
        await using var cluster = await ArchivingCluster.StartAsync(3, archive.Sub("orders"));
        await cluster.Clients[0].PutAsync("colour", "red");
        await cluster.ControlAsync("backup", "now", "--wait");
        var uploader = (await new Protos.Backups.BackupsClient(cluster.Clients[0].Channel).GetArchiveAsync(new())).Learner;
        await cluster[uploader].KillAsync();
        var other = cluster.Nodes.Index().First(node => node.Item.Name != uploader);
        string[] backUp = ["--endpoints", cluster.Clients[other.Index].Endpoint, "backup", "now", "--wait"];
        Assert.Equal(0, (await CommandLine.RunAsync(backUp)).ExitCode);

        Directory.Move(archive.Sub("orders"), archive.Sub("away"));
        await cluster.UntilLoggedAsync(other.Item, "the archive is not healthy, see");
        await cluster.UntilAsync("the outage is an event", async () =>
            (await CommandLine.RunAsync([.. backUp[..2], "events"])).Output.Contains("archive is not healthy", StringComparison.Ordinal));
        Assert.Contains("Mount the archive's volume", (await CommandLine.RunAsync(backUp)).Error, StringComparison.Ordinal);
        Assert.Equal(0, (await CommandLine.RunAsync([.. backUp, "--reinitialize"])).ExitCode);

        var restored = await CommandLine.RunAsync("backup", "restore", "--archive", archive.Sub("orders"), "-w=json");
        Assert.Equal(1, (int)JsonNode.Parse(restored.Output)!["keys"]!);
    }

    [LongFact]
    public async Task Undo_brings_back_10000_compacted_keys_beside_a_writer_and_leaves_one_that_has_changed_since()
    {
        await using var cluster = await ArchivingCluster.StartAsync(3, archive.Path);
        var client = cluster.Clients[0];
        await client.PutAsync("other", "stays");
        await cluster.ControlAsync("backup", "now", "--wait");
        foreach (var keys in Enumerable.Range(0, 10_000).Chunk(100))
        {
            var puts = keys.Select(key => new PutRequest { Key = Text($"app/{key:D5}"), Value = Text($"value {key}") });
            await new KV.KVClient(client.Channel).TxnAsync(new() { Success = { puts.Select(put => new RequestOp { RequestPut = put }) } });
        }

        var before = (await cluster.ControlAsync("get", "app/", "--prefix")).Output;
        var revision = await client.ReadRevisionAsync();
        await cluster.ControlAsync("del", "app/", "--prefix");
        await client.CompactAsync(revision + 1);
        await cluster.UntilArchivedAsync();
        var plan = JsonNode.Parse((await cluster.ControlAsync("undo", "app/", "--prefix", $"--to-revision={revision}", "-w=json")).Output)!;
        await client.PutAsync("app/00007", "written meanwhile");
        var writer = WriteUntilGoneAsync(cluster.Clients[1], "beside");
        var clock = Stopwatch.StartNew();

        var undone = await cluster.ControlAsync(["undo", "app/", "--prefix", .. ((string)plan["options"]!).Split(' ')]);

        output.WriteLine($"undo took {clock.Elapsed.TotalSeconds:0.0} s");
        Assert.Equal(10_000, (int)plan["comeBack"]!);
        Assert.Equal("Keys written: 9999, left because they had changed: 1.", undone.Lines[^1]);
        Assert.Contains("app/00007 has changed since the plan", undone.Error, StringComparison.Ordinal);
        var after = (await cluster.ControlAsync("get", "app/", "--prefix")).Output;
        Assert.Equal(before.Replace("value 7\n", "written meanwhile\n", StringComparison.Ordinal), after);
        var history = JsonNode.Parse((await cluster.ControlAsync("history", "app/00001", "-w=json")).Output)!.AsArray();
        Assert.Equal(["put", "delete", "put"], history.Select(change => (string?)change!["operation"]));
        Assert.NotNull((string?)history[1]!["date"]);
        await cluster.Nodes[1].KillAsync();
        Assert.NotEmpty(await writer);
    }

    [Fact]
    public async Task A_restore_is_tried_first_and_overwrites_no_file_and_an_export_begins_a_cluster_too()
    {
        using var files = new ScratchFolder();
        string[] point = ["--archive", archive.Path, "--revision", "3"];
        await using (var old = await ArchivingCluster.StartAsync(1, archive.Path))
        {
            await old.Clients[0].PutAsync("colour", "red");
            await old.ControlAsync("backup", "now", "--wait");
            await old.Clients[0].PutAsync("colour", "green");
            await old.Clients[0].PutAsync("colour", "blue");
            await old.Nodes[0].StopAsync();
        }

        Assert.Equal(0, (await CommandLine.RunAsync(["backup", "restore", "--target", files.Sub("new.yaml"), .. point])).ExitCode);
        Assert.Equal(0, (await CommandLine.RunAsync(["backup", "export", files.Sub("etcd.db"), .. point])).ExitCode);
        var again = await CommandLine.RunAsync(["backup", "export", files.Sub("new.yaml"), .. point]);

        Assert.Contains("must be a new file", again.Error, StringComparison.Ordinal);
        foreach (var settings in new[] { await File.ReadAllTextAsync(files.Sub("new.yaml")), $"beginFrom: {files.Sub("etcd.db")}" })
        {
            await using var cluster = await CombinedCluster.StartAsync(1, settings);
            Assert.Equal(["colour", "green"], (await cluster.ControlAsync("get", "colour")).Lines);
        }
    }

    private static ByteString Text(string text) => ByteString.CopyFromUtf8(text);

    private static async Task<List<StoredValue>> WriteUntilGoneAsync(StoreClient client, string name)
    {
        var written = new List<StoredValue>();
        try
        {
            while (true)
            {
                var value = $"{name}-{written.Count}";
                written.Add(new StoredValue(await client.AppendAsync(value), value));
            }
        }
        catch (RpcException)
        {
            return written;
        }
    }
}
