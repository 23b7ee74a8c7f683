using Paxos.Node.Settings.Memory;
using Paxos.Protocol.Reports;

namespace Paxos.Node.Telemetry;

/// <summary>The process's memory, as a part of the status.</summary>
/// <param name="LimitBytes">The process's memory limit.</param>
/// <param name="Source">Where that limit comes from.</param>
/// <param name="HeapLimitBytes">The part of that limit for the garbage-collected heap.</param>
/// <param name="HeapBytes">What the heap held after the last full collection; 0 before the first.</param>
/// <param name="StoreRoomBytes">The largest store that fits into this process's memory; 0 without the learner role.</param>
internal sealed record MemoryStatus(long LimitBytes, MemorySource Source, long HeapLimitBytes, long HeapBytes, long StoreRoomBytes)
{
    /// <summary>The memory budget for client connections; null without the client role.</summary>
    public CallerMemory? Callers { get; init; }

    /// <summary>Measures the heap. <paramref name="shares"/> says how the process's memory limit is divided among its uses.</summary>
    public static MemoryStatus Read(MemoryShares shares, CallerMemory? callers) =>
        new(shares.LimitBytes, shares.Limit.Source, shares.Limit.HeapBytes, ReadLiveBytes(), shares.StoreBytes) { Callers = callers };

    public static long ReadLiveBytes()
    {
        // Only full collections count: after a partial one the heap still contains old garbage, and a healthy node would seem full.
        var blocking = GC.GetGCMemoryInfo(GCKind.FullBlocking);
        var background = GC.GetGCMemoryInfo(GCKind.Background);
        var collection = blocking.Index > background.Index ? blocking : background;
        return collection.HeapSizeBytes - collection.FragmentedBytes;
    }
}

/// <summary>The largest store that fits into a learner's memory.</summary>
internal sealed record LearnerMemory(string Learner, long Bytes, MemorySource Source);
