namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>A memory budget. A single reservation may exceed an unused budget, so that any size can succeed. Thread-safe.</summary>
internal sealed class ByteBudget(long capacity)
{
    private readonly Lock gate = new();
    private long used;

    public long Capacity => capacity;

    public long Used => Volatile.Read(ref used);

    public bool TryTake(long bytes)
    {
        lock (gate)
        {
            var fits = used == 0 || used + bytes <= capacity;
            used += fits ? bytes : 0;
            return fits;
        }
    }

    public void Release(long bytes)
    {
        lock (gate)
        {
            used -= bytes;
        }
    }
}
