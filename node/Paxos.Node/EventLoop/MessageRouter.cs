using Paxos.Consensus.Messages;
using Paxos.Node.Disk.Threads;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;

namespace Paxos.Node.EventLoop;

/// <summary>
/// Delivers the messages of this process's roles: to other processes, to other roles of this one (without encoding them), or to the process
/// itself. Any thread may call it.
/// </summary>
/// <param name="inbox">Takes messages between this process's roles.</param>
/// <param name="peers">Takes messages to other processes.</param>
/// <param name="hostHandlers">Take the messages to the process itself.</param>
internal sealed class MessageRouter(string ownName, Inbox inbox, IPeerSender peers, IEnumerable<IHostMessageHandler> hostHandlers)
{
    private readonly IHostMessageHandler[] handlers = [.. hostHandlers];

    /// <summary>Delivers the messages of a role that has no disk.</summary>
    public void Deliver(IReadOnlyList<Envelope> envelopes) => Deliver(envelopes, disk: null);

    /// <summary>Delivers in order; what goes to other processes leaves with the next <see cref="Flush"/>.</summary>
    /// <param name="disk">The sender's disk, which takes its requests for file I/O.</param>
    public void Deliver(IReadOnlyList<Envelope> envelopes, RoleDisk? disk)
    {
        // A role that sends one message to several others sends the same object, which is encoded once.
        Message? lastEncoded = null;
        GatherList bytes = default;
        for (var index = 0; index < envelopes.Count; index++)
        {
            var envelope = envelopes[index];
            if (envelope.To == NodeId.Host)
            {
                OnHostMessage(envelope.From, envelope.Message, disk);
                continue;
            }

            if (string.Equals(envelope.To.Name, ownName, StringComparison.Ordinal))
            {
                // If the inbox is full the message is dropped, as it could be in the network.
                inbox.TryPost(envelope, 0);
                continue;
            }

            var adapted = OmitRepeatedBatches(envelopes, index);
            if (!ReferenceEquals(adapted, lastEncoded))
            {
                lastEncoded = adapted;
                bytes = MessageCodec.Gather(lastEncoded);
            }

            // The original decides the lane, so that a Learn without its batches stays behind the Accept that has them.
            peers.Send(envelope, bytes);
        }
    }

    /// <summary>Delivers the result of a file I/O request to the role that made it. Called on the I/O thread.</summary>
    public void PostFromDisk(NodeId role, Message message) => inbox.PostFromDisk(role, message);

    /// <summary>Sends the queued messages to other processes.</summary>
    public void Flush() => peers.Flush();

    /// <summary>
    /// Sends the messages that have waited for the disk. The disk's thread must not run the roles, because the next commit waits for it.
    /// </summary>
    public void FlushFromDisk()
    {
        Flush();
        if (inbox.Count > 0)
        {
            inbox.Wake();
        }
    }

    // A process that votes and learns needs a batch only once. The messages of one proposal are adjacent.
    private static Message OmitRepeatedBatches(IReadOnlyList<Envelope> envelopes, int index)
    {
        if (envelopes[index].Message is not Learn { Batches.Count: > 0 } learn)
        {
            return envelopes[index].Message;
        }

        for (var earlier = index - 1; earlier >= 0; earlier--)
        {
            var hasSameBatches = envelopes[earlier].Message is Accept accept && ReferenceEquals(accept.Batches, learn.Batches);
            if (hasSameBatches && string.Equals(envelopes[earlier].To.Name, envelopes[index].To.Name, StringComparison.Ordinal))
            {
                return learn with { Batches = [] };
            }

            if (!hasSameBatches && !ReferenceEquals(envelopes[earlier].Message, learn))
            {
                break;
            }
        }

        return learn;
    }

    private void OnHostMessage(NodeId from, Message message, RoleDisk? disk)
    {
        foreach (var handler in handlers)
        {
            if (handler.TryHandle(from, message))
            {
                return;
            }
        }

        if (disk?.TryEnqueue(message) != true)
        {
            throw new System.Diagnostics.UnreachableException($"No handler for the message type {message.GetType().Name}.");
        }
    }
}

/// <summary>Sends messages to other processes. Any thread may call it; it never waits.</summary>
internal interface IPeerSender
{
    /// <summary>
    /// Queues a message, or loses it when the receiver's address is unknown, its queue is full or its link is down. The roles repeat
    /// every step that needs a response.
    /// </summary>
    /// <param name="envelope">The message with its sender and receiver.</param>
    /// <param name="encoded">Its encoding, adapted to the receiver; not changed afterwards.</param>
    public void Send(Envelope envelope, GatherList encoded);

    /// <summary>Sends the queued messages; to be called at the end of a step, so that all of them go into one frame.</summary>
    public void Flush();
}
