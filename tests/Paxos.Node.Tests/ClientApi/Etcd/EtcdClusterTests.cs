using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.Monitoring;
using Paxos.Node.Tests.Monitoring.Pages;

namespace Paxos.Node.Tests.ClientApi.Etcd;

public sealed class EtcdClusterTests
{
    private static readonly ClusterMember[] Members = [Member("client1", "h:6001"), Member("client2", "h:6002"), Member("proposer1", "")];

    [Fact]
    public void Members_are_the_client_nodes_with_their_addresses()
    {
        var cluster = CreateCluster("client2", leader: "proposer1");

        Assert.Equal(["client1", "client2"], cluster.Members.Select(member => member.Name));
        Assert.Equal(["http://h:6001"], cluster.Members[0].ClientURLs);
        Assert.Equal(cluster.Members[1].ID, cluster.Self);
        Assert.Equal(0x00c0ffee12345678UL, cluster.Id);
    }

    [Fact]
    public void Exactly_one_member_leads_as_long_as_there_is_a_leader()
    {
        Assert.Equal(CreateCluster("client1", leader: "client2").Members[1].ID, CreateCluster("client1", leader: "client2").Leader);
        Assert.Equal(CreateCluster("client1", leader: "proposer1").Members[0].ID, CreateCluster("client2", leader: "proposer1").Leader);
        Assert.Equal(0UL, CreateCluster("client1", leader: null).Leader);
    }

    [Fact]
    public void A_dead_member_does_not_lead()
    {
        ClusterMember[] members = [Members[0] with { State = "Dead" }, .. Members[1..]];

        var cluster = EtcdCluster.FromStatus(StatusSamples.Everything with { Name = "client2", Leader = "proposer1", Members = members });

        Assert.Equal(cluster.Members[1].ID, cluster.Leader);
    }

    private static EtcdCluster CreateCluster(string name, string? leader) =>
        EtcdCluster.FromStatus(StatusSamples.Everything with { Name = name, Leader = leader, Members = Members });

    private static ClusterMember Member(string name, string clientAddress) => new()
    {
        Name = name,
        Roles = [],
        State = "Alive",
        Incarnation = 1,
        WebAddress = "h:1",
        PeerAddress = "h:2",
        ClientAddress = clientAddress,
        Leader = false,
        Applied = 0,
        Version = "1",
        AgeMilliseconds = 1,
    };
}
