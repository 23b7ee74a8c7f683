using Paxos.Node.Peers;
using Paxos.Protocol;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;

namespace Paxos.Node.Tests.Peers;

public sealed class BatchDeduplicatorTests
{
    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void A_learner_gets_the_acceptors_batch_only_if_the_bytes_are_equal(long learnedTime, bool isShared)
    {
        var deduplicator = new BatchDeduplicator();
        var (proposed, learned) = (Batch.Of(clusterTime: 1, [new PassTime()]), Batch.Of(learnedTime, [new PassTime()]));
        deduplicator.Pass(Wrap(new Accept(Ballot.Zero, Slot.First, [proposed], Slot.None, Slot.None, Counter: 1)));

        var passed = deduplicator.Pass(Wrap(new Learn(Ballot.Zero, Slot.First, [learned], Slot.None, Slot.None, ChainHash.Empty)));

        Assert.Same(isShared ? proposed : learned, Assert.Single(((Learn)passed.Message).Batches));
    }

    private static Envelope Wrap(Message message) => new(NodeId.Host, NodeId.Host, 0, 0, message);
}
