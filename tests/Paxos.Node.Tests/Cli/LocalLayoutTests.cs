using Paxos.Cli.Local;

namespace Paxos.Node.Tests.Cli;

/// <summary>Which nodes run on one machine, and on which ports.</summary>
public sealed class LocalLayoutTests
{
    [Fact]
    public void The_documented_layout_has_ten_nodes_and_no_port_twice()
    {
        var ports = LocalLayout.Documented.SelectMany(node => node.Ports).Select(port => port.Port).ToArray();

        Assert.Equal(10, LocalLayout.Documented.Count);
        Assert.Equal(ports.Length, ports.Distinct().Count());
        Assert.Equal(Enumerable.Range(8001, 10), LocalLayout.Documented.Select(node => node.WebPort));
        Assert.Equal(Enumerable.Range(7001, 10), LocalLayout.Documented.Select(node => node.PeerPort));
        Assert.Equal([6001, 6002], LocalLayout.Documented.Select(node => node.ClientPort).OfType<int>());
    }

    [Fact]
    public void The_combined_layout_has_three_nodes_of_all_roles()
    {
        Assert.Equal(["node1", "node2", "node3"], LocalLayout.Combined.Select(node => node.Name));
        Assert.All(LocalLayout.Combined, node => Assert.Equal("proposer,acceptor,learner,client", node.Roles));
        Assert.Equal([8001, 8002, 8003], LocalLayout.Combined.Select(node => node.WebPort));
        Assert.Equal([6001, 6002, 6003], LocalLayout.Combined.Select(node => node.ClientPort!.Value));
    }
}
