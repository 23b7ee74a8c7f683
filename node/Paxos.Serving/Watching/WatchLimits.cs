using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>The limits and timeouts of a client node's watches.</summary>
/// <param name="CapacityBytes">The memory for the replies of all streams. One connection gets half of it.</param>
/// <param name="NotifyMilliseconds">The interval of progress notifications.</param>
public sealed record WatchLimits(long CapacityBytes, long NotifyMilliseconds)
{
    /// <summary>
    /// The duration of a long poll of the feed (the shared read of changes for all synced watches), and so the maximum age of an idle
    /// watch's known position.
    /// </summary>
    public const int PollMilliseconds = 5_000;

    /// <summary>The timeout of any other query.</summary>
    public const int QueryMilliseconds = 7_000;

    /// <summary>The delay before retrying a query that failed or made no progress.</summary>
    public const int RetryMilliseconds = 100;

    /// <summary>How long a caller may read nothing while others wait for memory.</summary>
    public const int StallSeconds = 10;

    /// <summary>Commands that may wait on one stream. They share one read of the store's revision.</summary>
    public const int CommandsMax = 1_000;

    /// <summary>
    /// The maximum number of concurrent reads for lagging watches. A result may be megabytes, and learners have other work.
    /// </summary>
    public int CatchUpReadsMax { get; init; } = 8;

    /// <summary>With this many polls in flight, the feed polls all keys, so that new watches need no further polls.</summary>
    public int NarrowPollsMax { get; init; } = 8;

    /// <summary>A stream's buffer limit while half of the memory is free, so that one burst does not make its watches lag.</summary>
    public long StreamBytes { get; init; } = 4 << 20;

    /// <summary>
    /// The buffer guaranteed to each stream. It is budgeted as part of each stream's fixed cost, not as part of
    /// <see cref="CapacityBytes"/>.
    /// </summary>
    public long GuaranteedBytes { get; init; } = 8 << 10;

    /// <summary>The usual size of a learner's result. A queued reply grows to this size, far below clients' message limits.</summary>
    public long ResultBytes { get; init; } = StoreLimits.ChangesBytesMax;

    /// <summary>
    /// The largest revision that the feed buffers: enough for a write of the default maximum request size, with the previous values.
    /// </summary>
    public long RevisionBytesMax { get; init; } = 4 << 20;
}
