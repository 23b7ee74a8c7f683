using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes.Isolation;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>An owner's mistakes with volumes are reported, with advice that leads out of them.</summary>
public sealed class VolumeMistakeTests(ITestOutputHelper output) : RealHostsTests
{
    [LocalFact(isLong: true)]
    public async Task A_claim_that_was_replaced_under_a_mistyped_class_is_named_after_the_revert()
    {
        var cluster = await Orders.StartAsync(Hosts, "Combined");
        await using var workload = await Workload.StartAsUserAsync(cluster, "class", Orders.User);

        await cluster.PatchAsync("""{"acceptors": {"storage": {"storageClassName": "fsat"} } }""");
        await cluster.KubectlAsync("delete", "pvc", "orders-acceptor3-g1", "--wait=false");
        await cluster.DeletePodAsync("orders-acceptor3-0");
        await cluster.EventuallyAsync("the claim is replaced", async () =>
            (await cluster.ClaimsAsync()).Any(claim => claim.StartsWith("orders-acceptor3-g2 ", StringComparison.Ordinal)));
        await cluster.PatchAsync("""{"acceptors": {"storage": {"storageClassName": null} } }""");

        await UntilDegradedAsync(cluster, "kubectl delete pvc orders-acceptor3-g2");
        await cluster.KubectlAsync("delete", "pvc", "orders-acceptor3-g2", "--wait=false");
        await cluster.UntilReadyAsync();
        output.WriteLine(await workload.FinishAsync());
    }

    // If all started together, the newer learner might pass its log on before the cluster chooses anything else.
    [LocalFact(isLong: true)]
    public async Task A_learner_whose_copy_is_newer_than_those_that_the_cluster_went_on_from_makes_it_degraded()
    {
        var cluster = new TestCluster(Testbed, "orders");
        await WriteAndStopAsync(cluster, "first");
        var claims = (await cluster.ClaimsAsync()).Select(claim => claim.Split(' ')[0]);
        var volumes = await Task.WhenAll(claims.Select(Hosts.VolumeOfAsync));
        var learner = await Hosts.VolumeOfAsync("data-orders-learner-1");
        await CopyAsync("older", volumes);
        await WriteAndStopAsync(cluster, "second");
        await CopyAsync("newer", learner);

        await RestoreAsync("older", volumes);
        await WriteAndStopAsync(cluster, "third");
        await RestoreAsync("newer", learner);
        await ApplyAsync(cluster);

        await UntilDegradedAsync(cluster, "is not ready (Diverged)");
    }

    private static Task CopyAsync(string name, params string[] volumes) =>
        Task.WhenAll(volumes.Select(volume => Shell.RunAsync("tar", "--create", "--file", $"{volume}.{name}", "--directory", volume, ".")));

    private static async Task RestoreAsync(string name, params string[] volumes)
    {
        foreach (var volume in volumes)
        {
            await Shell.RunAsync("find", volume, "-mindepth", "1", "-delete");
            await Shell.RunAsync("tar", "--extract", "--file", $"{volume}.{name}", "--directory", volume);
        }
    }

    private Task ApplyAsync(TestCluster cluster) => cluster.ApplyAsync(
        Manifests.Open(cluster.Name, Versions).Replace("learners: {replicas: 1}", "learners: {replicas: 2}", StringComparison.Ordinal));

    private async Task WriteAndStopAsync(TestCluster cluster, string prefix)
    {
        await ApplyAsync(cluster);
        await cluster.UntilReadyAsync();
        await using (var workload = await Workload.StartAsync(cluster, prefix))
        {
            output.WriteLine(await workload.FinishAsync());
        }

        await cluster.KubectlAsync("delete", "pxc", cluster.Name);
        await cluster.EventuallyAsync("no pod is left", async () => (await cluster.PodsAsync()).Count == 0);
    }

    private async Task UntilDegradedAsync(TestCluster cluster, string words)
    {
        var resource = await cluster.UntilAsync($"it is degraded, and says '{words}'", resource =>
            TestCluster.Is(resource, "Degraded")
            && $"{TestCluster.Condition(resource, "Degraded")!["message"]}".Contains(words, StringComparison.Ordinal));
        output.WriteLine($"{TestCluster.Condition(resource, "Degraded")!["message"]}");
    }
}
