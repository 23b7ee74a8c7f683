using Paxos.Consensus.Links;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;

namespace Paxos.Protocol.Tests.Links;

public sealed class LinkSenderTests
{
    private static readonly byte[] Megabyte = [.. Enumerable.Range(0, 1_000_000).Select(number => (byte)(number % 251))];

    private readonly LinkSender sender = new(MessageLanes.KeyOf);
    private readonly Queue<(LinkFrame Frame, long ArrivesAt)> underWay = new();
    private readonly List<int> arrived = [];
    private Reassembly fragments = new(Megabyte.Length);
    private double busyUntil;
    private long now;

    public LinkSenderTests() => sender.Reconnect(isOpen: true);

    [Theory]
    [Trait("Rule", "Q9")]
    [InlineData(125, 0)]
    [InlineData(1_250, 0)]
    [InlineData(1_250, 200)]
    [InlineData(12_500, 50)]
    public void A_link_is_kept_full_and_its_queue_short(int bytesPerMillisecond, int roundTrip)
    {
        AddBacklog(100);
        Run(4_000, bytesPerMillisecond, roundTrip);

        var (bytes, queueMax) = Run(2_000, bytesPerMillisecond, roundTrip);

        Assert.InRange(bytes / 2_000.0 / bytesPerMillisecond, 0.9, 1.1);
        Assert.InRange(queueMax, 1, 150);
    }

    [Fact]
    public void The_window_follows_a_route_that_gets_longer_and_then_a_rate_that_falls()
    {
        AddBacklog(300);
        Run(200, 10_000, roundTrip: 0);

        Run(8_000, 10_000, roundTrip: 200);
        Assert.InRange(Run(1_000, 10_000, roundTrip: 200).Bytes, 9_000_000, 11_000_000);

        Run(8_000, 1_000, roundTrip: 200);
        Assert.InRange(Run(1_000, 1_000, roundTrip: 200).QueueMax, 1, 150);
    }

    [Fact]
    [Trait("Rule", "Q9")]
    public void Heartbeats_and_short_requests_overtake_and_long_messages_share_the_link()
    {
        AddBacklog(3);
        Run(100, 1_000, 0);
        Add(new QueryResponse(1, default), 50_000);
        Add(new Submit([]), 100);
        Add(new Heartbeat(Ballot.Zero, Slot.None), 10);

        Run(1_200, 1_000, 0);

        Assert.Equal([10, 100, 50_000, Megabyte.Length], arrived);
    }

    [Fact]
    [Trait("Rule", "Q8")]
    public void A_repetition_is_dropped_until_the_first_copy_has_arrived()
    {
        var response = new QueryResponse(1, default);
        Assert.True(Add(response, 500_000));

        while (arrived.Count == 0)
        {
            Assert.False(Add(response, 500_000));
            Assert.InRange(sender.ReadDelay(new Instant(now)), now - 10, now + 1);
            Run(1, 1_000, 0);
        }

        Assert.Equal(0, sender.ReadDelay(new Instant(now += 2_000)));
        Assert.True(Add(response, 500_000));
    }

    [Fact]
    [Trait("Rule", "Q8")]
    public void Writes_are_queued_once_however_often_the_leader_changes()
    {
        static Submit Writes(ulong session, params ulong[] sequences) =>
            new([.. sequences.Select(sequence => new Execute(new(session), sequence, AckedBelow: 0, default))]);
        Submit[] different = [Writes(1, 4), Writes(1, 5), Writes(2, 4), Writes(1, 4, 6), Writes(1, 4, 5, 6)];

        Assert.All(different, submit => Assert.True(Add(submit, 500_000)));

        Assert.All(different, submit => Assert.False(Add(new Submit([.. submit.Commands]), 500_000)));
    }

    [Fact]
    public void A_message_that_has_left_in_part_starts_again_on_the_next_connection()
    {
        AddBacklog(1);
        Run(500, 1_000, 0);

        sender.Reconnect(isOpen: true);
        underWay.Clear();
        fragments = new(Megabyte.Length);
        Run(1_200, 1_000, 0);

        Assert.Equal([Megabyte.Length], arrived);
    }

    [Fact]
    public void A_backlog_grows_between_frames_and_ends_when_its_sender_falls_silent()
    {
        var backlog = new RemoteBacklog();

        backlog.OnFrame(300, new Instant(0));

        Assert.Equal((800, 0), (backlog.ReadDelay(new Instant(500)), backlog.ReadDelay(new Instant(2_000))));
    }

    [Theory]
    [InlineData(0, 5_000)]
    [InlineData(-1, 5_000)]
    [InlineData(Lanes.Count, 5_000)]
    [InlineData(1, 1)]
    [InlineData(1, 1_000_001)]
    public void A_fragment_of_no_lane_or_beyond_the_bounds_is_refused(int lane, int bytes) =>
        Assert.Throws<EncodingException>(() => fragments.TryComplete((Lane)lane, hasMore: true, new byte[bytes], out _));

    private void AddBacklog(int megabytes)
    {
        for (var index = 0; index < megabytes; index++)
        {
            Add(new ChunkResponse(default, index, default), Megabyte.Length);
        }
    }

    private bool Add(Message message, int bytes) =>
        sender.TryAdd(MessageLanes.Of(message, bytes), new(default, default, 0, 0, message), new(new(Megabyte, 0, bytes)), new(now));

    private (long Bytes, double QueueMax) Run(int milliseconds, double bytesPerMillisecond, int roundTrip)
    {
        var bytes = 0L;
        var queueMax = 0.0;
        for (var end = now + milliseconds; now < end; now++)
        {
            while (underWay.TryPeek(out var next) && next.ArrivesAt <= now)
            {
                bytes += next.Frame.Bytes;
                Receive(underWay.Dequeue().Frame);
            }

            while (sender.TakeFrame(new Instant(now)) is { } frame)
            {
                busyUntil = Math.Max(busyUntil, now) + (frame.Bytes / bytesPerMillisecond);
                queueMax = Math.Max(queueMax, busyUntil - now);
                underWay.Enqueue((frame, (long)busyUntil + roundTrip));
            }

            Assert.False(sender.HasFrame);
        }

        return (bytes, queueMax);
    }

    private void Receive(LinkFrame frame)
    {
        if (frame.WantsReceipt)
        {
            sender.OnReceipt(new Instant(now + 12_345), new Instant(now));
        }

        foreach (var fragment in frame.Fragments)
        {
            if (fragments.TryComplete(fragment.Lane, fragment.HasMore, fragment.Bytes.Parts.First, out var message))
            {
                Assert.True(Megabyte.AsSpan().StartsWith(message.Span));
                arrived.Add(message.Length);
            }
        }
    }
}
