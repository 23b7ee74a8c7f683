using System.Formats.Tar;
using System.IO.Compression;
using Grpc.Net.Client;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Released;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class ReleasedDataTests
{
    public static TheoryData<string> Versions => ReleasedVersion.All;

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Data_that_a_released_version_wrote_opens_whole_and_takes_writes(string version)
    {
        var archive = ReleasedVersion.PathOf(version, "data.tar.gz");
        var contents = ReleasedVersion.PathOf(version, "data.txt");
        if (ReleasedVersion.IsBeingReleased(version))
        {
            await WriteAsync(archive, contents);
        }

        await using var cluster = Place();
        await UnpackAsync(archive, cluster);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        using var channel = Connect(cluster);
        var store = new SampleStore(channel);

        Assert.Equal(await File.ReadAllTextAsync(contents), await store.DescribeAsync());
        await store.FillAsync();
        await cluster.UntilReadyAsync();
    }

    private static async Task WriteAsync(string archive, string contents)
    {
        await using var cluster = Place();
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        using var channel = Connect(cluster);
        var store = new SampleStore(channel);
        await store.FillAsync();
        await cluster.UntilAsync("every learner has a snapshot", async () =>
        {
            var facts = await Task.WhenAll(cluster.Of("learner").Select(learner => learner.LookAsync()));
            return facts.All(fact => fact!.SnapshotSlot > 0);
        });
        await store.FillAsync();
        await File.WriteAllTextAsync(contents, await store.DescribeAsync());
        await Task.WhenAll(cluster.Nodes.Select(node => node.KillAsync()));
        await PackAsync(cluster, archive);
    }

    // One node with all roles and one for each role with a disk, for a node with several roles keeps each in a folder of its own.
    private static ProcessCluster Place()
    {
        const string AllRoles = "proposer,acceptor,learner,client";
        var nodes = new ClusterShape(Proposers: 1, Acceptors: 2, Learners: 1, Clients: 1).Place()
            .Where(node => node.Roles != "proposer")
            .Select(node => node.Roles == "client" ? node with { Name = "node1", Roles = AllRoles, HasDisk = true } : node);
        return new ProcessCluster(
            Directory.CreateTempSubdirectory("paxos-released-").FullName,
            [.. nodes.Select(node => new NodePlace(node, "127.0.0.1", NodeUnderTest.Path))],
            "journalSegmentMebibytes: 4",
            "snapshotMebibytes: 1");
    }

    private static GrpcChannel Connect(ProcessCluster cluster) => GrpcChannel.ForAddress($"http://{cluster.Clients[0].Endpoint}");

    private static async Task PackAsync(ProcessCluster cluster, string archive)
    {
        await using var file = File.Create(archive);
        await using var compressed = new GZipStream(file, CompressionLevel.SmallestSize);
        await using var entries = new TarWriter(compressed);
        foreach (var node in cluster.Nodes)
        {
            foreach (var path in Directory.EnumerateFiles(node.DataFolder, "*", SearchOption.AllDirectories))
            {
                await entries.WriteEntryAsync(path, Path.Combine(node.Name, Path.GetRelativePath(node.DataFolder, path)));
            }
        }
    }

    private static async Task UnpackAsync(string archive, ProcessCluster cluster)
    {
        await using var file = File.OpenRead(archive);
        await using var compressed = new GZipStream(file, CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(compressed, Path.GetDirectoryName(cluster.Nodes[0].DataFolder)!, overwriteFiles: false);
    }
}
