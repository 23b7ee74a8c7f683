using System.Runtime.InteropServices;
using Paxos.Node.EventLoop;
using Paxos.Node.Telemetry;
using Paxos.Primitives;
using Paxos.Serving.Roles;

namespace Paxos.Node.Hosting;

/// <summary>Gives memory back to the system, by the <see cref="HeapTrimRule"/>.</summary>
internal sealed class HeapTrimmer : ITickObserver
{
    private readonly HeapTrimRule rule = new();
    private Instant decidedAt;

    public void AfterTick(HostedRoles roles, Instant now)
    {
        if (rule.IsYoungDue(GC.GetTotalAllocatedBytes()))
        {
            GC.Collect(generation: 0);
        }

        if (now.Since(decidedAt) < HeapTrimRule.IntervalMilliseconds)
        {
            return;
        }

        decidedAt = now;
        var store = roles.All.Select(hosted => hosted.Role).OfType<Learner>().Sum(learner => learner.Store.Bytes);
        var committed = GC.GetGCMemoryInfo().TotalCommittedBytes;
        switch (rule.Decide(new(GC.GetTotalAllocatedBytes(), committed, HeapMeter.ReadLiveBytes(), store)))
        {
            case HeapTrim.Collect:
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
                break;
            case HeapTrim.Compact:
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
                TrimNativeHeap();
                break;
        }
    }

    // Only glibc keeps what is freed within its heap, and only it has this function.
    private static unsafe void TrimNativeHeap()
    {
        if (NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "malloc_trim", out var trim))
        {
            ((delegate* unmanaged<nuint, int>)trim)(0);
        }
    }
}
