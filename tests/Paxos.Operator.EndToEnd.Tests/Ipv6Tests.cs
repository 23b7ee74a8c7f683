using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>These need hosts that were started with <c>--ipv6</c>.</summary>
[Trait("Hosts", "ipv6")]
public sealed class Ipv6Tests : RealHostsTests
{
    private const string Name = "orders";

    [LocalFact]
    public async Task Where_there_is_IPv6_alone_nodes_find_each_other_and_become_ready()
    {
        var cluster = new TestCluster(Testbed, Name);

        await cluster.ApplyAsync(Manifests.Open(Name, Versions));

        await cluster.UntilReadyAsync();
        Assert.All(await cluster.PodsAsync(), pod => Assert.StartsWith("fd", pod.Address, StringComparison.Ordinal));
    }
}
