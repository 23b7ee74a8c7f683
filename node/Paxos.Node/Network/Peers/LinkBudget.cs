namespace Paxos.Node.Network.Peers;

/// <summary>
/// The memory budget shared by the send queues of all peer links. A queue grows only while it is smaller than what is still free (dynamic
/// thresholds; Choudhury and Hahne, 1998). So the queue to a frozen node takes half, those to two take two thirds, and capacity remains
/// for the responsive nodes. Thread-safe.
/// </summary>
internal sealed class LinkBudget
{
    /// <summary>The minimum budget: one queue gets half, and must hold the batches that are in flight.</summary>
    public const long BytesMin = 32L << 20;

    private long usedBytes;

    /// <summary>The size of the budget.</summary>
    public long BytesMax { get; init; } = BytesMin;

    public long Used => Interlocked.Read(ref usedBytes);

    /// <summary>Reserves memory for a message. An empty queue always gets it, so that other links cannot starve a healthy one.</summary>
    /// <param name="queuedBytes">What waits in its queue.</param>
    public bool TryTake(int bytes, long queuedBytes)
    {
        if (queuedBytes > 0 && queuedBytes + bytes > BytesMax - Used)
        {
            return false;
        }

        Interlocked.Add(ref usedBytes, bytes);
        return true;
    }

    public void Release(long bytes) => Interlocked.Add(ref usedBytes, -bytes);
}
