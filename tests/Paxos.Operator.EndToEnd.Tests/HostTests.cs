using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>Hosts with local volumes are drained, cordoned and lost, as the real scheduler and controllers tell it.</summary>
public sealed class HostTests : ExclusiveHostsTests
{
    private const string Name = "orders";
    private const string Learner = $"{Name}-learner-1";

    [LocalFact]
    public async Task A_drained_host_is_waited_for_and_every_role_of_a_lost_one_heals()
    {
        await Hosts.UseHostsAsync(8);
        var cluster = new TestCluster(Testbed, Name);
        await cluster.ApplyAsync(Manifests.Open(Name, Versions, acceptors: 3)
            .Replace("learners: {replicas: 1}", "learners: {replicas: 2}", StringComparison.Ordinal)
            .Replace("replicas: 3", "replicas: 3\n    onDataLoss: {nodeLossDelay: 10s}", StringComparison.Ordinal));
        await cluster.UntilReadyAsync();
        await GrowWithoutHostsAsync(cluster);

        var drained = await cluster.KubectlAsync("get", "pod", $"{Name}-acceptor2-0", "-o", "jsonpath={.spec.nodeName}");
        await cluster.KubectlAsync("drain", drained.Trim(), "--delete-emptydir-data", "--timeout=4m");
        await cluster.EventuallyAsync("the acceptor has been away for twice the delay", async () => (await cluster.PodsAsync()).Any(pod =>
            pod is { Name: $"{Name}-acceptor2-0", IsReady: false } && DateTimeOffset.UtcNow - pod.Created > TimeSpan.FromSeconds(20)));
        await cluster.KubectlAsync("uncordon", drained.Trim());
        Assert.Equal(0, (int)(await cluster.UntilReadyAsync())["status"]!["epoch"]!);
        Assert.DoesNotContain(await cluster.ClaimsAsync(), claim => claim.Contains("acceptor12", StringComparison.Ordinal));

        // The scheduler gives each of the seven pods one of the eight hosts.
        await Hosts.LoseHostOfAsync(Learner);
        await Hosts.LoseHostOfAsync($"{Name}-client-1");
        await Hosts.LoseHostOfAsync($"{Name}-proposer-1");
        var healed = await cluster.UntilAsync("every role has its number again", resource =>
            resource["status"]!["members"]!.AsArray().Any(member => (string?)member!["id"] == "learner3" && (bool?)member["ready"] == true)
            && (string?)TestCluster.Condition(resource, "QuorumAvailable")?["status"] == "True");
        var advice = (string?)TestCluster.Condition(healed, "Degraded")!["message"];
        Assert.Contains($"kubectl delete pvc data-{Learner}", advice, StringComparison.Ordinal);

        await cluster.KubectlAsync("delete", "pvc", $"data-{Learner}", "--wait=false");
        await cluster.KubectlAsync("delete", "pod", Learner, "--force");
        Assert.Equal("2/2", (string?)(await cluster.UntilReadyAsync())["status"]!["learners"]!["summary"]);
    }

    [LocalFact(isLong: true)]
    public async Task A_stand_in_leaves_an_idle_cluster_when_the_lost_host_is_back()
    {
        await Hosts.UseHostsAsync(8);
        var cluster = new TestCluster(Testbed, Name);
        await cluster.ApplyAsync(Manifests.Open(Name, Versions, acceptors: 3)
            .Replace("learners: {replicas: 1}", "learners: {replicas: 2}", StringComparison.Ordinal));
        await cluster.UntilReadyAsync();
        Assert.Equal("OK", await cluster.PutAsync(tls: null, "only"));

        // A change of the acceptors makes them trim what the absent learner has in no snapshot.
        var bringBack = await Hosts.LoseHostOfAsync(Learner);
        await cluster.KubectlAsync("annotate", $"pvc/{Name}-acceptor2-g1", "paxos.dev/move=true");
        await cluster.UntilEventAsync("Normal", "AcceptorRemoved", "acceptor2");
        await bringBack();

        var learners = (await cluster.UntilAsync("the stand-in's claim is retired", resource =>
            TestCluster.Is(resource, "Ready") && resource["status"]!["learners"]!["retiredClaims"] is not null))["status"]!["learners"]!;
        Assert.Equal(("2/2", $"data-{Name}-learner-3"), ((string?)learners["summary"], (string?)learners["retiredClaims"]![0]));
    }

    private static async Task GrowWithoutHostsAsync(TestCluster cluster)
    {
        var before = (await cluster.PodsAsync()).Select(pod => pod.Uid).ToList();
        await cluster.KubectlAsync("cordon", "--selector", "kubernetes.io/hostname");
        await cluster.PatchAsync("""{"acceptors": {"replicas": 5}}""");
        await cluster.UntilAsync("the new acceptors wait for hosts", resource =>
            resource["status"]!["conditions"]!.ToJsonString().Contains("cannot be scheduled", StringComparison.Ordinal));
        await cluster.PatchAsync("""{"acceptors": {"replicas": 3}}""");
        await cluster.UntilReadyAsync();
        await cluster.KubectlAsync("uncordon", "--selector", "kubernetes.io/hostname");
        Assert.Empty(before.Except((await cluster.PodsAsync()).Select(pod => pod.Uid)));
    }
}
