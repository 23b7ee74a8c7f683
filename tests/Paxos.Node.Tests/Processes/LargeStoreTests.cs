using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Archiving;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;
using static Paxos.Node.Tests.Processes.LargeValues;

namespace Paxos.Node.Tests.Processes;

/// <summary>Stores whose values lie in files, on real nodes and disks.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class LargeStoreTests : IDisposable
{
    private readonly ScratchFolder archive = new();

    public void Dispose() => archive.Dispose();

    [LongFact]
    public async Task A_store_of_twice_the_memory_survives_a_kill_a_lost_disk_and_damaged_files_and_gives_its_space_back()
    {
        const int Count = 10_000;
        await using var cluster = await CombinedCluster.StartAsync(3, "memoryMebibytes: 256");
        await WriteAsync(cluster.Clients[0], Count, round: 1);

        await Task.WhenAll(cluster.Nodes.Select(node => node.KillAsync()));
        var files = FilesOf(cluster.Nodes[1]);
        File.Delete(files[0]);
        ChangeByte(files[1]);
        Directory.Delete(Path.Combine(cluster.Nodes[2].DataFolder, "learner"), recursive: true);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();

        foreach (var (node, client) in cluster.Nodes.Zip(cluster.Clients))
        {
            await cluster.UntilAsync($"{node.Name} uses its own learner", async () =>
                await node.LookAsync() is { Values: { Missing: 0, Count: Count } } facts && facts.Learner == node.Name);
            await CheckAsync(client, Count, round: 1);
            Assert.Equal(0, (await cluster.LookAsync(node)).Values!.BlockingReads);
        }

        await cluster.UntilLoggedAsync(cluster.Nodes[1], "1 values are damaged");
        var deletion = new DeleteRangeRequest { Key = KeyOf(Count / 10), RangeEnd = KeyOf(Count) };
        await cluster.Clients[0].CompactAsync((await KeysOf(cluster).DeleteRangeAsync(deletion)).Header.Revision);
        await cluster.UntilAsync("the files of the deleted values are gone", () => Task.FromResult(cluster.Nodes.All(node =>
            FilesOf(node).Select(file => new FileInfo(file)).Sum(file => file.Exists ? file.Length : 0) < Count * ValueBytes / 2)));
        await CheckAsync(cluster.Clients[2], Count / 10, round: 1);
    }

    [Fact]
    public async Task A_value_that_nobody_has_is_named_with_its_key_until_that_is_written_again()
    {
        await using var cluster = await CombinedCluster.StartAsync(1, "valueCacheMebibytes: 0");
        var node = cluster.Nodes[0];
        var keys = KeysOf(cluster);
        await WriteAsync(cluster.Clients[0], count: 1, round: 1);
        await UntilSavedAsync(cluster, node);
        await keys.PutAsync(new() { Key = KeyOf(1), Value = ValueOf(1, 1) });
        await cluster.UntilAsync("no value is cached", async () => await node.LookAsync() is { Values: { Count: 2, CachedBytes: 0 } });

        ChangeByte(FilesOf(node)[0]);

        RangeRequest[] reads = [new() { Key = KeyOf(0) }, new() { Key = KeyOf(0), RangeEnd = KeyOf(2) }];
        foreach (var read in reads)
        {
            var failure = await Assert.ThrowsAsync<RpcException>(() => keys.RangeAsync(read).ResponseAsync);
            Assert.Equal(StatusCode.DataLoss, failure.StatusCode);
            Assert.Contains("\"large/000000\" at revision 2 is damaged", failure.Status.Detail, StringComparison.Ordinal);
        }

        await cluster.UntilLoggedAsync(node, "large/000000");
        Assert.Equal(ValueOf(1, 1), (await keys.RangeAsync(new() { Key = KeyOf(1) })).Kvs.Single().Value);
        await WriteAsync(cluster.Clients[0], count: 2, round: 2);
        await cluster.Clients[0].CompactAsync(await cluster.Clients[0].ReadRevisionAsync());
        await cluster.UntilLoggedAsync(node, "has all values");
        await CheckAsync(cluster.Clients[0], count: 2, round: 2);
    }

    [RootFact]
    public async Task A_store_that_fills_its_disk_is_refused_with_the_reason_and_deleting_and_compacting_ends_that()
    {
        using var disk = MountedDisk.Tmpfs(700 << 10);
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 1, 1, 1), "trimCopies: 1");
        Directory.CreateDirectory(Path.GetDirectoryName(cluster["learner1"].DataFolder)!);
        Directory.CreateSymbolicLink(cluster["learner1"].DataFolder, disk.Path);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();

        var refusal = await Assert.ThrowsAsync<RpcException>(() => WriteAsync(cluster.Clients[0], count: 20_000, round: 1));

        Assert.Equal("etcdserver: mvcc: database space exceeded", refusal.Status.Detail);
        Assert.Contains(refusal.Trailers, it => it.Value.Contains("the disk of learner1 is nearly full", StringComparison.Ordinal));
        await CheckAsync(cluster.Clients[0], count: 100, round: 1);
        var deletion = new DeleteRangeRequest { Key = KeyOf(0), RangeEnd = KeyOf(20_000) };
        await cluster.Clients[0].CompactAsync((await KeysOf(cluster).DeleteRangeAsync(deletion)).Header.Revision);
        await cluster.UntilAsync("writes are taken again", async () =>
            await Record.ExceptionAsync(() => WriteAsync(cluster.Clients[0], count: 100, round: 2)) is null);
        await CheckAsync(cluster.Clients[0], count: 100, round: 2);
    }

    [LongFact]
    public async Task A_store_larger_than_the_memory_is_backed_up_verified_saved_and_restored_from_both()
    {
        const int Count = 6_000;
        using var saved = new ScratchFolder();
        var file = Path.Combine(saved.Path, "saved.db");
        var settings = new[] { "memoryMebibytes: 256", "archiveMebibytesPerSecond: 1000" };
        await using (var first = await ArchivingCluster.StartAsync(1, archive.Path, settings))
        {
            await WriteAsync(first.Clients[0], Count, round: 1);
            await first.ControlAsync("backup", "now", "--wait");
            await WriteAsync(first.Clients[0], count: 10, round: 1);
            await first.UntilArchivedAsync();
            Assert.Matches("The archive is good.* proven by the log: [1-9]", (await first.ControlAsync("backup", "verify")).Output);
            await first.ControlAsync("snapshot", "save", file);
        }

        foreach (var source in new[] { archive.Path, file })
        {
            await using var restored = await CombinedCluster.StartAsync(1, settings[0], $"beginFrom: {source}");
            await restored.Nodes[0].KillAsync();
            restored.StartMissing();
            await restored.UntilReadyAsync();
            await CheckAsync(restored.Clients[0], Count, round: 1);
        }
    }

    [Fact]
    public async Task Values_that_the_log_only_refers_to_survive_a_kill_and_reach_the_archive()
    {
        const int Count = 100;
        await using (var first = await ArchivingCluster.StartAsync(1, archive.Path, "valueCacheMebibytes: 0"))
        {
            var node = first.Nodes[0];
            await WriteAsync(first.Clients[0], count: 1, round: 1);
            await UntilSavedAsync(first, node);
            await first.ControlAsync("backup", "now", "--wait");
            await WriteAsync(first.Clients[0], Count, round: 2);

            await node.KillAsync();

            Assert.Equal((true, false), (JournalHasValue(node, "acceptor"), JournalHasValue(node, "learner")));
            first.StartMissing();
            await first.UntilReadyAsync();
            await CheckAsync(first.Clients[0], Count, round: 2);
            await first.UntilArchivedAsync();
        }

        await using var restored = await CombinedCluster.StartAsync(1, $"beginFrom: {archive.Path}");
        await CheckAsync(restored.Clients[0], Count, round: 2);

        static bool JournalHasValue(ClusterNode node, string role) => Directory.GetFiles(Path.Combine(node.DataFolder, role), "segment-*")
            .Any(file => File.ReadAllBytes(file).AsSpan().IndexOf(ValueOf(0, round: 2).Span) >= 0);
    }

    private static KV.KVClient KeysOf(ProcessCluster cluster) => new(cluster.Clients[0].Channel);

    private static void ChangeByte(string path)
    {
        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
        RandomAccess.Write(file, [0xFF], fileOffset: 1_000);
    }
}
