namespace Paxos.Node.Network.Peers;

/// <summary>
/// The bytes that wait in the queues of all links together. A queue grows only while it is smaller than what is still free (dynamic
/// thresholds; Choudhury and Hahne, 1998). So the queue to a frozen node takes half, those to two take two thirds, and there is room left
/// for the nodes that answer. May be used from any thread.
/// </summary>
internal sealed class LinkBudget
{
    /// <summary>The least that a node gives its links: one queue gets half, and must hold the batches that are in flight.</summary>
    public const long BytesMin = 32L << 20;

    private long used;

    /// <summary>The size of the budget.</summary>
    public long BytesMax { get; init; } = BytesMin;

    public long Used => Interlocked.Read(ref used);

    /// <summary>Takes the room for a message. An empty queue always gets it, or a link that works could be shut out by others.</summary>
    /// <param name="queuedBytes">What waits in its queue.</param>
    public bool TryTake(int bytes, long queuedBytes)
    {
        if (queuedBytes > 0 && queuedBytes + bytes > BytesMax - Used)
        {
            return false;
        }

        Interlocked.Add(ref used, bytes);
        return true;
    }

    public void Release(long bytes) => Interlocked.Add(ref used, -bytes);
}
