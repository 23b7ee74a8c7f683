namespace Paxos.Protocol.Tests.Gossip;

public class DirectLinksTests
{
    [Theory]
    [InlineData(3, true, 5_000)]
    [InlineData(3, false, 5_000)]
    [InlineData(10, false, 15_000)]
    public void Everybody_learns_of_a_broken_link_and_of_its_repair(int count, bool isOneWay, long milliseconds)
    {
        var network = Start(count);

        network.IsCut = (from, to) => (from, to) is ("member01", "member02") || (!isOneWay && (from, to) is ("member02", "member01"));

        network.RunUntil(() => network.Running.All(it => Describe(it) == "member01>member02 member02>member01"), milliseconds);
        network.IsCut = (_, _) => false;
        network.RunUntil(() => network.Running.All(it => Describe(it) == ""), 5_000);
    }

    [Fact]
    public void A_dead_member_is_no_broken_link()
    {
        var network = Start(3);

        network.Kill("member02");

        for (var step = 0; step < 100; step++)
        {
            network.RunFor(200);
            Assert.All(network.Running, it => Assert.Empty(Describe(it)));
        }
    }

    private static GossipNetwork Start(int count)
    {
        var network = new GossipNetwork(29);
        network.StartMany(count);
        network.RunUntil(network.AllSeeAllAlive, 5_000);
        return network;
    }

    private static string Describe(GossipProcess process) => string.Join(
        ' ',
        from member in process.Membership.Members
        from other in process.Membership.Members
        where !member.Reaches(other.Name)
        select $"{member.Name}>{other.Name}");
}
