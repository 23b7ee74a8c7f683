using Paxos.Node.Disk.Linux;
using Paxos.Protocol;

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
    private List<Item> taken = [];
    private int nextTaken;
    private long bytes;
    private int count;
    private bool isAnnouncing;

    public int Count => Volatile.Read(ref count);

    /// <summary>
    /// Called by a writer, on its own thread, when it has added all its messages. Until the host sets it, <see cref="Announce"/> wakes the
    /// waiting thread.
    /// </summary>
    public Action? OnArrival { get; set; }

    /// <summary>Adds one message; the writer calls <see cref="Announce"/> when it has no more.</summary>
    /// <param name="size">Bytes that were allocated for it.</param>
    /// <returns>False if the inbox is full.</returns>
    public bool TryPost(Envelope envelope, int size)
    {
        lock (gate)
        {
            if (count >= envelopesMax || (bytes + size > bytesMax && count > 0))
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

    /// <summary>As <see cref="PostFromHost"/>, but without running the roles: the calling thread is a disk's and has other work.</summary>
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
    /// As <see cref="Announce"/>, but behind the work that waits in the thread pool. The web server queues each request of a packet there,
    /// so the roles get all of them in one run, and send one frame for them.
    /// </summary>
    public void AnnounceSoon()
    {
        if (!Interlocked.Exchange(ref isAnnouncing, true))
        {
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
        }
    }

    void IThreadPoolWorkItem.Execute()
    {
        Interlocked.Exchange(ref isAnnouncing, false);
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
    /// <param name="max">How many at most, so that effects and ticks never wait for long.</param>
    public void Take(List<Envelope> target, int max)
    {
        if (nextTaken == taken.Count)
        {
            Swap();
        }

        var size = 0L;
        var end = Math.Min(taken.Count, nextTaken + max);
        var moved = end - nextTaken;
        for (; nextTaken < end; nextTaken++)
        {
            target.Add(taken[nextTaken].Envelope);
            size += taken[nextTaken].Size;
        }

        lock (gate)
        {
            count -= moved;
            bytes -= size;
        }
    }

    private void Swap()
    {
        // The list keeps its capacity for the next time, unless a burst has made it so large that it would waste memory.
        taken.Clear();
        if (taken.Capacity > 8_192)
        {
            taken = [];
        }

        nextTaken = 0;
        lock (gate)
        {
            (taken, incoming) = (incoming, taken);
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
        bytes += item.Size;
        count++;
    }

    private readonly record struct Item(Envelope Envelope, int Size);
}
