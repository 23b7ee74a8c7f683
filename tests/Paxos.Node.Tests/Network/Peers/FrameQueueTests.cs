using Paxos.Node.Network.Peers;
using Paxos.Protocol;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;

namespace Paxos.Node.Tests.Network.Peers;

public sealed class FrameQueueTests
{
    private static readonly NodeIdentity Self = new("p1", "127.0.0.1:7001");

    [Fact]
    public void All_queued_messages_leave_in_one_frame_in_order()
    {
        var queue = new FrameQueue(Self, new LinkBudget());
        queue.TryAdd(To(Role.Acceptor), new byte[] { 1 });
        queue.TryAdd(To(Role.Learner), new byte[] { 2 });

        var frame = queue.TakeFrame()!;

        Assert.Equal(("p1", "127.0.0.1:7001"), (frame.Sender, frame.SenderAddress));
        Assert.Equal([2u, 3u], frame.Parcels.Select(parcel => parcel.ToRole));
        Assert.Null(queue.TakeFrame());
    }

    [Fact]
    public void A_frame_has_messages_of_one_cluster_only()
    {
        var queue = new FrameQueue(Self, new LinkBudget());
        queue.TryAdd(To(Role.Acceptor), new byte[] { 1 });
        queue.TryAdd(To(Role.Acceptor) with { ClusterId = 9 }, new byte[] { 2 });

        var first = queue.TakeFrame()!;
        var second = queue.TakeFrame()!;

        Assert.Equal((0ul, 9ul), (first.ClusterId, second.ClusterId));
    }

    [Fact]
    public void A_frame_takes_no_further_messages_beyond_its_target_size()
    {
        var queue = new FrameQueue(Self, new LinkBudget());
        for (var count = 0; count < 3; count++)
        {
            queue.TryAdd(To(Role.Acceptor), new byte[(FrameQueue.FrameBytesTarget / 2) - 1]);
        }

        var first = queue.TakeFrame()!;
        var second = queue.TakeFrame()!;

        Assert.Equal((2, 1), (first.Parcels.Count, second.Parcels.Count));
    }

    [Fact]
    public void Messages_beyond_the_count_bound_are_lost_and_counted()
    {
        var queue = new FrameQueue(Self, new LinkBudget());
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
        var queue = new FrameQueue(Self, new LinkBudget { BytesMax = 10 });

        Assert.True(queue.TryAdd(To(Role.Acceptor), new byte[20]));
        Assert.False(queue.TryAdd(To(Role.Acceptor), new byte[1]));
        queue.TakeFrame();
        Assert.True(queue.TryAdd(To(Role.Acceptor), new byte[10]));
    }

    [Fact]
    public void Clear_drops_and_counts_all_messages()
    {
        var queue = new FrameQueue(Self, new LinkBudget());
        queue.TryAdd(To(Role.Acceptor), new byte[] { 1 });

        queue.Clear();

        Assert.True(queue.IsEmpty);
        Assert.Equal(1, queue.Losses);
    }

    [Fact]
    public void A_frame_has_the_version_of_older_programs_until_the_acceptors_change()
    {
        var queue = new FrameQueue(Self, new LinkBudget());
        queue.TryAdd(To(Role.Acceptor), new byte[] { 1 });
        queue.TryAdd(To(Role.Acceptor) with { Epoch = 1 }, new byte[] { 2 });

        Assert.Equal((1u, 2u), (queue.TakeFrame()!.Version, queue.TakeFrame()!.Version));
    }

    [Fact]
    public void Queues_to_frozen_nodes_have_one_bound_together_and_leave_capacity_for_a_link_that_works()
    {
        var budget = new LinkBudget { BytesMax = 1_200 };
        FrameQueue[] frozen = [new(Self, budget), new(Self, budget), new(Self, budget)];
        var working = new FrameQueue(Self, budget);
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

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 1)]
    [InlineData(2, FrameQueue.BulkResponseBytes)]
    public void Bulk_neither_delays_votes_and_small_responses_nor_takes_their_capacity(int kind, int bytes)
    {
        Message[] kinds =
        [
            new FetchResponse(Slot.First, [], IsLast: true),
            new VotesResponse(1, default, Slot.None, default, [], [], IsLast: true),
            new QueryResponse(1, default),
        ];
        var queue = new FrameQueue(Self, new LinkBudget { BytesMax = 1 << 20 });
        while (queue.TryAdd(To(Role.Learner) with { Message = kinds[kind] }, new byte[bytes]))
        {
        }

        Assert.True(queue.TryAdd(To(Role.Acceptor), new byte[100]));
        Assert.True(queue.TryAdd(To(Role.Client) with { Message = kinds[2] }, new byte[100]));

        Assert.Equal([Role.Acceptor, Role.Client], queue.TakeFrame()!.Parcels.Select(parcel => (Role)parcel.ToRole));
        Assert.Equal((uint)Role.Learner, queue.TakeFrame()!.Parcels[0].ToRole);
    }

    [Fact]
    public void Bulk_is_not_starved_on_a_link_that_is_never_idle()
    {
        var queue = new FrameQueue(Self, new LinkBudget());
        queue.TryAdd(To(Role.Learner) with { Message = new FetchResponse(Slot.First, [], IsLast: true) }, new byte[1]);
        queue.TryAdd(To(Role.Acceptor), new byte[FrameQueue.FrameBytesTarget]);
        queue.TryAdd(To(Role.Acceptor), new byte[FrameQueue.FrameBytesTarget]);

        var order = Enumerable.Range(0, 3).Select(_ => (Role)queue.TakeFrame()!.Parcels[0].ToRole).ToList();

        Assert.Equal([Role.Acceptor, Role.Learner, Role.Acceptor], order);
    }

    private static Envelope To(Role role) =>
        new(new NodeId("p1", Role.Proposer), new NodeId("x", role), 0, 0, new ProgressRequest());
}
