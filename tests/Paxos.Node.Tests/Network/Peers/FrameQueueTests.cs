using System.Security.Cryptography;
using Paxos.Consensus.Links;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Node.Network.Peers;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Node.Tests.Network.Peers;

public sealed class FrameQueueTests
{
    private static readonly NodeIdentity Self = new("p1", "127.0.0.1:7001");
    private static readonly LinkClock Clock = new(TimeProvider.System);

    [Theory]
    [InlineData(0)]
    [InlineData(1_023)]
    [InlineData(1_024)]
    [InlineData(70_000)]
    public void Every_cut_of_a_gathered_message_arrives_as_its_bytes(int bytes)
    {
        var payloads = new[] { bytes, 3, bytes, bytes }.Select(RandomNumberGenerator.GetBytes).ToList();
        var message = MessageCodec.Gather(new Submit([.. payloads.Select(it => new Execute(SessionId.Of(Slot.First, 0), 1, 1, it))]));

        for (var cut = 0; cut < message.Length; cut += 1 + (bytes / 300))
        {
            var first = SentFrames.ToParcel(new(Role.Client, Role.Proposer, message.Slice(0, cut), Lane.Bulk, HasMore: true));
            var last = SentFrames.ToParcel(new(Role.Client, Role.Proposer, message.Slice(cut, message.Length - cut), Lane.Bulk));
            var received = (Submit)MessageCodec.Decode((byte[])[.. first.Message.Span, .. last.Message.Span]);

            Assert.Equal((3u, true, false), (first.Lane, first.HasMore, last.HasMore));
            Assert.All(payloads, (sent, index) => Assert.True(((Execute)received.Commands[index]).Payload.Span.SequenceEqual(sent)));
        }
    }

    [Fact]
    public void All_queued_messages_leave_in_one_frame_in_order()
    {
        var queue = new FrameQueue(Self, new LinkBudget(), Clock);
        queue.TryAdd(To(Role.Acceptor), new byte[] { 1 });
        queue.TryAdd(To(Role.Learner), new byte[] { 2 });

        var frame = queue.TakeFrame()!.Parse();

        Assert.Equal(("p1", "127.0.0.1:7001"), (frame.Sender, frame.SenderAddress));
        Assert.Equal([2u, 3u], frame.Parcels.Select(parcel => parcel.ToRole));
        Assert.Null(queue.TakeFrame());
    }

    [Fact]
    public void A_frame_has_messages_of_one_cluster_only()
    {
        var queue = new FrameQueue(Self, new LinkBudget(), Clock);
        queue.TryAdd(To(Role.Acceptor), new byte[] { 1 });
        queue.TryAdd(To(Role.Acceptor) with { ClusterId = 9 }, new byte[] { 2 });

        var first = queue.TakeFrame()!.Parse();
        var second = queue.TakeFrame()!.Parse();

        Assert.Equal((0ul, 9ul), (first.ClusterId, second.ClusterId));
    }

    [Fact]
    public void A_frame_takes_no_further_messages_beyond_its_target_size()
    {
        var queue = new FrameQueue(Self, new LinkBudget(), Clock);
        for (var count = 0; count < 3; count++)
        {
            queue.TryAdd(To(Role.Acceptor), new byte[(LinkFrame.BytesTarget / 2) - 1]);
        }

        var first = queue.TakeFrame()!.Parse();
        var second = queue.TakeFrame()!.Parse();

        Assert.Equal((2, 1), (first.Parcels.Count, second.Parcels.Count));
    }

    [Fact]
    public void Messages_beyond_the_count_bound_are_lost_and_counted()
    {
        var queue = new FrameQueue(Self, new LinkBudget(), Clock);
        for (var count = 0; count < FrameQueue.MessagesMax; count++)
        {
            Assert.True(queue.TryAdd(To(Role.Acceptor), new byte[] { 1 }));
        }

        Assert.False(queue.TryAdd(To(Role.Acceptor), new byte[] { 1 }));
        Assert.Equal(1, queue.Losses);
    }

    [Fact]
    public void Messages_beyond_the_byte_bound_are_lost_but_one_message_always_fits()
    {
        var queue = new FrameQueue(Self, new LinkBudget { BytesMax = 10 }, Clock);

        Assert.True(queue.TryAdd(To(Role.Acceptor), new byte[20]));
        Assert.False(queue.TryAdd(To(Role.Acceptor), new byte[1]));
        queue.TakeFrame();
        Assert.True(queue.TryAdd(To(Role.Acceptor), new byte[10]));
    }

