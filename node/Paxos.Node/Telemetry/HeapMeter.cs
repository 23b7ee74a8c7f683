using Paxos.Api.Status;
using Paxos.Node.Settings.Memory;

namespace Paxos.Node.Telemetry;

/// <summary>Measures the garbage-collected heap.</summary>
internal static class HeapMeter
{
    /// <summary>The status's section. <paramref name="shares"/> says how the process's memory limit is divided among its uses.</summary>
    public static MemoryStatus Read(MemoryShares shares, CallerMemory? callers) =>
        new(shares.LimitBytes, $"{shares.Limit.Source}", shares.Limit.HeapBytes, ReadLiveBytes(), shares.StoreBytes) { Callers = callers };

    public static long ReadLiveBytes()
    {
        // Only full collections count: after a partial one the heap still contains old garbage, and a healthy node would seem full.
        var blocking = GC.GetGCMemoryInfo(GCKind.FullBlocking);
        var background = GC.GetGCMemoryInfo(GCKind.Background);
        var collection = blocking.Index > background.Index ? blocking : background;
        return collection.HeapSizeBytes - collection.FragmentedBytes;
    }
}
