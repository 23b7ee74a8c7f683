namespace Paxos.Store;

/// <summary>
/// The limits on views: the immutable copies of the store from which a learner (a replica) streams large responses to a client node (which
/// serves etcd's API). Small reads run in the learner's event loop, which also applies writes. Larger ones get a view, and take turns on
/// one worker thread. A step is one key or change visited.
/// </summary>
/// <param name="ViewBytes">The memory for data that only views retain, and for sorting.</param>
/// <param name="StoreBytes">The memory for the store. Views may also use what it leaves free.</param>
public sealed record ViewLimits(long ViewBytes, long StoreBytes)
{
    /// <summary>The maximum number of open views, far above normal use. Opening one more closes the least recently used.</summary>
    public const int ViewsMax = 1_024;

    /// <summary>After this time without a request a view is closed. It is longer than a client node waits for its caller.</summary>
    public const int IdleMilliseconds = 45_000;

    /// <summary>How often the memory of views is added up.</summary>
    public const int CheckMilliseconds = 250;

    /// <summary>The maximum number of queries queued or running on the worker. More are dropped, and their client nodes retry.</summary>
    public const int WorkMax = 1_024;

    /// <summary>
    /// While the sorts by value on the worker cover so many bytes, about a second of work, a further one is dropped, and its client node
    /// retries. Otherwise they would share the worker until each had timed out, and other large reads with them.
    /// </summary>
    public const long SortedValueBytesMax = 512 << 20;

    /// <summary>The keys and changes that a read may visit in the event loop: a tenth of a millisecond.</summary>
    public const int LoopStepsMax = 1_000;

    /// <summary>The keys of a lease that are returned from the event loop: the size of a small response. More are streamed.</summary>
    public const int LoopLeaseBytesMax = 32 << 10;

    /// <summary>The size of a slice that client nodes ask for.</summary>
    public const int UsualSliceBytes = 80 << 10;

    /// <summary>A store up to this size is hashed in the event loop, in about a millisecond.</summary>
    public const int LoopHashBytesMax = 1 << 20;

    /// <summary>
    /// The number of keys whose encoded size is computed (measured) when a view is opened: enough for a typical list page, which saves a
    /// round trip.
    /// </summary>
    public const int OpeningSteps = 4_096;

    /// <summary>The keys measured per further request: a few milliseconds, during which other views wait.</summary>
    public const int MeasuringSteps = 32_768;

    /// <summary>
    /// The minimum size of a slice, which is one chunk of a streamed response. A view keeps 24 bytes of bookkeeping per slice.
    /// </summary>
    public const int SliceBytesMin = 16;

    /// <summary>The largest slice, which is far below the size of a message.</summary>
    public const int SliceBytesMax = 1 << 20;

    /// <summary>The maximum number of compactions whose history is retained at once. One more drops that of the oldest.</summary>
    public const int RetainedMax = 64;

    /// <summary>
    /// The value of <see cref="RetainedMilliseconds"/> in production. It covers an idle watch's long poll, a learner failover, and ample
    /// time to catch up.
    /// </summary>
    public const int UsualRetainedMilliseconds = 20_000;

    /// <summary>How long existing watches can still read compacted history, memory permitting (rule X3 in protocol.md).</summary>
    public int RetainedMilliseconds { get; init; }

    /// <summary>The limits of a process that does not know its memory limit.</summary>
    public static ViewLimits Default { get; } = new(ViewBytes: 256L << 20, StoreBytes: 0);
}
