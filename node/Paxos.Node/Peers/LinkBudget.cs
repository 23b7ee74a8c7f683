namespace Paxos.Node.Peers;

/// <summary>
/// The bytes that wait in the queues of all links together. A queue grows only while it is smaller than what is still free (dynamic
/// thresholds; Choudhury and Hahne, 1998). So the queue to a frozen node takes half, those to two take two thirds, and there is room left
/// for the nodes that answer. May be used from any thread.
/// </summary>
internal sealed class LinkBudget(long bytesMax = LinkBudget.BytesMax)
{
    /// <summary>One queue gets half of it: three times the largest message.</summary>
    public const long BytesMax = 96L << 20;

    private long used;

    public long Used => Interlocked.Read(ref used);

    /// <summary>Takes the room for a message. An empty queue always gets it, or a link that works could be shut out by others.</summary>
    /// <param name="queuedBytes">What waits in its queue.</param>
    public bool TryTake(int bytes, long queuedBytes)
    {
        if (queuedBytes > 0 && queuedBytes + bytes > bytesMax - Used)
        {
            return false;
        }

        Interlocked.Add(ref used, bytes);
        return true;
    }

    public void Release(long bytes) => Interlocked.Add(ref used, -bytes);
}
