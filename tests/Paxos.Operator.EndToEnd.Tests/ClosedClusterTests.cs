using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Xunit.Abstractions;
using static Paxos.Operator.EndToEnd.Tests.Clusters.SwitchoverManual;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>Only an explicit edit opens or locks a running cluster.</summary>
public sealed class ClosedClusterTests(ITestOutputHelper output) : RealHostsTests
{
    private const string NoLogin = "etcdserver: user name is empty";

    [LocalFact(isLong: true)]
    public async Task A_closed_cluster_stays_closed_without_its_fields_and_the_word_opens_it()
    {
        var cluster = new TestCluster(Testbed, "orders");
        await cluster.ApplyAsync(Versions, Combined, Users);
        await cluster.UntilReadyAsync();
        var (tls, pods) = (await cluster.LoadAsync("orders-user-app"), await ListPodsAsync(cluster));
        var password = (await cluster.SecretAsync("orders-user-app"))["password"];

        await cluster.ApplyAsync(Versions, Combined);
        await AssertClosedAsync("reverted");
        Assert.Equal(pods, await ListPodsAsync(cluster));

        await cluster.KubectlAsync("delete", "pxc", "orders");
        await cluster.EventuallyAsync("no pod is left", async () => (await cluster.PodsAsync()).Count == 0);
        await cluster.ApplyAsync(Versions, Combined);
        await AssertClosedAsync("applied again");

        var (code, refusal) = await cluster.TryKubectlAsync(
            null, "patch", "pxc", "orders", "--type", "merge", "-p", """{"spec": {"auth": {"enabled": false}}}""");
        output.WriteLine(refusal);
        Assert.NotEqual(0, code);
        Assert.Contains("spec.insecure", refusal, StringComparison.Ordinal);

        await cluster.PatchAsync("""{"insecure": true}""");
        await cluster.UntilReadyAsync();
        Assert.Equal("OK", await cluster.PutAsync(tls, "any"));
        var (_, status) = await Hosts.TryPluginAsync("status", "orders");
        output.WriteLine(status);
        Assert.Single(status.Split('\n'), line => line.Contains("open to anybody", StringComparison.Ordinal));

        await cluster.ApplyAsync(Versions, Combined, Users, "insecure: false");
        await AssertClosedAsync("closed again");

        async Task AssertClosedAsync(string state)
        {
            output.WriteLine($"{state}: {(await cluster.UntilReadyAsync())["status"]!["security"]!.ToJsonString()}");
            Assert.Equal("no connection", await cluster.PutAsync(tls: null, "any"));
            Assert.Equal(NoLogin, await cluster.PutAsync(tls, "any"));
            Assert.Equal("OK", await cluster.PutAsync(tls, "any", "app", password));
        }
    }

    [LocalFact(isLong: true)]
    public async Task Two_clusters_with_the_defaults_switch_over_and_the_application_keeps_its_Secret()
    {
        var (old, heir) = (new TestCluster(Testbed, "orders"), new TestCluster(Testbed, "orders2"));
        await old.ApplyAsync(Versions, Combined);
        await old.UntilReadyAsync();
        var (tls, password) = (await old.LoadAsync("orders-user-app"), (await old.SecretAsync("orders-user-app"))["password"]);
        Assert.Equal("OK", await old.PutAsync(tls, "before", "app", password));
        await heir.ApplyAsync(Versions, Combined, Block("inheritFrom"));
        await heir.UntilReadyAsync();
        await old.ApplyAsync(Versions, Combined, Block("orders2-client"));
        await old.UntilReadyAsync();

        output.WriteLine(await heir.SwitchAsync("True", "SwitchoverComplete"));

        await heir.UntilReadyAsync();
        Assert.Equal("OK", await heir.PutAsync(tls, "after", "app", password));
        Assert.Equal(NoLogin, await heir.PutAsync(tls, "after"));
    }

    [LocalFact(isLong: true)]
    public async Task A_closed_replica_of_an_open_source_serves_no_stranger_and_takes_no_applications_over_unasked()
    {
        var (open, replica) = (new TestCluster(Testbed, "orders"), new TestCluster(Testbed, "copy"));
        await open.ApplyAsync(Manifests.Open("orders", Versions));
        await open.UntilReadyAsync();
        Assert.Equal("OK", await open.PutAsync(tls: null, "before"));
        await replica.ApplyAsync(Versions, Combined, """replicaOf: {endpoints: ["http://orders-client:6001"]}""");
        await replica.UntilReadyAsync();
        var tls = await replica.LoadAsync("copy-trust");

        var refusal = await replica.PutAsync(tls, "any");
        var failure = await replica.SwitchAsync("False", "SwitchoverFailed");
        output.WriteLine($"{refusal}\n{failure}");
        Assert.Contains("client certificate", refusal, StringComparison.Ordinal);
        Assert.Contains("spec.insecure", failure, StringComparison.Ordinal);
        Assert.Equal("OK", await open.PutAsync(tls: null, "after"));
    }

    private static async Task<List<string>> ListPodsAsync(TestCluster cluster) => [.. (await cluster.PodsAsync()).Select(pod => pod.Uid)];
}
