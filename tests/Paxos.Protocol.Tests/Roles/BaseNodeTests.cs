using Paxos.Consensus.Messages;
using Paxos.Primitives;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>What every role demands of the process around it.</summary>
public sealed class BaseNodeTests
{
    [Fact]
    [Trait("Rule", "N1")]
    public void Message_for_another_role_is_a_bug()
    {
        var misrouted = new Envelope(Leader, AcceptorNode(1), Three.ClusterId, Three.Epoch, new IdentityRequest(1));

        Assert.Throws<InvariantException>(() => ActiveAcceptor(0).Receive(misrouted));
    }

    [Fact]
    [Trait("Rule", "N2")]
    public void Clock_that_goes_back_is_a_bug()
    {
        var acceptor = ActiveAcceptor();
        acceptor.Tick(new Instant(5));

        Assert.Throws<InvariantException>(() => acceptor.Tick(new Instant(4)));
    }
}
