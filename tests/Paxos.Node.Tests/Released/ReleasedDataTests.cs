using Grpc.Net.Client;
using Paxos.Node.Tests.Archiving;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Released;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class ReleasedDataTests
{
    private const string ArchiveFolder = "archive";

    private static readonly Version FirstWithArchive = new(0, 5, 0);

    public static TheoryData<string> Versions => ReleasedVersion.All;

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Data_that_a_released_version_wrote_opens_whole_and_accepts_writes(string version)
    {
        var tarFile = ReleasedVersion.PathOf(version, "data.tar.gz");
        var contents = ReleasedVersion.PathOf(version, "data.txt");
        if (ReleasedVersion.IsBeingReleased(version))
        {
            await WriteAsync(tarFile, contents);
        }

        await using var cluster = Place(hasSpares: false);
        await DataTarball.ExtractAsync(tarFile, cluster);
        if (Version.Parse(version) >= FirstWithArchive)
        {
            Assert.All(cluster.Of("learner"), learner => Assert.NotEmpty(LargeValues.FilesOf(learner)));
            await using var restored = await CombinedCluster.StartAsync(1, $"beginFrom: {ArchiveOf(cluster)}", "bumpRevision: 0");
            await AssertHoldsAsync(restored, contents);
        }

        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await AssertHoldsAsync(cluster, contents);
        await cluster.ControlAsync("backup", "now", "--wait");
        await cluster.ControlAsync("backup", "verify", "--archive", ArchiveOf(cluster));
    }

    /// <summary>One node with all roles and one for each role with a disk, for the former keeps each in a folder of its own.</summary>
    /// <param name="hasSpares">Whether a second proposer and client node are added, so that any node can restart.</param>
    internal static ProcessCluster Place(bool hasSpares, params string[] settings)
    {
        const string AllRoles = "proposer,acceptor,learner,client";
        var spares = hasSpares ? 1 : 0;
        var nodes = new ClusterShape(Proposers: spares, Acceptors: 2, Learners: 1, Clients: 1 + spares).Place()
            .Select(node => node.Name == "client1" ? node with { Name = "node1", Roles = AllRoles, HasDisk = true } : node);
        var folder = Directory.CreateTempSubdirectory("paxos-released-").FullName;
        return new ProcessCluster(
            folder,
            [.. nodes.Select(node => new NodePlace(node, "127.0.0.1", NodeUnderTest.Path))],
            ["journalSegmentMebibytes: 4", "snapshotMebibytes: 1", $"archive: {folder}/{ArchiveFolder}", .. settings]);
    }

    private static async Task AssertHoldsAsync(ProcessCluster cluster, string contents)
    {
        using var channel = Connect(cluster);
        var store = new SampleStore(channel);

        Assert.Equal(await File.ReadAllTextAsync(contents), await store.DescribeAsync());
        await store.FillAsync();
        await cluster.UntilReadyAsync();
    }

    private static async Task WriteAsync(string tarFile, string contents)
    {
        // Without a cache, even a small store has value files.
        await using var cluster = Place(hasSpares: false, "valueCacheMebibytes: 0");
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        using var channel = Connect(cluster);
        var store = new SampleStore(channel);
        await store.FillAsync();
        await cluster.ControlAsync("quota", "set", "user/", "1MiB");
        await cluster.UntilAsync("every learner has value files", () =>
            Task.FromResult(cluster.Of("learner").All(learner => LargeValues.FilesOf(learner).Length > 0)));
        await store.FillAsync();
        await Task.WhenAll(cluster.Of("learner").Select(learner => LargeValues.UntilSavedAsync(cluster, learner)));
        await cluster.ControlAsync("backup", "now", "--wait");
        await store.FillAsync();
        await cluster.UntilArchivedAsync();
        await File.WriteAllTextAsync(contents, await store.DescribeAsync());
        await Task.WhenAll(cluster.Nodes.Select(node => node.KillAsync()));
        await DataTarball.CreateAsync(tarFile, cluster, ArchiveOf(cluster));
    }

    private static string ArchiveOf(ProcessCluster cluster) => Path.Combine(DataTarball.RootOf(cluster), ArchiveFolder);

    private static GrpcChannel Connect(ProcessCluster cluster) => GrpcChannel.ForAddress($"http://{cluster.Clients[0].Endpoint}");
}
