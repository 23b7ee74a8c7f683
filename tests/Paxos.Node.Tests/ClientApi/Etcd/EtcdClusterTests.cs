using Paxos.Api.Status;
using Paxos.Consensus.Log;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.Tests.Observability.Pages;

namespace Paxos.Node.Tests.ClientApi.Etcd;

public sealed class EtcdClusterTests
{
    private static readonly ClusterMember[] Members = [Member("client1", "h:6001"), Member("client2", "h:6002"), Member("proposer1", "")];

    [Fact]
    public void Members_are_the_client_nodes_with_their_addresses_and_then_the_acceptors()
    {
        var cluster = CreateCluster("client2", leader: "proposer1");

        Assert.Equal(["client1", "client2", "acceptor1", "acceptor2", "acceptor3"], cluster.Members.Select(member => member.Name));
        Assert.Empty(cluster.Members[2].ClientURLs);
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

    [Fact]
    public void A_learner_that_has_started_is_listed_once_with_its_client_address_and_does_not_lead()
    {
        var cluster = EtcdCluster.FromStatus(StatusSamples.Everything with
        {
            Name = "node4",
            Leader = "node4",
            Members = [.. Members, Member("node4", "h:6004") with { Roles = ["proposer", "acceptor", "client"] }],
            Expected = new ExpectMembers(2, [new ExpectedMember(7, ["http://h:2"], AwaitsPromotion: true, "node4")]),
        });

        var learner = Assert.Single(cluster.Members, member => member.Name == "node4");
        Assert.Equal((7UL, 7UL, true), (learner.ID, cluster.Self, learner.IsLearner));
        Assert.Equal(["http://h:6004"], learner.ClientURLs);
        Assert.Equal(cluster.Members[0].ID, cluster.Leader);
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
