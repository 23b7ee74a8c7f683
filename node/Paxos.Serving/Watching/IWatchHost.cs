using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// The services that a <see cref="WatchHub"/>, the state machine of a client node's watches, needs from its node. Implementations must not
/// call back into the hub.
/// </summary>
public interface IWatchHost
{
    /// <summary>
    /// Whether authentication is enabled, as far as the node knows. If this is stale, the next read of changes corrects it.
    /// </summary>
    public bool KnowsUsers { get; }

    /// <summary>How long the node has known no leader.</summary>
    public long MillisecondsWithoutLeader { get; }

    /// <summary>
    /// Whether other responses are waiting for the memory that a large revision (one with too many events to buffer) holds while it is
    /// streamed.
    /// </summary>
    public bool IsStreamingMemoryShort { get; }

    /// <summary>Sends a query to a learner. <see cref="WatchHub.OnResult"/> must follow.</summary>
    public void Send(WatchQuery query);

    /// <summary>Notifies a stream's handler of a state change.</summary>
    public void Signal(WatchSession session, SessionSignal signal);

    /// <summary>Called when a watch starts or stops lagging.</summary>
    public void OnLagging(CreateWatch watch, bool isLagging);

    /// <summary>Called once for each <see cref="CreateWatch"/>, when its watch is closed or rejected.</summary>
    public void OnEnded(CreateWatch watch);
}

/// <summary>A <see cref="CreateWatch.Caller"/> that can share its permission checks with other callers.</summary>
public interface IWatchCaller
{
    /// <summary>Callers with an equal user have the same rights, now and later. Null if that is not known.</summary>
    public object? User { get; }
}

/// <summary>A notification for the handler of a watch stream.</summary>
public enum SessionSignal
{
    /// <summary>There are replies, after <see cref="WatchHub.Take"/> has found none.</summary>
    HasReplies,

    /// <summary>Commands may be submitted again.</summary>
    TakesCommands,

    /// <summary>The caller is not reading while others wait for memory. The host must reset the stream and close the session.</summary>
    Evicted,
}

/// <summary>A read of the store for watches.</summary>
public sealed record WatchQuery(Operation Operation, RequestKind Kind)
{
    /// <summary>The query's timeout.</summary>
    public long TimeoutMilliseconds { get; init; } =
        Kind == RequestKind.Watch ? WatchLimits.PollMilliseconds : WatchLimits.QueryMilliseconds;

    /// <summary>The identity whose permissions the query runs with; null for the node's own.</summary>
    public object? Caller { get; init; }

    /// <summary>Whether it checks a range that spans several watches. A refusal then says nothing about any of them.</summary>
    public bool IsProbe { get; init; }

    internal Action<OperationResult?>? OnResult { get; init; }
}
