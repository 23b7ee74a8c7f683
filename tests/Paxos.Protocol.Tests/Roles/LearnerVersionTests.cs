using Paxos.Protocol.Encoding;
using Paxos.Protocol.Log;
using Paxos.Protocol.Sessions;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;

namespace Paxos.Protocol.Tests.Roles;

[Trait("Rule", "U3")]
public sealed class LearnerVersionTests
{
    private readonly LearnerHarness learner = new();

    [Theory]
    [InlineData("FF", "It is 255")]
    [InlineData("2000091F00", "The cluster version is 0.9, and this program knows versions up to 0.8")]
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

        Assert.Throws<UnsupportedFormatException>(() => learner.Run(3, new RaiseClusterVersion(new(0, 9))));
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

    private void Execute(byte[] payload) => learner.Run(1, new Execute(SessionId.Of(Slot.First, 0), 1, 1, payload));
}
