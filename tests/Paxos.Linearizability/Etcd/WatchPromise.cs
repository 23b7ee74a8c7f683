namespace Paxos.Linearizability.Etcd;

/// <summary>How much the judge demands of watches. Each level includes those before it.</summary>
internal enum WatchPromise
{
    /// <summary>What every version of etcd and of this product keeps.</summary>
    Basic,

    /// <summary>Progress is never below a watch's start, its last event or an earlier progress. It holds under any fault.</summary>
    Monotonic,

    /// <summary>No compaction ends a watch that began at the present. It holds while no fault keeps the watch behind.</summary>
    Uninterrupted,
}
