namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// Bytes that are taken before they are allocated, and given back afterwards. Those who wait get them in order. One taker may exceed an
/// unused budget, so that nothing waits for ever. May be used from any thread.
/// </summary>
internal sealed class ByteBudget(long capacity)
{
    private readonly Lock gate = new();
    private readonly LinkedList<(long Bytes, TaskCompletionSource Granted)> waiting = [];
    private long used;

    public long Capacity => capacity;

    public long Used => Volatile.Read(ref used);

    /// <summary>Whether it is used up, or somebody waits for it.</summary>
    public bool IsShort => Used >= capacity || waiting.Count > 0;

    /// <summary>Takes bytes if that leaves at least <paramref name="spare"/> and nobody waits.</summary>
    public bool TryTake(long bytes, long spare = 0)
    {
        lock (gate)
        {
            var fits = waiting.Count == 0 && Fits(bytes + spare);
            used += fits ? bytes : 0;
            return fits;
        }
    }

    /// <summary>Counts bytes that exist already, with or without room.</summary>
    public void Charge(long bytes)
    {
        lock (gate)
        {
            used += bytes;
        }
    }

    /// <exception cref="OperationCanceledException">The token was cancelled first; nothing is taken.</exception>
    public async Task TakeAsync(long bytes, CancellationToken cancellationToken)
    {
        LinkedListNode<(long Bytes, TaskCompletionSource Granted)> place;
        lock (gate)
        {
            if (TryTake(bytes))
            {
                return;
            }

            place = waiting.AddLast((bytes, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)));
        }

        await using var registration = cancellationToken.Register(() =>
        {
            lock (gate)
            {
                if (place.Value.Granted.TrySetCanceled(cancellationToken))
                {
                    waiting.Remove(place);
                    Release(0);
                }
            }
        });
        await place.Value.Granted.Task;
    }

    public void Release(long bytes)
    {
        lock (gate)
        {
            used -= bytes;
            while (waiting.First?.Value is { } next && Fits(next.Bytes))
            {
                waiting.RemoveFirst();
                used += next.Bytes;
                next.Granted.SetResult();
            }
        }
    }

    private bool Fits(long bytes) => used == 0 || used + bytes <= capacity;
}
