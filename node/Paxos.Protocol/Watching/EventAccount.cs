using System.Runtime.InteropServices;

namespace Paxos.Protocol.Watching;

/// <summary>The memory that the replies of a stream, a connection or the whole node hold. Shared events count once in each.</summary>
internal sealed class EventAccount(EventAccount? parent)
{
    // The number of references to each batch and to each buffer.
    private readonly Dictionary<object, int> holds = [];

    public EventAccount? Parent => parent;

    public long Bytes { get; private set; }

    /// <summary>The lagging watches that resume when this account is no longer full.</summary>
    public LinkedList<Watch> Waiting { get; } = [];

    public bool Holds(EventBatch batch) => holds.ContainsKey(batch);

    /// <param name="bytes">Negative to release memory.</param>
    public void Charge(long bytes)
    {
        Bytes += bytes;
        parent?.Charge(bytes);
    }

    public void Hold(EventBatch batch)
    {
        if (AddReference(batch))
        {
            Bytes += batch.OwnBytes;
            Bytes += batch.Buffer is { } buffer && AddReference(buffer) ? buffer.Bytes : 0;
            parent?.Hold(batch);
        }
    }

    public void Release(EventBatch batch)
    {
        if (RemoveReference(batch))
        {
            Bytes -= batch.OwnBytes;
            Bytes -= batch.Buffer is { } buffer && RemoveReference(buffer) ? buffer.Bytes : 0;
            parent?.Release(batch);
        }
    }

    /// <returns>Whether it is the first.</returns>
    private bool AddReference(object held) => ++CollectionsMarshal.GetValueRefOrAddDefault(holds, held, out _) == 1;

    /// <returns>Whether it was the last.</returns>
    private bool RemoveReference(object held) => --CollectionsMarshal.GetValueRefOrNullRef(holds, held) == 0 && holds.Remove(held);
}
