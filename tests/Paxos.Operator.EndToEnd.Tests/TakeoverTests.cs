using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>The operator takes over what the last release has deployed.</summary>
public sealed class TakeoverTests(ITestOutputHelper output) : RealHostsTests
{
    private const string Released = "0.8.0";

    [LocalFact(isLong: true)]
    public async Task An_open_cluster_of_the_last_release_stays_open_through_the_upgrade_and_no_request_fails()
    {
        var cluster = new TestCluster(Testbed, "combined");
        await UseReleaseAsync();
        await cluster.ApplyAsync(Manifests.Sample("combined.yaml", Versions with { First = Released }));
        await cluster.UntilReadyAsync();
        await using var workload = await Workload.StartAsync(cluster, "open");

        await Hosts.ReplaceOperatorAsync(await Programs.OperatorAsync());
        await cluster.ApplyAsync(Manifests.Sample("combined.yaml", Versions));
        var status = (await cluster.UntilReadyAsync())["status"]!;

        output.WriteLine($"{await workload.FinishAsync()}\n{status["version"]}\n{status["security"]}\n{status["service"]}");
        Assert.Empty(workload.Failures);
        Assert.Equal((Versions.First, 3), ((string?)status["version"]!["current"], CountRestarts()));
        Assert.Equal("OK", await cluster.PutAsync(tls: null, "any"));
    }

    [LocalFact(isLong: true)]
    public async Task A_cluster_of_the_last_release_is_taken_over_without_a_restart_and_upgraded_by_one_roll_and_no_request_fails()
    {
        var cluster = new TestCluster(Testbed, "minimal");

        await UseReleaseAsync();
        await cluster.GiveSecretAsync("key", ("keys", new string('7', 64)));
        await cluster.ApplyAsync(Manifests.Sample("minimal.yaml", Versions with { First = Released }) + """
              tls: {source: Operator}
              auth: {enabled: true, users: [{name: load, roles: [root]}]}
              backup: {destination: {s3: {bucket: absent, endpoint: "http://127.0.0.1:1", credentialsSecret: key}}, encryptionSecret: key}
            """);
        await cluster.UntilReadyAsync();
        var before = (await cluster.PodsAsync()).Select(pod => pod.Uid).ToList();
        await using var workload = await Workload.StartAsUserAsync(cluster, "takeover", "load");

        await Hosts.ReplaceOperatorAsync(await Programs.OperatorAsync());

        // The repair shows that the new operator has looked at the cluster.
        var budgets = await cluster.KubectlAsync("get", "pdb", "-o", "name");
        Assert.NotEmpty(budgets);
        await cluster.KubectlAsync("delete", "pdb", "--all");
        await cluster.EventuallyAsync(
            "the budgets are back", async () => await cluster.KubectlAsync("get", "pdb", "-o", "name") == budgets);
        output.WriteLine(await cluster.UntilConditionAsync("Degraded", "True", "ArchiveFailing"));
        await cluster.UntilReadyAsync();
        Assert.Equal(before, (await cluster.PodsAsync()).Select(pod => pod.Uid));

        await cluster.PatchAsync($$"""{"version": "{{Versions.First}}"}""");
        await cluster.EventuallyAsync("half of the pods are upgraded", () => Task.FromResult(CountRestarts() > before.Count / 2));
        await cluster.UntilReadyAsync();
        output.WriteLine($"{CountRestarts()} restarts of {before.Count} pods; {await workload.FinishAsync()}");
        Assert.Empty(workload.Failures);
        Assert.Equal(before.Count, CountRestarts());
    }

    private async Task UseReleaseAsync()
    {
        var node = await Programs.ReleasedAsync(Released, "native");
        await RealHosts.AddImageAsync($"{Versions.Repository}:{Released}", node, "paxos-node");
        await Hosts.ReplaceOperatorAsync(await Programs.ReleasedAsync(Released, "operator"));
    }

    private int CountRestarts() => Hosts.Proxy.Faults.Requests.Count(request => request is { Verb: "delete", Resource: "pods", Code: 200 });
}
