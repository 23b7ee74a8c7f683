namespace Paxos.Serving.Watching;

/// <summary>
/// Tracks the memory of buffered watch replies for one stream, one connection or the whole node; each level is the parent of the one
/// before. Events that several replies share count once per account.
/// </summary>
internal sealed class EventAccount(EventAccount? parent)
{
    private ReferenceCounts batches;
    private ReferenceCounts buffers;

    public EventAccount? Parent => parent;

    public long Bytes { get; private set; }

    /// <summary>The lagging watches that resume when this account is no longer full.</summary>
    public LinkedList<Watch> Waiting { get; } = [];

    public bool Holds(EventBatch batch) => batches.Contains(batch);

    /// <param name="bytes">Negative to release memory.</param>
    public void Charge(long bytes)
    {
        Bytes += bytes;
        parent?.Charge(bytes);
    }

    /// <summary>
    /// Adds a reference to a batch of events. The first one charges the batch and the response buffer that it points into.
    /// </summary>
    public void Hold(EventBatch batch)
    {
        if (batches.Add(batch))
        {
            Bytes += batch.OwnBytes;
            Bytes += batch.Buffer is { } buffer && buffers.Add(buffer) ? buffer.Bytes : 0;
            parent?.Hold(batch);
        }
    }

    public void Release(EventBatch batch)
    {
        if (batches.Remove(batch))
        {
            Bytes -= batch.OwnBytes;
            Bytes -= batch.Buffer is { } buffer && buffers.Remove(buffer) ? buffer.Bytes : 0;
            parent?.Release(batch);
        }
    }
}
