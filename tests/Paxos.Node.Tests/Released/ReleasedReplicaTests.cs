using Paxos.Node.Tests.Processes;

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
        await using var promoted = new SampleSite();
        await using var standby = new SampleSite();
        await DataTarball.ExtractAsync(ReleasedVersion.PathOf(version, PromotedFile), promoted.Cluster);
        await DataTarball.ExtractAsync(ReleasedVersion.PathOf(version, StandbyFile), standby.Cluster);

        // Its source is still down, so the standby can have these only from its own disk.
        await standby.StartWithSourceAsync(promoted.Endpoint);
        Assert.Equal("19\n", await standby.RunAsync("get counter --consistency=s --print-value-only"));
        await standby.AssertRefusesWritesAsync();

        await promoted.StartAsync();
        await standby.UntilStreamingAsync();
        Assert.Equal(contents, await promoted.Store.DescribeAsync());
        Assert.Equal(contents, await standby.Store.DescribeAsync());

        await promoted.Store.FillAsync();
        var beforeSwitch = await promoted.Store.DescribeAsync();
        await SwitchToAsync(standby);
        Assert.Equal(beforeSwitch, await standby.Store.DescribeAsync());
        await standby.Store.FillAsync();
    }

    // Only the promoted replica has value files, so the two have different formats of snapshots.
    private static async Task WriteAsync(string version)
    {
        await using var source = new SampleSite();
        await using var promoted = new SampleSite("valueCacheMebibytes: 0");
        await using var standby = new SampleSite();
        await source.StartAsync();
        await source.Store.FillAsync();
        await source.RunAsync("quota set user/ 1MiB");
        await promoted.StartWithSourceAsync(source.Endpoint);
        await SwitchToAsync(promoted);
        await promoted.Store.FillAsync();
        await standby.ReplicateAsync(promoted);
        await LargeValues.UntilSavedAsync(promoted.Cluster, promoted.Node);
        await promoted.Store.FillAsync();

        var contents = await promoted.Store.DescribeAsync();
        await standby.Cluster.UntilAsync("the standby has everything", async () => await standby.Store.DescribeAsync() == contents);
        await Task.WhenAll(standby.Node.KillAsync(), promoted.Node.KillAsync());
        await File.WriteAllTextAsync(ReleasedVersion.PathOf(version, ContentsFile), contents);
        await DataTarball.CreateAsync(ReleasedVersion.PathOf(version, PromotedFile), promoted.Cluster);
        await DataTarball.CreateAsync(ReleasedVersion.PathOf(version, StandbyFile), standby.Cluster);
    }

    private static async Task SwitchToAsync(SampleSite replica)
    {
        await replica.UntilStreamingAsync();
        await replica.RunAsync("replica fence --yes");
        await replica.RunAsync("replica promote --yes");
    }
}
