using System.Diagnostics;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes.Isolation;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>The samples with three combined nodes, through planned changes and losses beside the recorded workload.</summary>
public sealed class CombinedLayoutTests(ITestOutputHelper output) : ExclusiveHostsTests
{
    private const string Name = "combined";

    private readonly List<string> failures = [];

    private TestCluster Cluster => new(Testbed, Name);

    [LocalFact(isLong: true)]
    public async Task Planned_changes_fail_no_request()
    {
        await Hosts.UseHostsAsync(5);
        await Cluster.ApplyAsync(Manifests.OpenSample("combined.yaml", Versions)
            .Replace("replicas: 3", "replicas: 1", StringComparison.Ordinal));
        await Cluster.UntilReadyAsync();

        var (_, refusal) = await Cluster.TryKubectlAsync(null, "scale", $"pxc/{Name}", "--replicas=3");
        output.WriteLine(refusal);
        Assert.Contains("Use spec.acceptors.replicas", refusal, StringComparison.Ordinal);

        await UnderLoadAsync("1-to-3", () => Cluster.PatchAsync("""{"acceptors": {"replicas": 3}}"""));
        await UnderLoadAsync("upgrade", () => Cluster.PatchAsync($$"""{"version": "{{Versions.Second}}"}"""));
        await UnderLoadAsync("3-to-5", () => Cluster.PatchAsync("""{"acceptors": {"replicas": 5}}"""));
        await UnderLoadAsync("5-to-3", () => Cluster.PatchAsync("""{"acceptors": {"replicas": 3}}"""));
        await UnderLoadAsync("two-drains", async () =>
        {
            await DrainLeaderAsync();
            await DrainLeaderAsync();
        });
        await UnderLoadAsync("tls", () => Cluster.PatchAsync("""{"tls": {"source": "Operator", "clients": "Optional"}}"""));

        Assert.Empty(failures);
        Assert.Equal("OK", await Cluster.PutAsync(await Cluster.LoadAsync($"{Name}-trust"), "any"));
    }

    [LocalFact(isLong: true)]
    public async Task A_lost_claim_and_a_lost_host_are_replaced_in_time()
    {
        await Cluster.ApplyAsync(Manifests.OpenSample("combined.yaml", Versions));
        await Cluster.UntilReadyAsync();

        await UnderLoadAsync("lost-claim", async () =>
        {
            await Cluster.KubectlAsync("delete", "pvc", $"{Name}-acceptor3-g1", "--wait=false");
            await Cluster.DeletePodAsync($"{Name}-acceptor3-0");
            await UntilHealedAsync(epoch: 1, TimeSpan.FromSeconds(60));
        });
        await UnderLoadAsync("lost-host", async () =>
        {
            await Hosts.LoseHostOfAsync((await FindLeaderAsync()).Name);
            await UntilHealedAsync(epoch: 2, TimeSpan.FromSeconds(120));
        });
    }

    [LocalFact(isLong: true)]
    public async Task A_volume_that_fills_names_its_class_and_grows_once_that_allows_it()
    {
        const string Claim = $"{Name}-acceptor1-g1";
        var storageClass = $"standard-{Testbed.Namespace}";
        await ApplyClassAsync(allowsExpansion: "false");
        await Cluster.ApplyAsync(Manifests.OpenSample("combined.yaml", Versions)
            .Replace("size: 4Gi", $"{{size: 1Gi, maxSize: 8Gi, storageClassName: {storageClass}}}", StringComparison.Ordinal));
        await Cluster.UntilReadyAsync();

        await Shell.RunAsync("fallocate", "--length", "512MiB", Path.Combine(await Hosts.VolumeOfAsync(Claim), "filler"));
        await Cluster.UntilEventAsync("Warning", "StorageNotExpandable", storageClass);
        output.WriteLine(await Cluster.UntilConditionAsync("Advice", "True", "StorageNotExpandable"));
        await ApplyClassAsync(allowsExpansion: "true");
        await Cluster.UntilEventAsync("Normal", "StorageExpanded", Claim);

        Assert.Equal("2Gi", (await Cluster.KubectlAsync("get", "pvc", Claim, "-o", "jsonpath={.spec.resources.requests.storage}")).Trim());
        Assert.Equal(1, (int)(await Cluster.UntilReadyAsync())["metadata"]!["generation"]!);
        Assert.Equal("OK", await Cluster.PutAsync(tls: null, "any"));

        Task ApplyClassAsync(string allowsExpansion) => Cluster.ApplyAsync($$"""
            apiVersion: storage.k8s.io/v1
            kind: StorageClass
            metadata: {name: {{storageClass}} }
            provisioner: test.paxos.dev/loop
            volumeBindingMode: WaitForFirstConsumer
            allowVolumeExpansion: {{allowsExpansion}}
            """);
    }

    private async Task UnderLoadAsync(string what, Func<Task> change)
    {
        await using var workload = await Workload.StartAsync(Cluster, what);
        var clock = Stopwatch.StartNew();
        await change();
        await Cluster.UntilReadyAsync();
        output.WriteLine($"{what}: Ready after {clock.Elapsed.TotalSeconds:0} s; {await workload.FinishAsync()}");
        failures.AddRange(workload.Failures.Select(failure => $"{what}: {failure}"));
    }

    // The next drain follows at once, so only the disruption budget keeps it from taking a second voter.
    private async Task DrainLeaderAsync()
    {
        var host = (await FindLeaderAsync()).Host;
        await Cluster.KubectlAsync("drain", host, "--delete-emptydir-data", "--timeout=4m");
        await Cluster.KubectlAsync("uncordon", host);
    }

    private async Task<TestPod> FindLeaderAsync()
    {
        TestPod? found = null;
        await Cluster.EventuallyAsync("the status names a leader with a ready pod", async () =>
        {
            var leader = (await Cluster.FindAsync())?["status"]!["leader"]?["name"];
            found = (await Cluster.PodsAsync()).FirstOrDefault(pod => pod.IsReady && pod.Name == $"{Name}-{leader}-0");
            return found is not null;
        });
        return found!;
    }

    private async Task UntilHealedAsync(int epoch, TimeSpan limit)
    {
        var clock = Stopwatch.StartNew();
        await Cluster.UntilAsync("three nodes vote and have the store", resource => resource["status"] is { } status
            && (int)status["epoch"]! == epoch && (int)status["acceptors"]!["voting"]! == 3
            && status["members"]!.AsArray().Count(member => (string?)member!["state"] == "Ready") == 3);
        output.WriteLine($"Three voters and three copies after {clock.Elapsed.TotalSeconds:0.0} s.");
        TestRun.AssertTookAtMost(limit, clock.Elapsed, "the replacement");
    }
}
