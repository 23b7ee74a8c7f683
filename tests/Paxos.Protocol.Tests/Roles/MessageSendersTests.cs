using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

[Trait("Rule", "N3")]
public sealed class MessageSendersTests
{
    [Theory]
    [InlineData(Role.Client)]
    [InlineData(Role.Learner)]
    [InlineData(Role.Acceptor)]
    public void An_accept_gets_a_vote_only_when_a_proposer_sends_it(Role role)
    {
        var acceptor = ActiveAcceptor();
        var accept = new Accept(Round(1), Slot.First, [BatchOf("x")], Slot.None, Slot.None, 1);

        acceptor.Receive(new NodeId("other", role), accept);
        var dropped = acceptor.TakeEffects();
        acceptor.Receive(Leader, accept);

        Assert.Empty(dropped.Records);
        Assert.Equal(new ForbiddenMessageDropped(new NodeId("other", role), "Accept"), Assert.Single(dropped.Events));
        Assert.Single(acceptor.Sent<Accepted>());
    }

    [Fact]
    public void A_learner_may_let_time_pass_and_may_not_write()
    {
        Assert.True(ServingSenders.MaySend(Role.Learner, new Submit([new PassTime()])));
        Assert.False(ServingSenders.MaySend(Role.Learner, new Submit([new PassTime(), .. BatchOf("x").Commands])));
    }

    [Fact]
    public void Every_message_between_roles_has_one_sending_role_but_for_these()
    {
        var others =
            from line in File.ReadLines(Path.Combine(Repository.Root, "tests", "Paxos.Protocol.Tests", "Encoding", "messages.txt"))
            let message = MessageCodec.Decode(Convert.FromHexString(line.Split(' ')[1]))
            let senders = RoleSet.Of([.. Enum.GetValues<Role>().Where(role => ServingSenders.MaySend(role, message))])
            where message is not GossipMessage && senders.Count != 1
            select $"{message.GetType().Name}: {senders}";

        Assert.Equal(
            [
                "CommandsInquiry: Proposer,Client",
                "FetchRequest: Acceptor,Learner",
                "IdentityRequest: Proposer,Acceptor,Learner,Client",
                "RouteProbe: Proposer,Client",
                "Submit: Proposer,Client",
            ],
            others.Distinct().Order(StringComparer.Ordinal));
    }
}
