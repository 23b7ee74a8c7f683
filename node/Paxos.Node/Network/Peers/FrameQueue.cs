using Paxos.Consensus.Links;
using Paxos.Node.Protos;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// The send queue to one peer: a <see cref="LinkSender"/> with a lock, a clock and bounds. Each lane is bounded by count, and by bytes
/// across all links; a message that does not fit is dropped and counted. A frame is what is sent as one gRPC message.
/// </summary>
internal sealed class FrameQueue(NodeIdentity self, LinkBudget budget, LinkClock clock)
{
    /// <summary>Messages that may wait in a lane: seconds of a busy link.</summary>
    public const int MessagesMax = 8_192;

    private readonly Lock gate = new();
    private readonly LinkSender sender = new(MessageLanes.KeyOf);
    private TaskCompletionSource? notEmptySignal;
    private long droppedCount;

    // The stream that may take frames. One that has ended may still be in the middle of a write or a read.
    private object? owner;

    /// <summary>Messages lost here since the start.</summary>
    public long Losses => Interlocked.Read(ref droppedCount);

    public bool IsEmpty => Read(static (sender, _) => sender.Count == 0);

    /// <inheritdoc cref="LinkSender.HasFrame"/>
    public bool HasFrame => Read(static (sender, _) => sender.HasFrame);

    /// <inheritdoc cref="ILinkStatus.DelayTo"/>
    public long Delay => Read(static (sender, clock) => sender.ReadDelay(clock.Now));

    /// <inheritdoc cref="ILinkStatus.WindowTo"/>
    public long? Window => Read(static (sender, clock) => sender.ReadWindow(clock.Now));

    /// <summary>Adds a message; returns false if the queue is full, or a copy of the message is on its way.</summary>
    public bool TryAdd(Envelope envelope, GatherList encoded)
    {
        TaskCompletionSource? waiter;
        lock (gate)
        {
            var lane = MessageLanes.Of(envelope.Message, encoded.Length);
            var (count, bytes) = sender.SizeOf(lane);
            if (encoded.Length > WireMapping.MessageBytesMax || count >= MessagesMax || !budget.TryTake(encoded.Length, bytes))
            {
                droppedCount++;
                return false;
            }

            if (!sender.TryAdd(lane, envelope, encoded, clock.Now))
            {
                budget.Release(encoded.Length);
                return false;
            }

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
            if (sender.Count > 0)
            {
                return Task.CompletedTask;
            }

            notEmptySignal ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return notEmptySignal.Task.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Gives the queue to another stream, or to none.</summary>
    public void Attach(object? stream)
    {
        lock (gate)
        {
            owner = stream;
            sender.Reconnect(isOpen: stream is not null);
        }
    }

    /// <inheritdoc cref="LinkSender.TakeFrame"/>
    public OutgoingFrame? TakeFrame(object? stream = null)
    {
        LinkFrame? frame;
        lock (gate)
        {
            if (sender.Count == 0 || stream != owner)
            {
                return null;
            }

            var before = sender.Bytes;
            frame = sender.TakeFrame(clock.Now);
            budget.Release(before - sender.Bytes);
        }

        return frame is null ? null : new OutgoingFrame(frame, self);
    }

    public void OnReceipt(object stream, Receipt receipt)
    {
        lock (gate)
        {
            if (stream == owner)
            {
                sender.OnReceipt(new Instant(receipt.ReceivedAt), clock.Now);
            }
        }
    }

    /// <summary>Drops all queued messages. Without a link they would only delay newer ones.</summary>
    public void Clear() => Array.ForEach(Enum.GetValues<Lane>(), Clear);

    /// <inheritdoc cref="LinkSender.Clear"/>
    public void Clear(Lane lane)
    {
        lock (gate)
        {
            var (count, bytes) = sender.SizeOf(lane);
            droppedCount += count;
            budget.Release(bytes);
            sender.Clear(lane);
        }
    }

    private T Read<T>(Func<LinkSender, LinkClock, T> read)
    {
        lock (gate)
        {
            return read(sender, clock);
        }
    }
}
