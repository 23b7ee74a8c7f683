using System.Net.Sockets;
using Paxos.ControlPlane.Client;
using Paxos.Operator.Api.Nodes;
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

    // The operator gives nodes before 0.3.0 the address 0.0.0.0.
    [LocalFact(isLong: true)]
    public async Task Where_there_is_IPv6_alone_nobody_reaches_nodes_that_listen_on_IPv4()
    {
        var cluster = new TestCluster(Testbed, Name);
        await cluster.ApplyAsync(Manifests.Open(Name, Versions, OperatorTestbed.OldVersion));
        var pod = await Hosts.Api.UntilAsync(Kind.Pod, $"{Name}-acceptor1-0", pod => (string?)pod["status"]!["phase"] == "Running");
        await cluster.EventuallyAsync("it listens", async () =>
            (await Hosts.LogOfAsync(pod.Name)).Contains($"//0.0.0.0:{NodeImage.WebPort}", StringComparison.Ordinal));
        using var caller = new TcpClient();

        var failure = await Assert.ThrowsAsync<SocketException>(() => caller.ConnectAsync(new TestPod(pod).Address, NodeImage.WebPort));

        Assert.Equal(SocketError.ConnectionRefused, failure.SocketErrorCode);
    }
}
