using Paxos.Node.Network.Connections;

namespace Paxos.Node.Tests.Network.Connections;

public sealed class ConnectionSharesTests
{
    [Theory]
    [InlineData(256)]
    [InlineData(512)]
    [InlineData(1_024)]
    [InlineData(20_000)]
    [InlineData(1_048_576)]
    [InlineData(long.MaxValue)]
    public void The_shares_leave_the_node_its_own_descriptors(long descriptors)
    {
        var shares = ConnectionShares.ForDescriptors(descriptors);

        Assert.InRange((long)shares.Clients + shares.Peers + shares.Web, 1, descriptors - ConnectionShares.OwnDescriptors);
        Assert.True(shares.Clients > shares.Peers && shares.Peers > shares.Web && shares.Web > 10, shares.ToString());
    }

    [Fact]
    public void A_node_with_very_few_descriptors_can_still_be_reached()
    {
        var shares = ConnectionShares.ForDescriptors(20);

        Assert.True(shares is { Clients: > 0, Peers: > 0, Web: > 0 }, shares.ToString());
    }
}
