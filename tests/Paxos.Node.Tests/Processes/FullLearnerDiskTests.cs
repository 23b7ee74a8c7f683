using System.Diagnostics;
using Grpc.Core;
using Paxos.Cli.Local;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Node.Tests.Processes;

/// <summary>Learners' disks are filled until writes are refused. Deleting keys and compacting must be enough to continue.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class FullLearnerDiskTests(ITestOutputHelper output) : IDisposable
{
    private const int DiskMebibytes = 8_192;
    private const int FirstKeys = 12_000;
    private const int KeysPerWrite = 10;
    private const int DeletedEvery = 10;

    // Less than the reserve, as when a journal has taken its next segment with the last write.
    private const int LeftMebibytes = 232;

    // Far more than the credit that a refusal may have left.
    private const int KeysAfterwards = 200;

    private readonly List<MountedDisk> disks = [];
    private int keys;

    private long FreeMebibytes => disks.Min(disk => new DriveInfo(disk.Path).AvailableFreeSpace) >> 20;

    public void Dispose() => disks.ForEach(disk => disk.Dispose());

    [RootFact]
    public Task A_single_node_continues_after_a_tenth_of_its_keys_is_deleted() => FillAndDeleteAsync(ClusterShape.PlaceCombined(1));

    [RootFact(IsLong = true)]
    public Task Combined_nodes_continue_after_a_tenth_of_the_keys_is_deleted() => FillAndDeleteAsync(ClusterShape.PlaceCombined(3));

    [RootFact(IsLong = true)]
    public Task Separate_learners_continue_after_a_tenth_of_the_keys_is_deleted() =>
        FillAndDeleteAsync(new ClusterShape(Proposers: 1, Acceptors: 1, Clients: 1).Place());

    [RootFact(IsLong = true)]
    public async Task A_disk_that_version_0_5_0_has_filled_to_its_last_byte_is_freed_after_an_upgrade()
    {
        await using var cluster = Start(ClusterShape.PlaceCombined(1), await Releases.BuildNodeAsync("0.5.0"));
        var node = cluster.Nodes[0];

        // On a slow machine 0.5.0 takes snapshots while it copies values, and frees space with each. So it gets more to copy than its logs
        // can free, and hard links keep the space of its value files in use.
        await FillAsync(cluster, FirstKeys * 2);
        var files = LargeValues.FilesOf(node);
        var links = Directory.CreateDirectory(Path.Combine(node.DataFolder, "links")).FullName;
        await Command.RunAsync("/", "ln", [.. files, links]);
        await DeleteAndCompactAsync(cluster);
        await cluster.UntilAsync("no space is left", () => Task.FromResult(FreeMebibytes == 0));

        await node.KillAsync();
        foreach (var deleted in files.Where(file => !File.Exists(file)))
        {
            output.WriteLine($"Restoring {deleted}, as if the node had been killed before it deleted the file.");
            File.Move(Path.Combine(links, Path.GetFileName(deleted)), deleted);
        }

        Directory.Delete(links, recursive: true);
        node.Program = NodeUnderTest.Path;
        node.Start();
        await cluster.UntilReadyAsync();

        await AssertGoesOnAsync(cluster);
    }

    private async Task FillAndDeleteAsync(IReadOnlyList<LocalNode> layout)
    {
        await using var cluster = Start(layout, NodeUnderTest.Path);
        await FillAsync(cluster, FirstKeys);
        var files = cluster.Of("learner").Select(LargeValues.FilesOf).ToList();

        await DeleteAndCompactAsync(cluster);

        Assert.InRange(await AssertGoesOnAsync(cluster), 16, DiskMebibytes);
        await cluster.UntilAsync("each learner has collected a file", () => Task.FromResult(files.All(own => !own.All(File.Exists))));
    }

    private ProcessCluster Start(IReadOnlyList<LocalNode> layout, string program)
    {
        var folder = Directory.CreateTempSubdirectory("paxos-full-").FullName;
        var cluster = new ProcessCluster(
            folder, [.. layout.Select(node => new NodePlace(node, "127.0.0.1", program))], "memoryMebibytes: 512");
        foreach (var node in cluster.Of("learner"))
        {
            disks.Add(MountedDisk.Tmpfs(DiskMebibytes << 10));
            Directory.CreateDirectory(node.DataFolder).Delete();
            Directory.CreateSymbolicLink(node.DataFolder, disks[^1].Path);
        }

        cluster.StartMissing();
        return cluster;
    }

    // The credit for writes shrinks with the free space, so the last few hundred MiB would take a minute. The disks shrink instead.
    private async Task FillAsync(ProcessCluster cluster, int firstKeys)
    {
        await cluster.UntilReadyAsync();
        await cluster.UntilAsync("the first keys are written", () => TryWriteAsync(cluster, firstKeys));
        await Task.WhenAll(cluster.Of("learner").Select(node => LargeValues.UntilSavedAsync(cluster, node)));
        await cluster.UntilAsync("writes are refused", async () =>
        {
            foreach (var disk in disks)
            {
                var drive = new DriveInfo(disk.Path);
                var kibibytes = ((drive.TotalSize - drive.AvailableFreeSpace) >> 10) + (LeftMebibytes << 10);
                disk.Resize((int)kibibytes);
            }

            return !await TryWriteAsync(cluster, keys + KeysPerWrite);
        });
        output.WriteLine($"Refused after {keys} keys of {LargeValues.ValueBytes} bytes, with {FreeMebibytes} MiB free.");
    }

    private async Task<bool> TryWriteAsync(ProcessCluster cluster, int until)
    {
        try
        {
            for (; keys < until; keys += KeysPerWrite)
            {
                var puts = Enumerable.Range(keys, KeysPerWrite).Select(key =>
                    new RequestOp { RequestPut = new() { Key = LargeValues.KeyOf(key), Value = LargeValues.ValueOf(key, 0) } });
                await new KV.KVClient(cluster.Clients[0].Channel).TxnAsync(new() { Success = { puts } });
            }

            return true;
        }
        catch (RpcException refusal) when (refusal.StatusCode == StatusCode.ResourceExhausted)
        {
            return false;
        }
    }

    private async Task DeleteAndCompactAsync(ProcessCluster cluster)
    {
        var client = cluster.Clients[0];
        foreach (var part in Enumerable.Range(0, keys).Where(key => key % DeletedEvery == 0).Chunk(100))
        {
            var deletions = part.Select(key => new RequestOp { RequestDeleteRange = new() { Key = LargeValues.KeyOf(key) } });
            await new KV.KVClient(client.Channel).TxnAsync(new() { Success = { deletions } });
        }

        await client.CompactAsync(await client.ReadRevisionAsync());
    }

    /// <returns>The least MiB that were seen free meanwhile.</returns>
    private async Task<long> AssertGoesOnAsync(ProcessCluster cluster)
    {
        var clock = Stopwatch.StartNew();
        var least = FreeMebibytes;
        var before = keys;
        await cluster.UntilAsync("writes go on", () =>
        {
            least = Math.Min(least, FreeMebibytes);
            return TryWriteAsync(cluster, before + KeysAfterwards);
        });
        output.WriteLine($"{KeysAfterwards} more keys were written after {clock.Elapsed.TotalSeconds:F1} s; least free: {least} MiB.");

        foreach (var page in Enumerable.Range(0, before).Where(key => key % DeletedEvery != 0).Chunk(50))
        {
            var range = new RangeRequest { Key = LargeValues.KeyOf(page[0]), RangeEnd = LargeValues.KeyOf(page[^1] + 1) };
            var listed = await new KV.KVClient(cluster.Clients[0].Channel).RangeAsync(range);
            var expected = page.Select(key => LargeValues.ValueOf(key, 0));
            Assert.True(expected.SequenceEqual(listed.Kvs.Select(pair => pair.Value)), $"The values from key {page[0]} on differ.");
        }

        return least;
    }
}
