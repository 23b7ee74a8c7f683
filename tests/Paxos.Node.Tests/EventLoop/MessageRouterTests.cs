using System.Buffers;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Peers;
using Paxos.Node.Tests.Network.Peers;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;

namespace Paxos.Node.Tests.EventLoop;

public sealed class MessageRouterTests
{
    private static readonly Ballot Leader = Ballot.Zero with { Round = 1 };

    private static readonly Accept Accept =
        new(Leader, Slot.First, [Batch.Of(clusterTime: 1, [new PassTime()])], Slot.None, Slot.None, Counter: 1);

    private static readonly Learn Learn = new(Leader, Slot.First, Accept.Batches, Slot.None, Slot.None, ChainHash.Empty);

    [Fact]
    public async Task A_process_that_votes_and_learns_receives_a_batch_once()
    {
        await using var port = await PeerPort.StartAsync();
        await using var links = port.LinksOf("p1");
        var router = CreateRouter(links);
        router.Deliver([To("a1", new PreElectionRequest(1, 2))]);
        port.Take();

        router.Deliver([To("a1", Accept), To("a2", Accept), To("a2", Learn), To("a1", Learn)]);
        router.Flush();
        var taken = new List<Envelope>();
        while (taken.Count < 2)
        {
            taken.AddRange(port.Take());
        }

        Assert.Equal(Accept.Batches, ((Learn)taken[1].Message).Batches);
        Assert.Same(((Accept)taken[0].Message).Batches, ((Learn)taken[1].Message).Batches);
    }

    [Theory]
    [InlineData("a1", 0)]
    [InlineData("learner1", 1)]
    public void Batches_are_omitted_only_for_a_process_that_has_them(string learner, int expected)
    {
        var peers = new LastSent();

        CreateRouter(peers).Deliver([To("a1", Accept), To(learner, Learn)]);

        Assert.Equal(expected, Assert.IsType<Learn>(peers.Message).Batches.Count);
    }

    [Theory]
    [InlineData(1, 1, 1, 110)]
    [InlineData(2, 1, 0, 10)]
    [InlineData(1, 2, 0, 10)]
    public void Only_the_batches_of_the_same_ballot_and_slot_are_restored(ulong round, ulong slot, int batches, int bytes)
    {
        var omitted = new OmittedBatches();
        omitted.Restore(To("a1", Accept), 100);
        var learn = Learn with { Ballot = Leader with { Round = round }, First = new Slot(slot), Batches = [] };

        var restored = omitted.Restore(To("a1", learn), 10);

        Assert.Equal((batches, bytes), (((Learn)restored.Envelope.Message).Batches.Count, restored.Bytes));
    }

    private static MessageRouter CreateRouter(IPeerSender peers) => new("p1", new Inbox(1, 1), peers, []);

    private static Envelope To(string name, Message message) =>
        new(new NodeId("p1", Role.Proposer), new NodeId(name, message is Learn ? Role.Learner : Role.Acceptor), 0, 0, message);

    private sealed class LastSent : IPeerSender
    {
        public Message? Message { get; private set; }

        public void Send(Envelope envelope, GatherList encoded) => Message = MessageCodec.Decode(encoded.Parts.ToArray());

        public void Flush()
        {
        }
    }
}
