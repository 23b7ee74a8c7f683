using Grpc.Core;
using Paxos.Node.Tests.Archiving;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Released;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class ReleasedReplicaTests
{
    private const string PromotedFile = "promoted.tar.gz";
    private const string StandbyFile = "standby.tar.gz";
    private const string ContentsFile = "replicas.txt";

    private static readonly Version FirstWithReplicas = new(0, 6, 0);

    public static TheoryData<string> Versions => [.. ReleasedVersion.All.Where<string>(it => Version.Parse(it) >= FirstWithReplicas)];

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task A_standby_and_a_promoted_replica_of_a_released_version_open_whole_and_can_switch(string version)
    {
        if (ReleasedVersion.IsBeingReleased(version))
        {
            await WriteAsync(version);
        }

        var contents = await File.ReadAllTextAsync(ReleasedVersion.PathOf(version, ContentsFile));
        await using var promoted = Place();
        await using var standby = Place(ReplicaOf(promoted));
        await DataTarball.ExtractAsync(ReleasedVersion.PathOf(version, PromotedFile), promoted);
        await DataTarball.ExtractAsync(ReleasedVersion.PathOf(version, StandbyFile), standby);

        // Its source is still down, so the standby can have these only from its own disk.
        await StartAsync(standby);
        Assert.Equal("19\n", (await standby.ControlAsync("get", "counter", "--consistency=s", "--print-value-only")).Output);
        var refusal = await Assert.ThrowsAsync<RpcException>(StoreOf(standby).FillAsync);
        Assert.Equal(StatusCode.FailedPrecondition, refusal.StatusCode);

        await StartAsync(promoted);
        await UntilStreamingAsync(standby);
        Assert.Equal(contents, await StoreOf(promoted).DescribeAsync());
        Assert.Equal(contents, await StoreOf(standby).DescribeAsync());

        await StoreOf(promoted).FillAsync();
        var beforeSwitch = await StoreOf(promoted).DescribeAsync();
        await SwitchToAsync(standby);
        Assert.Equal(beforeSwitch, await StoreOf(standby).DescribeAsync());
        await StoreOf(standby).FillAsync();
    }

    // Only the promoted replica has value files, so the two have different formats of snapshots.
    private static async Task WriteAsync(string version)
    {
        await using var source = Place();
        await using var promoted = Place(ReplicaOf(source), "valueCacheMebibytes: 0");
        await using var standby = Place(ReplicaOf(promoted));
        await StartAsync(source);
        await StoreOf(source).FillAsync();
        await source.ControlAsync("quota", "set", "user/", "1MiB");
        await StartAsync(promoted);
        await SwitchToAsync(promoted);
        await StoreOf(promoted).FillAsync();
        await StartAsync(standby);
        await UntilStreamingAsync(standby);
        await LargeValues.UntilSavedAsync(promoted, promoted.Nodes[0]);
        await StoreOf(promoted).FillAsync();

        var contents = await StoreOf(promoted).DescribeAsync();
        await standby.UntilAsync("the standby has everything", async () => await StoreOf(standby).DescribeAsync() == contents);
        await Task.WhenAll(standby.Nodes[0].KillAsync(), promoted.Nodes[0].KillAsync());
        await File.WriteAllTextAsync(ReleasedVersion.PathOf(version, ContentsFile), contents);
        await DataTarball.CreateAsync(ReleasedVersion.PathOf(version, PromotedFile), promoted);
        await DataTarball.CreateAsync(ReleasedVersion.PathOf(version, StandbyFile), standby);
    }

    private static ProcessCluster Place(params string[] settings) =>
        CombinedCluster.Place(1, RuntimeVariables.ManyWorkers, ["journalSegmentMebibytes: 4", "snapshotMebibytes: 1", .. settings]);

    private static string ReplicaOf(ProcessCluster source) => $"replicaOf: http://{source.Clients[0].Endpoint}";

    private static SampleStore StoreOf(ProcessCluster cluster) => new(cluster.Clients[0].Channel);

    private static Task StartAsync(ProcessCluster cluster)
    {
        cluster.StartMissing();
        return cluster.UntilReadyAsync();
    }

    private static async Task UntilStreamingAsync(ProcessCluster replica) => await replica.ControlAsync("replica", "status", "--wait=2m");

    private static async Task SwitchToAsync(ProcessCluster replica)
    {
        await UntilStreamingAsync(replica);
        await replica.ControlAsync("replica", "fence", "--yes");
        await replica.ControlAsync("replica", "promote", "--yes");
    }
}