    [Fact]
    public void Clear_drops_and_counts_all_messages()
    {
        var queue = new FrameQueue(Self, new LinkBudget(), Clock);
        queue.TryAdd(To(Role.Acceptor), new byte[] { 1 });

        queue.Clear();

        Assert.True(queue.IsEmpty);
        Assert.Equal(1, queue.Losses);
    }

    [Fact]
    public void A_frame_has_the_version_of_older_programs_until_the_acceptors_change()
    {
        var queue = new FrameQueue(Self, new LinkBudget(), Clock);
        queue.TryAdd(To(Role.Acceptor), new byte[] { 1 });
        queue.TryAdd(To(Role.Acceptor) with { Epoch = 1 }, new byte[] { 2 });

        Assert.Equal((1u, 2u), (queue.TakeFrame()!.Parse().Version, queue.TakeFrame()!.Parse().Version));
    }

    [Fact]
    public void Queues_to_frozen_nodes_have_one_bound_together_and_leave_capacity_for_a_link_that_works()
    {
        var budget = new LinkBudget { BytesMax = 1_200 };
        FrameQueue[] frozen = [new(Self, budget, Clock), new(Self, budget, Clock), new(Self, budget, Clock)];
        var working = new FrameQueue(Self, budget, Clock);
        for (var count = 0; count < 1_000; count++)
        {
            Array.ForEach(frozen, queue => queue.TryAdd(To(Role.Acceptor), new byte[10]));
        }

        Assert.Equal(900, budget.Used);
        Assert.All(Enumerable.Range(0, 15), _ => Assert.True(working.TryAdd(To(Role.Acceptor), new byte[10])));
        Array.ForEach(frozen, queue => queue.Clear());
        working.TakeFrame();
        Assert.Equal(0, budget.Used);
    }

    [Fact]
    public void A_full_lane_neither_delays_votes_and_small_responses_nor_takes_their_capacity()
    {
        var queue = new FrameQueue(Self, new LinkBudget { BytesMax = 1 << 20 }, Clock);
        while (queue.TryAdd(To(Role.Learner) with { Message = new FetchResponse(Slot.First, [], IsLast: true) }, new byte[1_000]))
        {
        }

        Assert.True(queue.TryAdd(To(Role.Acceptor), new byte[100]));
        Assert.True(queue.TryAdd(To(Role.Client) with { Message = new QueryResponse(1, default) }, new byte[100]));

        Assert.Equal([Role.Acceptor, Role.Client, Role.Learner], queue.TakeFrame()!.Parse().Parcels.Take(3).Select(it => (Role)it.ToRole));
    }

    [Fact]
    public void A_repetition_takes_no_budget_and_a_former_stream_takes_no_frame()
    {
        var budget = new LinkBudget();
        var queue = new FrameQueue(Self, budget, Clock);
        var response = To(Role.Client) with { Message = new QueryResponse(1, default) };
        queue.Attach("second");

        Assert.True(queue.TryAdd(response, new byte[10_000]));
        Assert.False(queue.TryAdd(response, new byte[10_000]));

        Assert.Equal((10_000, 0), (budget.Used, queue.Losses));
        Assert.Null(queue.TakeFrame("first"));
        Assert.NotNull(queue.TakeFrame("second"));
    }

    [Fact]
    public async Task A_long_message_arrives_whole()
    {
        await using var port = await PeerPort.StartAsync();
        await using var links = port.LinksOf("p1");
        var response = new QueryResponse(1, System.Security.Cryptography.RandomNumberGenerator.GetBytes(3 << 20));

        links.Send(To(Role.Client) with { To = new NodeId("a1", Role.Client), Message = response }, MessageCodec.Encode(response));

        Assert.True(response.Result.Span.SequenceEqual(((QueryResponse)port.Take().Single().Message).Result.Span));
        Assert.NotNull(links.FindQueue("a1")!.Window);
    }

    private static Envelope To(Role role) =>
        new(new NodeId("p1", Role.Proposer), new NodeId("x", role), 0, 0, new ProgressRequest());
}
