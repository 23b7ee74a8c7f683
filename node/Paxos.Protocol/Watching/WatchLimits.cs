using Paxos.Protocol.Store;

namespace Paxos.Protocol.Watching;

/// <summary>The bounds and times of a client node's watches.</summary>
/// <param name="CapacityBytes">The memory for the replies of all streams. One connection gets half of it.</param>
/// <param name="NotifyMilliseconds">The interval of progress notifications.</param>
public sealed record WatchLimits(long CapacityBytes, long NotifyMilliseconds)
{
    /// <summary>How long the feed's query waits for a change, and so how old the known position of a quiet watch may be.</summary>
    public const int PollMilliseconds = 5_000;

    /// <summary>The time for any other query.</summary>
    public const int QueryMilliseconds = 7_000;

    /// <summary>The delay after a query that has failed, or has brought nothing.</summary>
    public const int RetryMilliseconds = 100;

    /// <summary>How long a caller may take nothing while others wait for memory.</summary>
    public const int StallSeconds = 10;

    /// <summary>Commands that may wait on one stream. They share one read of the store's revision.</summary>
    public const int CommandsMax = 1_000;

    /// <summary>Reads at once for watches that lag: a result may have some megabytes, and learners have other work.</summary>
    public int CatchUpReadsMax { get; init; } = 8;

    /// <summary>The queries that the feed has under way before it asks for all keys, so that new watches need no further ones.</summary>
    public int NarrowPollsMax { get; init; } = 8;

    /// <summary>What waits for one stream while half of the memory is free, so that one burst does not make its watches lag.</summary>
    public long StreamBytes { get; init; } = 4 << 20;

    /// <summary>What a stream may hold whatever others do. It is a part of what a stream costs, and not of the capacity.</summary>
    public long GuaranteedBytes { get; init; } = 8 << 10;

    /// <summary>The usual size of a learner's result. A reply grows to this size while it waits, far below what clients take.</summary>
    public long ResultBytes { get; init; } = StoreLimits.ChangesBytesMax;

    /// <summary>The largest revision that the feed holds: a request of the default size, with the previous values.</summary>
    public long RevisionBytesMax { get; init; } = 4 << 20;
}
