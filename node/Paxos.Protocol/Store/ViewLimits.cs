namespace Paxos.Protocol.Store;

/// <summary>The bounds of a learner's views.</summary>
/// <param name="ViewBytes">The memory for what only views keep alive, and for sorting.</param>
/// <param name="StoreBytes">The memory for the store. Views may also use what it leaves free.</param>
public sealed record ViewLimits(long ViewBytes, long StoreBytes)
{
    /// <summary>Views at once. Client nodes read far fewer at a time; one more closes the one that was unused for longest.</summary>
    public const int ViewsMax = 1_024;

    /// <summary>After this time without a step a view is closed. It is longer than a client node waits for its caller.</summary>
    public const int IdleMilliseconds = 45_000;

    /// <summary>How often the memory of views is added up.</summary>
    public const int CheckMilliseconds = 250;

    /// <summary>Queries whose work waits or runs. Further ones are dropped, and their client nodes repeat them.</summary>
    public const int WorkMax = 1_024;

    /// <summary>The keys and changes that a read may visit in the event loop: a tenth of a millisecond.</summary>
    public const int LoopStepsMax = 1_000;

    /// <summary>A store up to this size is hashed in the event loop, in about a millisecond.</summary>
    public const int LoopHashBytesMax = 1 << 20;

    /// <summary>What is measured when a view is opened: enough for a usual page of a list, which saves it a round trip.</summary>
    public const int OpeningSteps = 4_096;

    /// <summary>What a further step measures: a few milliseconds, for which the slices of other views wait.</summary>
    public const int MeasuringSteps = 32_768;

    /// <summary>The smallest slice. A view notes 24 bytes for each.</summary>
    public const int SliceBytesMin = 16;

    /// <summary>The largest slice, which is far below the size of a message.</summary>
    public const int SliceBytesMax = 1 << 20;

    /// <summary>The compactions whose history is retained at once. One more drops that of the oldest.</summary>
    public const int RetainedMax = 64;

    /// <summary>What a node retains for: the wait of a quiet watch's query, a change of the learner, and ample time to catch up.</summary>
    public const int UsualRetainedMilliseconds = 20_000;

    /// <summary>How long watches that have begun can still read what a compaction has removed, while memory lasts (rule X3).</summary>
    public int RetainedMilliseconds { get; init; }

    /// <summary>The limits of a process that does not know its memory.</summary>
    public static ViewLimits Default { get; } = new(ViewBytes: 256L << 20, StoreBytes: 0);
}
