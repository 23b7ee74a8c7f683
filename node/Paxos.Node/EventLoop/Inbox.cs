using Paxos.Node.Disk.Linux;
using Paxos.Primitives;

namespace Paxos.Node.EventLoop;

/// <summary>
/// The event loop's input queue. Any thread may add messages, and the thread that owns the loop takes them. It is bounded by count and by
/// bytes, which a Channel cannot do. A message that does not fit is rejected, and the writer treats it as lost or reports an error to its
/// caller.
/// </summary>
/// <param name="envelopesMax">The maximum number of queued messages.</param>
/// <param name="bytesMax">Their maximum total size, as reported by the writers.</param>
internal sealed class Inbox(int envelopesMax, long bytesMax) : IThreadPoolWorkItem
{
    /// <summary>Several seconds of the heaviest traffic measured; more would only be served too late.</summary>
    public const int EnvelopesMax = 65_536;

    /// <summary>Twice the largest queues of the roles, so that a burst of large values is not lost here first.</summary>
    public const long BytesMax = 128L << 20;

    private readonly Lock gate = new();
    private readonly WakeSignal wakeSignal = new();
    private List<Item> incoming = [];
    private List<Item> draining = [];
    private int drainIndex;
    private long queuedBytes;
    private int count;
    private bool isAnnounceQueued;

    public int Count => Volatile.Read(ref count);

    /// <summary>
    /// Called by <see cref="Announce"/> on the writer's thread, so that the writer can run the event loop itself. While it is null,
    /// <see cref="Announce"/> wakes the loop's thread instead.
    /// </summary>
    public Action? OnArrival { get; set; }

    /// <summary>Adds one message; the writer calls <see cref="Announce"/> when it has no more.</summary>
    /// <param name="size">Bytes that were allocated for it.</param>
    /// <returns>False if the inbox is full.</returns>
    public bool TryPost(Envelope envelope, int size)
    {
        lock (gate)
        {
            if (count >= envelopesMax || (queuedBytes + size > bytesMax && count > 0))
            {
                return false;
            }

            Add(new Item(envelope, size));
            return true;
        }
    }

    /// <summary>
    /// Adds a message from the process to one of its roles: about a lost link, the disk's space, the coming stop. It is never rejected,
    /// because such messages are few, and their senders bound them.
    /// </summary>
    public void PostFromHost(NodeId to, Message message)
    {
        AddFromHost(to, message);
        Announce();
    }

    /// <summary>
    /// Like <see cref="PostFromHost"/>, but only wakes the loop's thread, because a disk thread must not run the loop itself.
    /// </summary>
    public void PostFromDisk(NodeId to, Message message)
    {
        AddFromHost(to, message);
        Wake();
    }

    /// <summary>Triggers the handling of the new messages.</summary>
    public void Announce()
    {
        if (OnArrival is { } onArrival)
        {
            onArrival();
        }
        else
        {
            Wake();
        }
    }

    /// <summary>
    /// Like <see cref="Announce"/>, but deferred behind the thread pool's queued work. The web server queues each request of a packet
    /// there, so the loop handles them all in one batch and sends one network frame.
    /// </summary>
    public void AnnounceSoon()
    {
        if (!Interlocked.Exchange(ref isAnnounceQueued, true))
        {
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
        }
    }

    void IThreadPoolWorkItem.Execute()
    {
        Interlocked.Exchange(ref isAnnounceQueued, false);
        Announce();
    }

    /// <summary>Ends the wait of <see cref="Wait"/>, or the next one if no thread waits now.</summary>
    public void Wake() => wakeSignal.Wake();

    /// <summary>Waits for <see cref="Wake"/>, or until the time is over. For one thread.</summary>
    public void Wait(TimeSpan time) => wakeSignal.Wait(time);

    /// <summary>
    /// Moves up to <paramref name="max"/> messages into <paramref name="target"/>. Two threads must not call it at the same time.
    /// </summary>
    /// <param name="target">Receives them in the order of their arrival.</param>
    /// <param name="max">The batch limit, so that outgoing messages and timers are not delayed for long.</param>
    public void Take(List<Envelope> target, int max)
    {
        if (drainIndex == draining.Count)
        {
            SwapBuffers();
        }

        var size = 0L;
        var end = Math.Min(draining.Count, drainIndex + max);
        var moved = end - drainIndex;
        for (; drainIndex < end; drainIndex++)
        {
            target.Add(draining[drainIndex].Envelope);
            size += draining[drainIndex].Size;
        }

        lock (gate)
        {
            count -= moved;
            queuedBytes -= size;
        }
    }

    private void SwapBuffers()
    {
        // The list keeps its capacity for the next time, unless a burst has made it so large that it would waste memory.
        draining.Clear();
        if (draining.Capacity > 8_192)
        {
            draining = [];
        }

        drainIndex = 0;
        lock (gate)
        {
            (draining, incoming) = (incoming, draining);
        }
    }

    private void AddFromHost(NodeId to, Message message)
    {
        lock (gate)
        {
            Add(new Item(new Envelope(NodeId.Host, to, 0, 0, message), 0));
        }
    }

    private void Add(Item item)
    {
        incoming.Add(item);
        queuedBytes += item.Size;
        count++;
    }

    private readonly record struct Item(Envelope Envelope, int Size);
}
