using System.Diagnostics;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>Volumes that do not grow, and the move to another storage class, beside an application that writes.</summary>
public sealed class VolumeTests(ITestOutputHelper output) : RealHostsTests
{
    [LocalFact(isLong: true)]
    public async Task A_pod_whose_file_system_fails_to_grow_is_kept_and_the_error_is_quoted()
    {
        var cluster = await Orders.StartAsync(Hosts, "Combined");
        var pods = await PodsAsync(cluster);
        await Hosts.FailResizesAsync();

        await ResizeAsync(cluster, "3Gi");
        Assert.Contains("NodeResizeError", await cluster.UntilConditionAsync("Degraded", "True", "ResizeFailed"), StringComparison.Ordinal);
        await ShowAsync(cluster, "Degraded");

        // Without the error, a pod would be restarted three minutes after its disk has grown.
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < TimeSpan.FromSeconds(200))
        {
            await Task.Delay(TimeSpan.FromSeconds(10));
            Assert.Equal(pods, await PodsAsync(cluster));
        }

        await Hosts.FailResizesAsync(false);
        await cluster.UntilReadyAsync();
    }

    [LocalFact(isLong: true)]
    public async Task A_size_that_is_never_granted_or_exceeds_a_quota_is_reported_and_can_be_taken_back()
    {
        var cluster = await Orders.StartAsync(Hosts, "Combined");
        var pods = await PodsAsync(cluster);

        await ResizeAsync(cluster, "2Ti");
        output.WriteLine(await cluster.UntilConditionAsync("Degraded", "True", "ResizeFailed"));
        await ResizeAsync(cluster, "2Gi");
        await cluster.UntilReadyAsync();
        await cluster.EventuallyAsync("the requests are withdrawn", async () =>
            await ClaimsAsync(cluster, "spec.resources.requests.storage") == "2049Mi 2049Mi 2049Mi");

        await cluster.KubectlAsync("create", "quota", "disks", "--hard", "requests.storage=8Gi");
        await cluster.KubectlAsync("wait", "quota/disks", "--for", "jsonpath={.status.used}");
        await ResizeAsync(cluster, "20Gi");
        await cluster.UntilAsync("the quota is named", resource =>
            $"{TestCluster.Condition(resource, "Degraded")}".Contains("Raise that ResourceQuota", StringComparison.Ordinal));
        await ShowAsync(cluster, "Degraded");
        await ResizeAsync(cluster, "2Gi");
        await cluster.UntilReadyAsync();

        Assert.Equal(pods, await PodsAsync(cluster));
    }

    [LocalFact(isLong: true)]
    public Task Combined_nodes_move_to_another_class_without_a_failed_call() => MoveAsync("Combined", "", claims: 3);

    [LocalFact(isLong: true)]
    public Task Acceptors_and_learners_move_to_another_class_without_a_failed_call() =>
        MoveAsync("Separate", """, "learners": {"storage": {"storageClassName": "fast", "labels": {"team": "shop"}}}""", claims: 5);

    private static Task ResizeAsync(TestCluster cluster, string size) =>
        cluster.PatchAsync($$"""{"acceptors": {"storage": {"size": "{{size}}"} } }""");

    private static async Task<string[]> PodsAsync(TestCluster cluster) => [.. (await cluster.PodsAsync()).Select(pod => pod.Uid)];

    private static Task<string> ClaimsAsync(TestCluster cluster, string field) =>
        cluster.KubectlAsync("get", "pvc", "-l", "team=shop,!paxos.dev/retired", "-o", $"jsonpath={{.items[*].{field}}}");

    private static async Task<int> CountHostsAsync(TestCluster cluster) =>
        (await cluster.PodsAsync()).Where(pod => pod is { Role: "acceptor", IsReady: true }).DistinctBy(pod => pod.Host).Count();

    private async Task ShowAsync(TestCluster cluster, string condition) =>
        output.WriteLine($"{TestCluster.Condition((await cluster.FindAsync())!, condition)!["message"]}");

    private async Task MoveAsync(string layout, string learners, int claims)
    {
        var cluster = await Orders.StartAsync(Hosts, layout);
        var (before, hosts) = (await cluster.ClaimsAsync(), await CountHostsAsync(cluster));
        await using var workload = await Workload.StartAsUserAsync(cluster, "class", Orders.User);
        var clock = Stopwatch.StartNew();

        await cluster.PatchAsync($$"""{"acceptors": {"storage": {"storageClassName": "fast"} }{{learners}} }""");
        foreach (var count in Enumerable.Range(1, claims))
        {
            await cluster.EventuallyAsync($"{count} claims have the class", async () =>
                (await ClaimsAsync(cluster, "spec.storageClassName")).Split(' ').Count(name => name == "fast") >= count);
        }

        await cluster.EventuallyAsync("the former claims are retired", async () =>
            (await ClaimsAsync(cluster, "spec.storageClassName")).Split(' ').SequenceEqual(Enumerable.Repeat("fast", claims)));
        await cluster.UntilReadyAsync();

        output.WriteLine($"Moved in {clock.Elapsed.TotalSeconds:0} s. {await workload.FinishAsync()}");
        output.WriteLine(await cluster.KubectlAsync("get", "pvc", "-L", "paxos.dev/retired"));
        Assert.Equal("", string.Join('\n', workload.Failures));
        Assert.Empty(before.Except(await cluster.ClaimsAsync()));
        Assert.InRange(await CountHostsAsync(cluster), hosts, 3);
        await cluster.UntilConditionAsync("BackupHealthy", "True", "ArchiveCurrent");
    }
}
