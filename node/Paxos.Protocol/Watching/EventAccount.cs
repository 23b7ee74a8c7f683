using System.Runtime.InteropServices;

namespace Paxos.Protocol.Watching;

/// <summary>The memory that the replies of a stream, a connection or the whole node hold. Shared events count once in each.</summary>
internal sealed class EventAccount(EventAccount? parent)
{
    private readonly Dictionary<EventBatch, int> holds = [];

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
        if (++CollectionsMarshal.GetValueRefOrAddDefault(holds, batch, out _) == 1)
        {
            Bytes += batch.HeldBytes;
            parent?.Hold(batch);
        }
    }

    public void Release(EventBatch batch)
    {
        if (--CollectionsMarshal.GetValueRefOrNullRef(holds, batch) == 0)
        {
            holds.Remove(batch);
            Bytes -= batch.HeldBytes;
            parent?.Release(batch);
        }
    }
}
