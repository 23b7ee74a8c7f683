using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

[Trait("Rule", "U3")]
public sealed class LearnerVersionTests
{
    private readonly LearnerHarness learner = new();

    [Theory]
    [InlineData("FF", "It is 255")]
    [InlineData("20000A1F00", "The cluster version is 0.10, and this program knows versions up to 0.9")]
    public void A_learner_stops_at_an_operation_that_it_does_not_know(string hex, string reason)
    {
        var failure = Assert.Throws<UnsupportedFormatException>(() => Execute(Convert.FromHexString(hex)));

        Assert.Contains(reason, failure.Message, StringComparison.Ordinal);
        Assert.Equal(Slot.First, learner.Node.AppliedTo);
    }

    [Fact]
    public void A_learner_stops_where_the_cluster_version_passes_its_own()
    {
        learner.Run(1, new RaiseClusterVersion(ClusterVersion.Newest));
        learner.Run(2, new RaiseClusterVersion(ClusterVersion.Initial));
        Assert.Equal(ClusterVersion.Newest, learner.Node.Store.Version);

        Assert.Throws<UnsupportedFormatException>(() => learner.Run(3, new RaiseClusterVersion(new(0, 10))));
    }

    [Fact]
    public void A_node_from_before_the_previous_release_is_ignored_and_named_at_any_cluster_version()
    {
        var details = new MemberDetails(RoleSet.Of(Role.Client), "client:1", "", "", "0.7.0", 99);
        var client = new Member(ClientNode.Name, details, 1, MemberState.Alive, 0, 0, 0, MemberHints.None);

        learner.Node.Receive(ClientNode, new ExchangeResponse(client, []));
        learner.Node.Receive(ClientNode, new SubscribeRequest(1, ClientIncarnation, []));

        var effects = learner.Node.TakeEffects();
        Assert.Empty(effects.All<SubscribeResponse>());
        Assert.Contains(new OutdatedNodeIgnored(ClientNode.Name, "0.7.0", "0.8"), effects.Events);
    }

    [Fact]
    public void Whatever_a_client_node_lets_into_the_log_stops_no_learner()
    {
        var random = new Prng(90);
        var admitted = 0;
        for (var round = 0; round < 30_000; round++)
        {
            byte[] bytes = [.. Enumerable.Range(0, (int)random.Next(0, 12)).Select(_ => (byte)random.Next(0, random.Chance(0.6) ? 3 : 34))];
            if (OperationCodec.FindUnknown(bytes) is null)
            {
                var (operation, failure) = StateMachine.Decode(bytes, isChosen: true);
                Assert.True(operation is not null || failure is { Error: StoreError.Malformed });
                Assert.False(new Execute(default, 1, 1, bytes).Version > ClusterVersion.Newest);
                admitted++;
            }
        }

        Assert.InRange(admitted, 10_000, 29_000);
    }

    // A client node of 0.9.0 weighs writes itself.
    [Theory]
    [InlineData("0.8.0", true)]
    [InlineData("0.9.0", false)]
    public void The_work_of_a_write_is_reported_only_to_a_client_node_that_needs_it(string version, bool isReported)
    {
        var details = new MemberDetails(RoleSet.Of(Role.Client), "client:1", "", "", version, 99);
        var client = new Member(ClientNode.Name, details, 1, MemberState.Alive, 0, 0, 0, MemberHints.None);
        learner.Node.Context.Membership.Receive(client.Name, new ExchangeResponse(client, []));
        learner.Node.Receive(ClientNode, new SubscribeRequest(1, ClientIncarnation, [new(SessionId.Of(Slot.First, 0), 1)]));
        learner.Do(1, [.. Enumerable.Range(0, 500).Select(number => new PutOperation(BitConverter.GetBytes(number), default))]);
        learner.Node.TakeEffects();

        learner.Do(2, new DeleteRangeOperation(new byte[1], new byte[1]));

        Assert.Equal(isReported, Assert.Single(Assert.Single(learner.Node.Sent<CommandResponses>()).Responses).Visits > 0);
    }

    private void Execute(byte[] payload) => learner.Run(1, new Execute(SessionId.Of(Slot.First, 0), 1, 1, payload));
}
