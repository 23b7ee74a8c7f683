namespace Paxos.Store;

/// <summary>Reads keys without their values, as <see cref="ReplicaResult.Summaries"/>.</summary>
public abstract record SummaryQuery : ReplicaQuery;

/// <summary>Reads a page of the current keys, from a key on.</summary>
public sealed record ReadKeySummaries(ReadOnlyMemory<byte> From, long KeysMax) : SummaryQuery;

/// <summary>Reads a few of the keys that have changed last, including deleted ones.</summary>
public sealed record ReadRecentKeys : SummaryQuery;

/// <summary>Reads those of the given keys that exist, without hashes.</summary>
public sealed record ReadExistingKeys(IReadOnlyList<ReadOnlyMemory<byte>> Keys) : SummaryQuery;

/// <summary>Asks the feeder to resynchronize a replica that a compaction has stopped.</summary>
/// <param name="Revision">The replica's revision. A late request is ignored at another.</param>
/// <param name="SourceRevision">The source's revision that the administrator has seen.</param>
public sealed record RequestResync(long Revision, long SourceRevision) : ReplicaOperation;

/// <summary>Stages keys and deletions in which the source differs.</summary>
/// <param name="Part">Counts from 0, which discards all earlier parts.</param>
public sealed record StageDifference(long Part, IReadOnlyList<KeyValue> Changes) : FeederCommand;

/// <summary>Applies all staged parts, moves the store to the source's revision, and compacts it there.</summary>
public sealed record ApplyDifference(long Parts, long Revision) : FeederCommand;

/// <summary>A key without its value.</summary>
/// <param name="Bytes">Its part of the store's size.</param>
/// <param name="Hash">Of the key with its value, revisions, version and lease.</param>
public sealed record KeySummary(KeyValue Entry, long Bytes, uint Hash);

/// <summary>The result of a <see cref="SummaryQuery"/>.</summary>
/// <param name="Next">The first key of the next page; empty if there is none.</param>
public sealed record SummaryPage(IReadOnlyList<KeySummary> Keys, ReadOnlyMemory<byte> Next)
{
    /// <summary>The size of the whole store.</summary>
    public long StoreBytes { get; init; }

    /// <summary>The part of it that must be in memory.</summary>
    public long IndexBytes { get; init; }

    /// <summary>The part of it that no compaction frees.</summary>
    public long LiveBytes { get; init; }

    public ReadOnlyMemory<byte> RangeEnd => Next.IsEmpty ? KeyRange.Unbounded : Next;
}
