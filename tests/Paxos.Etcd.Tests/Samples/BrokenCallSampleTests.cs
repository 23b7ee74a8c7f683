using Paxos.Etcd.Tests.Servers;

namespace Paxos.Etcd.Tests.Samples;

/// <summary>The samples of all languages, when connections break while a request is written.</summary>
public sealed class BrokenCallSampleTests : IClassFixture<SampleLanguages>
{
    [Fact]
    public async Task Watches_and_renewals_go_on()
    {
        await using var cluster = await SampleCluster.StartAsync();
        await using var proxy = new BreakingProxy($"127.0.0.1:{cluster.Nodes.Nodes[0].ClientPort}");
        cluster.Variables["ETCD_ENDPOINTS"] = proxy.Endpoint;
        var watchers = cluster.StartEach("watch", "data/");
        await cluster.UntilSaidAsync(watchers, "listed");
        var instances = cluster.StartEach("register", "data/*", "10.0.0.1:80");
        await cluster.UntilSaidAsync(instances, "registered");

        await cluster.UntilUnrenewedLeasesEndAsync();

        Assert.All(instances, one => Assert.True(one.Lines.Count == 1 && one.ExitCode is null, $"{one}"));
        await cluster.UntilSaidAsync(watchers, "put", instances.Length);
        Assert.InRange(proxy.Breaks, watchers.Length + instances.Length, int.MaxValue);
    }
}
