using System.Text.Json.Nodes;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Disk;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Archiving;

/// <summary>An undo destroys nothing that it was not asked to, on a real node.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class UndoScopeTests : IAsyncLifetime, IDisposable
{
    private readonly ScratchFolder archive = new();
    private ProcessCluster cluster = null!;

    public async Task InitializeAsync() => cluster = await ArchivingCluster.StartAsync(1, archive.Path);

    public async Task DisposeAsync() => await cluster.DisposeAsync();

    public void Dispose() => archive.Dispose();

    // Revision 6 deletes the prefix. An undo to the state before it knows of no later deletion.
    [Theory]
    [InlineData("--revision 6", false, "a=1 b=later new=later")]
    [InlineData("--revision 6", true, "a=1 b=later new=later")]
    [InlineData("app/ --prefix --to-revision 5", false, "a=1 b=later c=1 new=later")]
    [InlineData("app/ --prefix --to-revision 5", true, "a=1 b=later c=1 new=later")]
    [InlineData("app/ --prefix --to-revision 5 --delete-new-keys", true, "a=1 b=1 c=1")]
    public async Task A_deleted_prefix_comes_back_beside_the_writes_since(string options, bool isCompacted, string expected)
    {
        await RunAsync("put other 1", "backup now --wait", "put app/a 1", "put app/b 1", "put app/c 1", "del app/ --prefix");
        await RunAsync("put app/b later", "put app/c later", "del app/c", "put app/new later", "put other later");
        if (isCompacted)
        {
            await cluster.UntilArchivedAsync();
            await RunAsync("compaction 10");
        }

        var plan = JsonNode.Parse(await RunAsync($"undo {options} -w json"))!;
        Assert.Equal("b=later new=later", await ReadAsync());
        await RunAsync($"undo {(options.StartsWith("app/", StringComparison.Ordinal) ? "app/ --prefix " : "")}{plan["options"]}");

        Assert.Equal(expected, await ReadAsync());
        Assert.Equal("other\nlater\n", await RunAsync("get other"));
        Assert.Equal(0, (int)JsonNode.Parse(await RunAsync($"undo {options} --yes -w json"))!["written"]!);
    }

    [Fact]
    public async Task One_revision_is_taken_back_with_all_its_kinds_of_changes_and_only_for_the_keys_that_are_named()
    {
        await RunAsync("put app/changed 1", "put app/deleted 1", "put app/twice 1");
        var transaction = "\nput app/changed 2\ndel app/deleted\nput app/made 2\nput app/twice 2\nput other 2\n\n\n"u8.ToArray();
        await CommandLine.RunAsync(["--endpoints", cluster.Clients[0].Endpoint, "txn"], new MemoryStream(transaction), []);
        await RunAsync("put app/twice 2");

        var done = await RunAsync("undo app/ --prefix --revision 5 --yes");

        Assert.Equal("changed=1 deleted=1 twice=2", await ReadAsync());
        Assert.Equal("other\n2\n", await RunAsync("get other"));
        Assert.Matches("(?s)delete +- +app/made.*change +- +app/changed.*bring back +- +app/deleted.*again +- +app/twice", done);
    }

    [Fact]
    public async Task The_plan_names_a_bounded_number_of_keys_as_text_and_hides_no_lease_behind_others()
    {
        await RunAsync("put first 1");
        await Task.WhenAll(Enumerable.Range(0, 50).Select(key => cluster.Clients[0].PutAsync($"app/\u001b[31m{key:D2}", "1")));
        var lease = (await RunAsync("lease grant 600")).Split(' ')[1];
        await RunAsync($"put app/lock 1 --lease {lease}");

        var plan = await RunAsync("undo app/ --prefix --to-revision 2 --delete-new-keys");

        Assert.Matches($"delete +{lease} +app/lock\n", plan);
        Assert.Contains("and 30 more", plan, StringComparison.Ordinal);
        Assert.DoesNotContain('\u001b', plan);
    }

    [Theory]
    [InlineData(2, "It is 9", "undo --revision 9")]
    [InlineData(2, "one of --revision", "undo a --revision 2 --to-revision 2")]
    [InlineData(2, "KEY is missing", "undo --to-revision 2 --yes")]
    [InlineData(2, "--cluster-id 00000000000000ff", "undo --revision 2 --cluster-id 00000000000000ff")]
    [InlineData(1, "Revision 2 has changed none", "undo b --revision 2 --yes")]
    [InlineData(1, "Revision 1 has changed none", "undo --revision 1 --yes")]
    public async Task What_names_no_change_of_this_store_is_refused(int exitCode, string words, string command)
    {
        await RunAsync("put a 1");

        var outcome = await CommandLine.RunAsync(["--endpoints", cluster.Clients[0].Endpoint, .. command.Split(' ')]);

        Assert.Contains(words, outcome.Error, StringComparison.Ordinal);
        Assert.Equal((exitCode, 2), (outcome.ExitCode, await cluster.Clients[0].ReadRevisionAsync()));
    }

    [Fact]
    public async Task A_later_change_that_is_neither_in_the_store_nor_in_the_archive_stops_the_undo_of_a_revision()
    {
        using var stale = new ScratchFolder();
        await RunAsync("put app/a 1", "backup now --wait", "del app/a");
        await cluster.UntilArchivedAsync();
        await cluster.Nodes[0].StopAsync();
        await NodeRun.ToEndAsync("/bin/cp", "-r", $"{archive.Path}/.", stale.Path);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await RunAsync("put app/a 2", "del app/a", "put other 1", "compaction 6");

        var outcome = await CommandLine.RunAsync(
            "--endpoints", cluster.Clients[0].Endpoint, "undo", "--revision=3", "--yes", "--archive", stale.Path);

        Assert.Contains("Revision 4 is compacted and not in the archive", outcome.Error, StringComparison.Ordinal);
        Assert.Equal((1, ""), (outcome.ExitCode, await ReadAsync()));
    }

    [Theory]
    [InlineData]
    [InlineData("bumpRevision: 0")]
    public async Task History_and_undo_look_into_the_cluster_from_which_this_one_was_restored(params string[] settings)
    {
        await RunAsync("put app/a red", "backup now --wait", "put app/b kept", "del app/b", "put app/a green", "put app/a abandoned");
        await cluster.UntilArchivedAsync();
        var parent = (ulong)JsonNode.Parse(await RunAsync("get a -w json"))!["header"]!["cluster_id"]!;
        await cluster.DisposeAsync();
        cluster = await ArchivingCluster.StartAsync(1, archive.Path, [$"restoreFrom: {archive.Path}#revision=5", .. settings]);
        await RunAsync("backup now --wait");
        var own = await cluster.Clients[0].PutAsync("app/a", "black");
        await cluster.UntilArchivedAsync();
        await cluster.Clients[0].CompactAsync(own);

        Assert.Equal([3, 4, 5, own], await ListRevisionsAsync("history app/ --prefix"));
        Assert.Equal([3, 4, 5, 6], await ListRevisionsAsync($"history app/ --prefix --cluster-id {parent:x16}"));
        await RunAsync("undo --revision 4 --yes");
        Assert.Equal("a=black b=kept", await ReadAsync());
        await RunAsync("undo app/a --to-revision 2 --yes");
        Assert.Equal("a=red b=kept", await ReadAsync());
        await RunAsync($"undo app/a --to-revision 6 --cluster-id {parent:x16} --timeline 00000000 --yes");
        Assert.Equal("a=abandoned b=kept", await ReadAsync());
    }

    private async Task<IEnumerable<long>> ListRevisionsAsync(string command) =>
        JsonNode.Parse(await RunAsync($"{command} -w json"))!.AsArray().Select(change => (long)change!["revision"]!);

    private async Task<string> ReadAsync() => string.Join(' ', (await RunAsync("get app/ --prefix"))
        .Split('\n', StringSplitOptions.RemoveEmptyEntries).Chunk(2).Select(pair => $"{pair[0]["app/".Length..]}={pair[1]}"));

    // Returns the output of the last one.
    private async Task<string> RunAsync(params string[] commands)
    {
        var output = "";
        foreach (var command in commands)
        {
            output = (await cluster.ControlAsync(command.Split(' '))).Output;
        }

        return output;
    }
}
