namespace Paxos.Serving.Learning.Values;

/// <summary>Statistics of a learner's value files and value cache, for status and metrics.</summary>
/// <param name="FileBytes">The size of all value files.</param>
/// <param name="CacheBytes">The memory that cached values may take.</param>
/// <param name="Reads">The number of values read from disk: for requests, garbage collection, scrubbing or another learner.</param>
/// <param name="PackedBytes">Bytes that garbage collection has rewritten.</param>
/// <param name="Damaged">Values that were found damaged.</param>
/// <param name="AreMissingLost">Whether no running learner has the values that are missing.</param>
/// <param name="DiskFailure">Why values cannot be written; empty if they can.</param>
public sealed record ValueStatus(
    long FileBytes, long CacheBytes, long Reads, long PackedBytes, long Damaged, bool AreMissingLost, string DiskFailure);

/// <summary>The disk space that a learner has available for writes.</summary>
/// <param name="WritableBytes">The free space beyond the reserve; negative if a part of the reserve is used.</param>
/// <param name="StoreBytes">The size of the store when that was measured.</param>
public sealed record DiskHeadroom(long WritableBytes, long StoreBytes);
