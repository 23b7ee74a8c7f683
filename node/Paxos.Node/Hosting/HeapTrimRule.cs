namespace Paxos.Node.Hosting;

internal enum HeapTrim
{
    None,

    /// <summary>A background collection. It finds the live bytes, and the runtime returns what it frees within minutes.</summary>
    Collect,

    /// <summary>A blocking collection that returns all free memory at once.</summary>
    Compact,
}

/// <param name="Allocated">Since the process began.</param>
/// <param name="Committed">What the heap occupies.</param>
/// <param name="Live">As of the last full collection.</param>
/// <param name="Store">The size of the learner's store; 0 without one.</param>
internal readonly record struct HeapBytes(long Allocated, long Committed, long Live, long Store);

/// <summary>Decides when an idle node collects garbage. The runtime collects only as it allocates, so it would keep its peak.</summary>
internal sealed class HeapTrimRule
{
    public const long IntervalMilliseconds = 10_000;

    // In one interval: the node's own timers and probes, and some dozens of requests a second.
    private const long IdleBytesMax = 24 << 20;

    // More than the young generation, which fills and empties by itself.
    private const long ChangeBytesMin = 40 << 20;

    // A compaction's pause grows with both, and must stay far below an election timeout.
    private const long CompactedLiveBytesMax = 96 << 20;
    private const long CompactedHeapBytesMax = 1 << 30;

    private const long IdleYoungBytes = 1 << 20;

    private long youngCollectedAt;
    private bool isIdle;
    private HeapBytes previous;
    private HeapBytes? trimmed;
    private HeapTrim last;

    /// <summary>Called once in each interval.</summary>
    public HeapTrim Decide(HeapBytes now)
    {
        isIdle = now.Allocated - previous.Allocated <= IdleBytesMax && !Differs(previous.Store, now.Store);
        previous = now;
        if (last != HeapTrim.None)
        {
            trimmed = now;
        }

        return last = last switch
        {
            _ when !isIdle => HeapTrim.None,
            HeapTrim.Collect when now is { Live: <= CompactedLiveBytesMax, Committed: <= CompactedHeapBytesMax } => HeapTrim.Compact,
            _ when trimmed is { } then && !Differs(then.Committed, now.Committed) && !Differs(then.Store, now.Store) => HeapTrim.None,
            _ => HeapTrim.Collect,
        };
    }

    /// <summary>Whether to collect the young generation now. An idle node does so early, and never touches most of its pages.</summary>
    public bool IsYoungDue(long allocated)
    {
        if (!isIdle || allocated - previous.Allocated > IdleBytesMax || allocated - youngCollectedAt < IdleYoungBytes)
        {
            return false;
        }

        youngCollectedAt = allocated;
        return true;
    }

    private static bool Differs(long before, long after) => Math.Abs(after - before) >= Math.Max(ChangeBytesMin, before / 4);
}
