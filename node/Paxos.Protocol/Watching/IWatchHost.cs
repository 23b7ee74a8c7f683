using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Watching;

/// <summary>What a <see cref="WatchHub"/> needs of its node. No member may call the hub.</summary>
public interface IWatchHost
{
    /// <summary>Whether authentication is enabled, as far as the node has seen. If it errs, the next changes tell.</summary>
    public bool KnowsUsers { get; }

    /// <summary>How long the node has known no leader.</summary>
    public long MillisecondsWithoutLeader { get; }

    /// <summary>Whether others lack the memory that a large revision holds while it is streamed.</summary>
    public bool IsStreamingMemoryShort { get; }

    /// <summary>Sends a query to a learner. <see cref="WatchHub.OnResult"/> must follow.</summary>
    public void Send(WatchQuery query);

    /// <summary>Tells the server of a stream that something has changed.</summary>
    public void Signal(WatchSession session, SessionSignal signal);

    /// <summary>A watch has begun or ceased to lag behind the others.</summary>
    public void OnLagging(CreateWatch watch, bool isLagging);

    /// <summary>A watch has ended, or will never begin. Called once for each command.</summary>
    public void OnEnded(CreateWatch watch);
}

/// <summary>What the server of a stream must know.</summary>
public enum SessionSignal
{
    /// <summary>There are replies, after <see cref="WatchHub.Take"/> has found none.</summary>
    HasReplies,

    /// <summary>Commands may be submitted again.</summary>
    TakesCommands,

    /// <summary>Its caller takes nothing while others wait for memory. The host must reset the stream and close the session.</summary>
    Evicted,
}

/// <summary>A read of the store for watches.</summary>
public sealed record WatchQuery(Operation Operation, RequestKind Kind)
{
    /// <summary>After this time it has failed.</summary>
    public long TimeoutMilliseconds { get; init; } =
        Kind == RequestKind.Watch ? WatchLimits.PollMilliseconds : WatchLimits.QueryMilliseconds;

    /// <summary>A <see cref="CreateWatch.Caller"/>; null for a query in the node's own name.</summary>
    public object? Caller { get; init; }

    internal Action<OperationResult?>? OnResult { get; init; }
}
