using System.Diagnostics;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>Acceptors change beside the recorded workload: writes go on, and the judge accepts the history.</summary>
public sealed class AcceptorChangeTests(ITestOutputHelper output) : RealHostsTests
{
    private const string Name = "orders";

    [Fact]
    public async Task A_lost_claim_is_replaced_and_three_become_five_and_three_without_a_restart_of_the_others()
    {
        var cluster = await ReadyAsync(Testbed, acceptors: 3);
        var others = (await cluster.PodsAsync()).Where(pod => pod.Name != $"{Name}-acceptor3-0").Select(pod => pod.Uid).ToHashSet();
        await using var workload = await Workload.StartAsync(cluster, "change");

        await cluster.KubectlAsync("delete", "pvc", $"{Name}-acceptor3-g1", "--wait=false");
        Assert.Contains("still votes.", await cluster.UntilConditionAsync("Degraded", "True", "VolumeLost"), StringComparison.Ordinal);
        await MeasureAsync(output, cluster, "lost claim", () => cluster.DeletePodAsync($"{Name}-acceptor3-0"), 1, 2, 3);
        await cluster.UntilEventAsync("Warning", "DiskReplaced", $"The empty claim {Name}-acceptor3-g2 replaces it.");
        await MeasureAsync(output, cluster, "3 to 5", () => ResizeAsync(cluster, 5), 1, 2, 3, 4, 5);
        await MeasureAsync(output, cluster, "5 to 3", () => ResizeAsync(cluster, 3), 1, 2, 3);

        output.WriteLine(await workload.FinishAsync());
        Assert.Superset(others, (await cluster.PodsAsync()).Select(pod => pod.Uid).ToHashSet());
        Assert.Equal([$"{Name}-acceptor4-g1", $"{Name}-acceptor5-g1"], await RetiredAsync(cluster));
    }

    // A successor needs a host without an acceptor, which only the local testbed is sure to have.
    [LocalFact(isLong: true)]
    public async Task One_becomes_three_the_first_moves_and_the_one_that_stays_has_the_data_after_the_resource_was_deleted()
    {
        var cluster = await ReadyAsync(Testbed, acceptors: 1);
        await cluster.PatchAsync("""{"clients": {"replicas": 2}, "proposers": {"replicas": 2}}""");
        await cluster.UntilReadyAsync();
        await using var workload = await Workload.StartAsync(cluster, "move");

        await MeasureAsync(output, cluster, "1 to 3", () => ResizeAsync(cluster, 3), 1, 2, 3);
        await MeasureAsync(
            output, cluster, "move", () => cluster.KubectlAsync("annotate", $"pvc/{Name}-acceptor1-g1", "paxos.dev/move=true"), 2, 3, 11);
        await MeasureAsync(output, cluster, "3 to 1", () => ResizeAsync(cluster, 1), 11);
        output.WriteLine(await workload.FinishAsync());

        await cluster.KubectlAsync("delete", "pxc", Name);
        await cluster.EventuallyAsync("no pod is left", async () => (await cluster.PodsAsync()).Count == 0);
        await cluster.ApplyAsync(Manifests.Open(Name, Versions));
        await cluster.UntilReadyAsync();
        await workload.AuditAsync();
    }

    private static Task ResizeAsync(TestCluster cluster, int count) => cluster.PatchAsync($$"""{"acceptors": {"replicas": {{count}} } }""");

    private static async Task<string[]> RetiredAsync(TestCluster cluster) =>
        (await cluster.KubectlAsync("get", "pvc", "-l", "paxos.dev/retired", "-o", "jsonpath={.items[*].metadata.name}")).Trim().Split(' ');

    private static async Task<TestCluster> ReadyAsync(Testbed testbed, int acceptors)
    {
        var cluster = new TestCluster(testbed, Name);
        await cluster.ApplyAsync(Manifests.Open(Name, testbed.Versions, acceptors: acceptors));
        await cluster.UntilReadyAsync();
        return cluster;
    }

    // The cause must lead to exactly one change, after which these acceptors vote.
    private static async Task MeasureAsync(
        ITestOutputHelper output, TestCluster cluster, string what, Func<Task> cause, params int[] acceptors)
    {
        var epoch = (int)(await cluster.FindAsync())!["status"]!["epoch"]! + 1;
        var clock = Stopwatch.StartNew();
        await cause();
        await cluster.UntilAsync($"{acceptors.Length} vote after: {what}", resource =>
            (int)resource["status"]!["epoch"]! >= epoch && (int)resource["status"]!["acceptors"]!["voting"]! == acceptors.Length);
        var voting = clock.Elapsed;
        var status = (await cluster.UntilReadyAsync())["status"]!;
        output.WriteLine(
            $"{what}: {acceptors.Length} vote after {voting.TotalSeconds:0.0} s, Ready after {clock.Elapsed.TotalSeconds:0.0} s.");
        Assert.Equal(epoch, (int)status["epoch"]!);
        Assert.Equal(
            acceptors.Select(number => $"acceptor{number}"),
            status["members"]!.AsArray().Where(member => (string?)member!["role"] == "acceptor").Select(member => (string?)member!["id"]));
    }

    /// <summary>Needs the hosts for itself.</summary>
    public sealed class WithLostHost(ITestOutputHelper output) : ExclusiveHostsTests
    {
        [LocalFact(isLong: true)]
        public async Task A_lost_host_a_damaged_disk_and_an_emptied_volume_heal()
        {
            // The scheduler gives each of the six pods a host of its own.
            await Hosts.UseHostsAsync(7);
            var cluster = await ReadyAsync(Testbed, acceptors: 3);
            await using var workload = await Workload.StartAsync(cluster, "loss");

            await MeasureAsync(output, cluster, "lost host", () => Hosts.LoseHostOfAsync($"{Name}-acceptor2-0"), 1, 3, 12);
            await MeasureAsync(output, cluster, "quarantined disk", () => DeleteFilesAsync("acceptor3", "superblock*"), 1, 3, 12);
            await cluster.UntilEventAsync("Normal", "ClaimRetired", $"{Name}-acceptor3-g1");
            await MeasureAsync(output, cluster, "emptied volume", () => DeleteFilesAsync("acceptor1", "*"), 1, 3, 12);

            output.WriteLine(await workload.FinishAsync());
            Assert.Equal([$"{Name}-acceptor2-g1", $"{Name}-acceptor3-g1"], await RetiredAsync(cluster));

            async Task DeleteFilesAsync(string node, string pattern)
            {
                var volume = await Hosts.VolumeOfAsync($"{Name}-{node}-g1");

                // A node that misses a file ends by itself, and the kill would then find no process.
                await Hosts.FreezeAsync($"{Name}-{node}-0");
                var files = Directory.GetFiles(volume, pattern, SearchOption.AllDirectories);
                Assert.NotEmpty(files);
                Array.ForEach(files, File.Delete);
                await Hosts.CrashAsync($"{Name}-{node}-0");
            }
        }
    }
}
