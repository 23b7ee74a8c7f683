using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>The operator takes over what the last release has deployed.</summary>
public sealed class TakeoverTests(ITestOutputHelper output) : TestbedTests
{
    private const string Released = "0.6.0";

    [LocalFact(isLong: true)]
    public async Task A_cluster_of_the_last_release_is_taken_over_without_a_restart_or_a_failed_request()
    {
        var cluster = new TestCluster(Testbed, "minimal");

        // Managed nodes compile their code during the first calls, which then time out on a small machine.
        await Local.AddImageAsync($"{Versions.Repository}:{Released}", await Programs.ReleasedAsync(Released, "native"), "paxos-node");
        await Local.ReplaceOperatorAsync(await Programs.ReleasedAsync(Released, "operator"));
        await cluster.GiveSecretAsync("key", ("keys", new string('7', 64)));
        await cluster.ApplyAsync(Manifests.Sample("minimal.yaml", Versions with { First = Released }) + """
              tls: {source: Operator}
              backup: {destination: {s3: {bucket: absent, endpoint: "http://127.0.0.1:1", credentialsSecret: key}}, encryptionSecret: key}
            """);
        await cluster.UntilReadyAsync();
        var before = (await cluster.PodsAsync()).Select(pod => pod.Uid).ToList();
        await using var workload = await Workload.StartAsync(cluster, "takeover", await cluster.LoadAsync("minimal-trust"));

        await Local.ReplaceOperatorAsync(await Programs.OperatorAsync());

        // The repair shows that the new operator has looked at the cluster.
        var budgets = await cluster.KubectlAsync("get", "pdb", "-o", "name");
        Assert.NotEmpty(budgets);
        await cluster.KubectlAsync("delete", "pdb", "--all");
        await cluster.EventuallyAsync(
            "the budgets are back", async () => await cluster.KubectlAsync("get", "pdb", "-o", "name") == budgets);
        output.WriteLine(await cluster.UntilConditionAsync("Degraded", "True", "ArchiveFailing"));
        await cluster.UntilReadyAsync();
        output.WriteLine(await workload.FinishAsync());
        Assert.Empty(workload.Failures);
        Assert.Equal(before, (await cluster.PodsAsync()).Select(pod => pod.Uid));
    }
}
