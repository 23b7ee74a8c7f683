using Paxos.Node.Protos;
using Paxos.Protocol;
using Paxos.Protocol.Messages;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// The send queue to one peer. Bulk transfers have their own lane, so that they neither delay votes, heartbeats and small responses nor use
/// up their capacity; order is kept within a lane. Bounded by count, and by bytes across all links; a message that does not fit is dropped
/// and counted. Thread-safe. A frame is a batch of messages that is sent as one gRPC message.
/// </summary>
internal sealed class FrameQueue(NodeIdentity self, LinkBudget budget)
{
    /// <summary>Messages that may wait in a lane: seconds of a busy link.</summary>
    public const int MessagesMax = 8_192;

    /// <summary>Bytes after which a frame takes no further message, so that heartbeats behind it do not wait for long.</summary>
    public const int FrameBytesTarget = 1 << 20;

    /// <summary>The size at which a read's response counts as bulk.</summary>
    public const int BulkResponseBytes = 64 << 10;

    private readonly Lock gate = new();
    private readonly Lane urgent = new();
    private readonly Lane bulk = new();
    private TaskCompletionSource? notEmptySignal;
    private long droppedCount;

    // Bytes of urgent messages sent while the oldest bulk message has been waiting.
    private long overtakingBytes;

    /// <summary>Messages lost here since the start.</summary>
    public long Losses => Interlocked.Read(ref droppedCount);

    public bool IsEmpty
    {
        get
        {
            lock (gate)
            {
                return Count == 0;
            }
        }
    }

    private int Count => urgent.Items.Count + bulk.Items.Count;

    /// <summary>Adds a message; returns false when the queue is full and the message is lost.</summary>
    public bool TryAdd(Envelope envelope, ReadOnlyMemory<byte> encoded)
    {
        var lane = IsBulk(envelope.Message, encoded.Length) ? bulk : urgent;
        TaskCompletionSource? waiter;
        lock (gate)
        {
            if (encoded.Length > WireMapping.MessageBytesMax || lane.Items.Count >= MessagesMax
                || !budget.TryTake(encoded.Length, lane.Bytes))
            {
                droppedCount++;
                return false;
            }

            // Queue only the encoded message (parcel). Keeping the envelope would hold the payload in memory twice.
            lane.Items.Enqueue(new Item(WireMapping.ToParcel(envelope, encoded), envelope.ClusterId, envelope.Epoch));
            lane.Bytes += encoded.Length;
            waiter = notEmptySignal;
            notEmptySignal = null;
        }

        waiter?.TrySetResult();
        return true;
    }

    /// <summary>Waits until the queue is not empty.</summary>
    public Task WaitAsync(CancellationToken cancellationToken)
    {
        lock (gate)
        {
            if (Count > 0)
            {
                return Task.CompletedTask;
            }

            notEmptySignal ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return notEmptySignal.Task.WaitAsync(cancellationToken);
        }
    }

    /// <summary>
    /// The messages of one lane that fit into one frame; null when there are none. Bulk goes when nothing else waits, and after each whole
    /// frame's worth of other messages, so that a learner catches up on a busy link too.
    /// </summary>
    public Frame? TakeFrame()
    {
        lock (gate)
        {
            var lane = urgent.Items.Count == 0 || overtakingBytes >= FrameBytesTarget ? bulk : urgent;
            Frame? frame = null;
            var frameBytes = 0;
            while (lane.Items.TryPeek(out var item))
            {
                // A frame has one cluster id and epoch, and the roles of a process may learn theirs at different moments.
                var fits = frame is null
                    || (frameBytes + item.Parcel.Message.Length <= FrameBytesTarget
                        && frame.Parcels.Count < WireMapping.ParcelsMax
                        && frame.ClusterId == item.ClusterId
                        && frame.Epoch == item.Epoch);
                if (!fits)
                {
                    break;
                }

                lane.Items.Dequeue();
                frame ??= NewFrame(item);
                frame.Parcels.Add(item.Parcel);
                frameBytes += item.Parcel.Message.Length;
            }

            lane.Bytes -= frameBytes;
            budget.Release(frameBytes);
            overtakingBytes = lane == urgent && bulk.Items.Count > 0 ? overtakingBytes + frameBytes : 0;
            return frame;
        }
    }

    /// <summary>Drops all queued messages. Without a link they would only delay newer ones.</summary>
    public void Clear()
    {
        lock (gate)
        {
            droppedCount += Count;
            budget.Release(urgent.Bytes + bulk.Bytes);
            urgent.Items.Clear();
            bulk.Items.Clear();
            urgent.Bytes = 0;
            bulk.Bytes = 0;
            overtakingBytes = 0;
        }
    }

    // All responses to one catch-up request use the same lane, whatever their size, so that the final response arrives last.
    private static bool IsBulk(Message message, int bytes) =>
        message is FetchResponse or VotesResponse or ChunkResponse || (message is QueryResponse && bytes >= BulkResponseBytes);

    private Frame NewFrame(Item first) => new()
    {
        Version = first.Epoch == 0 ? MessageCodec.Version : MessageCodec.ReconfiguredVersion,
        Sender = self.Name,
        SenderAddress = self.PeerAddress,
        ClusterId = first.ClusterId,
        Epoch = first.Epoch,
        Date = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds(),
    };

    private readonly record struct Item(Parcel Parcel, ulong ClusterId, uint Epoch);

    private sealed class Lane
    {
        public Queue<Item> Items { get; } = [];

        public long Bytes { get; set; }
    }
}
