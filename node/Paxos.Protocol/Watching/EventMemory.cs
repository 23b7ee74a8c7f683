namespace Paxos.Protocol.Watching;

/// <summary>
/// Decides who may hold more events (rule X4). A stream, its connection and the node each have a limit, and one batch may pass it. A watch
/// that is refused loses nothing: it lags, and reads its events again later.
/// </summary>
internal sealed class EventMemory(WatchLimits limits)
{
    private readonly Dictionary<ulong, (EventAccount Account, int Streams)> connections = [];

    public EventAccount Total { get; } = new(parent: null);

    public bool IsShort => Total.Bytes >= limits.CapacityBytes;

    // Backlogs get less as the memory fills, which keeps its last quarter for callers that have taken everything.
    private long StreamBytesMax => 2 * Total.Bytes < limits.CapacityBytes ? limits.StreamBytes
        : 4 * Total.Bytes < 3 * limits.CapacityBytes ? limits.StreamBytes / 4
        : limits.GuaranteedBytes;

    public EventAccount OpenStream(ulong connection)
    {
        var (account, streams) = connections.TryGetValue(connection, out var known) ? known : (new EventAccount(Total), 0);
        connections[connection] = (account, streams + 1);
        return new EventAccount(account);
    }

    public void CloseStream(ulong connection)
    {
        connections.Remove(connection, out var known);
        if (known.Streams > 1)
        {
            connections[connection] = (known.Account, known.Streams - 1);
        }
    }

    public bool IsFull(EventAccount account) =>
        account.Bytes >= (account == Total ? limits.CapacityBytes : account.Parent == Total ? limits.CapacityBytes / 2 : StreamBytesMax);

    /// <param name="isReserved">Whether the node's memory for the events was reserved before they were read.</param>
    public bool Admits(EventAccount stream, EventBatch batch, bool isReserved)
    {
        if (stream.Bytes + batch.HeldBytes <= limits.GuaranteedBytes)
        {
            return true;
        }

        // What an account holds already costs it no more. But it may hold a small batch only for the guarantee to another stream.
        var isLarge = batch.HeldBytes > limits.GuaranteedBytes;
        return Takes(stream) && Takes(stream.Parent!) && (isReserved || Takes(Total));

        bool Takes(EventAccount account) => !IsFull(account) || (isLarge && account.Holds(batch));
    }
}
