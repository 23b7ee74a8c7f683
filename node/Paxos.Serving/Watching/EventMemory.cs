using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// Limits the memory of buffered watch events (rule X4 in protocol.md). A stream, its connection and the node each have a limit, which one
/// batch may exceed. A refused watch loses no events: it lags, and reads them again later.
/// </summary>
/// <remarks>
/// Usage is tracked in a tree of accounts: <c>Total</c> for the node, one per connection below it, and one per stream below those. A batch
/// is a list of events that several streams may share. Each stream also has a few guaranteed kilobytes, which it may use even when the
/// limits are reached, so that slow callers cannot hold up the small events of others.
/// </remarks>
internal sealed class EventMemory(WatchLimits limits)
{
    private readonly Dictionary<ulong, (EventAccount Account, int Streams)> connections = [];

    public EventAccount Total { get; } = new(parent: null);

    /// <summary>Whether the node's memory for events is used up.</summary>
    public bool IsShort => Total.Bytes >= limits.CapacityBytes;

    // The limit per stream shrinks as memory fills, which reserves the last quarter for callers without a backlog.
    private long StreamBytesMax
    {
        get
        {
            if (2 * Total.Bytes < limits.CapacityBytes)
            {
                return limits.StreamBytes;
            }

            if (4 * Total.Bytes < 3 * limits.CapacityBytes)
            {
                return limits.StreamBytes / 4;
            }

            return limits.GuaranteedBytes;
        }
    }

    /// <summary>
    /// Decides which events are copied out of a learner's result. A copy costs CPU time, but lets the rest of the result be freed while a
    /// slow caller still holds the events. So only small batches are copied while memory is plentiful.
    /// </summary>
    public ResultBuffer BufferOf(ChangesResult result)
    {
        var bytes = result.Changes.Sum(change => change.Bytes) + result.SlackBytes;
        var isPlentiful = 4 * (Total.Bytes + bytes) < limits.CapacityBytes;
        return new(bytes, isPlentiful ? Math.Min(bytes / 2, limits.GuaranteedBytes) : bytes / 2);
    }

    public EventAccount OpenStream(ulong connection)
    {
        var (account, streams) = connections.TryGetValue(connection, out var entry) ? entry : (new EventAccount(Total), 0);
        connections[connection] = (account, streams + 1);
        return new EventAccount(account);
    }

    public void CloseStream(ulong connection)
    {
        connections.Remove(connection, out var entry);
        if (entry.Streams > 1)
        {
            connections[connection] = (entry.Account, entry.Streams - 1);
        }
    }

    public bool IsFull(EventAccount account)
    {
        if (account == Total)
        {
            return IsShort;
        }

        var isConnection = account.Parent == Total;
        return account.Bytes >= (isConnection ? limits.CapacityBytes / 2 : StreamBytesMax);
    }

    /// <summary>Whether a stream may buffer a batch. Up to its guaranteed bytes, it always may.</summary>
    /// <param name="isReserved">Whether the node's memory for the events was reserved before they were read.</param>
    public bool Admits(EventAccount stream, EventBatch batch, bool isReserved)
    {
        if (stream.Bytes + batch.HeldBytes <= limits.GuaranteedBytes)
        {
            return true;
        }

        // A batch that an account already holds is free. Small batches are excluded: they may be held only under another stream's
        // guarantee.
        var isLarge = batch.HeldBytes > limits.GuaranteedBytes;
        return HasCapacity(stream) && HasCapacity(stream.Parent!) && (isReserved || HasCapacity(Total));

        bool HasCapacity(EventAccount account) => !IsFull(account) || (isLarge && account.Holds(batch));
    }
}
