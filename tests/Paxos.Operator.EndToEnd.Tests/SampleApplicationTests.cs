using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

public sealed class SampleApplicationTests(ITestOutputHelper output) : RealHostsTests
{
    [LocalFact]
    public async Task The_sample_application_reads_and_writes_with_its_Secret_until_its_user_is_absent()
    {
        var shop = new TestCluster(Testbed, "shop");
        await Hosts.AddEtcdctlImageAsync();

        await shop.ApplyAsync(Manifests.Sample("application.yaml", Versions));
        await shop.PatchAsync("""{"quotas": [{"prefix": "/checkout/small/", "size": "1Ki"}]}""");
        await shop.UntilReadyAsync();

        var pod = (await shop.PodsAsync()).Single(one => !one.IsClient).Name;
        await shop.EventuallyAsync("the pod prints what it wrote", async () => (await Hosts.LogOfAsync(pod)).Split('\n').Contains(pod));
        output.WriteLine(await shop.KubectlAsync("get", "pxc,pods,pvc,endpointslices") + await Hosts.LogOfAsync(pod));
        var tls = await shop.LoadAsync("shop-user-checkout");
        var password = (await shop.SecretAsync("shop-user-checkout"))["password"];
        Assert.Equal("OK", await shop.PutAsync(tls, "/checkout/1", "checkout", password));
        Assert.NotEqual("OK", await shop.PutAsync(tls, $"/checkout/small/{new string('k', 2_000)}", "checkout", password));

        await shop.PatchAsync("""{"auth": {"users": [{"name": "checkout", "ensure": "Absent"}]}}""");
        await shop.UntilReadyAsync();
        Assert.Contains("authentication failed", await shop.PutAsync(tls, "/checkout/1", "checkout", password), StringComparison.Ordinal);
        Assert.Empty(await shop.SecretAsync("shop-user-checkout"));
    }
}
