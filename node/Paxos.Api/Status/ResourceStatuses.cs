namespace Paxos.Api.Status;

/// <summary>The process's memory, as a part of the status.</summary>
/// <param name="LimitBytes">The process's memory limit.</param>
/// <param name="Source">Where that limit comes from.</param>
/// <param name="HeapLimitBytes">The part of that limit for the garbage-collected heap.</param>
/// <param name="HeapBytes">What the heap held after the last full collection; 0 before the first.</param>
/// <param name="StoreRoomBytes">The largest store that fits into this process's memory; 0 without the learner role.</param>
public sealed record MemoryStatus(long LimitBytes, string Source, long HeapLimitBytes, long HeapBytes, long StoreRoomBytes)
{
    /// <summary>The memory budget for client connections; null without the client role.</summary>
    public CallerMemory? Callers { get; init; }
}

/// <summary>The largest store that fits into a learner's memory.</summary>
public sealed record LearnerMemory(string Learner, long Bytes, string Source);

/// <summary>How much memory clients' connections, streams and watches use on this node, for its status and metrics.</summary>
/// <param name="Bytes">The memory that is accounted to them.</param>
/// <param name="LimitBytes">Their limit, which shrinks as the store grows.</param>
/// <param name="Refusals">How many were refused for lack of memory since the process started.</param>
public sealed record CallerMemory(long Bytes, long LimitBytes, long Refusals);

/// <summary>The size and free space of the data folder's file system. The operator uses it to decide when to expand a volume.</summary>
/// <param name="FreeBytes">The bytes available to the user that the node runs as.</param>
public sealed record DiskStatus(long TotalBytes, long FreeBytes);
