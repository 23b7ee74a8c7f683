using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

public sealed class LocalLearnerTests
{
    private static readonly NodeId OtherLearner = new("learner2", Role.Learner);

    [Theory]
    [InlineData(1, true, "learner1")]
    [InlineData(2, true, "learner2")]
    [InlineData(1, false, "learner2")]
    public void Client_node_returns_to_its_own_learner_if_that_has_caught_up_and_hears_a_leader(
        ulong otherAppliedTo, bool hearsLeader, string expected)
    {
        var own = new LearnerHarness(OtherLearner);
        var client = new Client(own.Node.Context, new Prng(5), carriesGossip: false);
        Adopt(client);
        client.Tick(new Instant(2));
        client.Tick(new Instant(2 + client.Options.LearnerSwitchMilliseconds));
        Assert.Equal((OtherLearner.Name, Slot.First), (client.LearnerName, own.Node.AppliedTo));
        own.Pass(hearsLeader ? 1 : 2 * client.Options.ElectionMaximumMilliseconds);

        client.Receive(OtherLearner, new SubscribeResponse(Generation: 2, At(otherAppliedTo), Leader.Name));

        Assert.Equal(expected, client.LearnerName);
    }
}
