namespace Paxos.Store;

/// <summary>Every bound of the store, each with its reason.</summary>
public static class StoreLimits
{
    /// <summary>The maximum size of a key with its value: it fits into the result of a range, and into an item of a snapshot.</summary>
    public const int EntryBytesMax = 4_000_000;

    /// <summary>
    /// The size that is assumed for each key in a result beside key and value: revisions, version, lease and lengths. Without it, a
    /// result with many small keys would not fit into a frame.
    /// </summary>
    public const int KeyOverheadBytes = 32;

    /// <summary>
    /// The maximum size of the result of a range: 4 MiB. It is above the largest value, so that a scan always proceeds, well below the 16
    /// MiB of a frame between nodes, and small enough that many results can wait at once.
    /// </summary>
    public const int ResponseBytesMax = 4 * 1024 * 1024;

    /// <summary>
    /// The maximum size of the result of a transaction or a deletion: 12 MiB, as much as fits into the 16 MiB of a frame between nodes,
    /// because such a result cannot be requested in pages.
    /// </summary>
    public const int WriteResponseBytesMax = 12 * 1024 * 1024;

    /// <summary>
    /// The maximum size of the result of a <see cref="ChangesOperation"/> (a read of events for watches), unless a single change is larger:
    /// 256 KiB. A few such results are buffered for every watcher that reads slowly or not at all, and there may be thousands of watchers.
    /// </summary>
    public const int ChangesBytesMax = 256 * 1024;

    /// <summary>
    /// The size that is assumed for each change in such a result beside keys and values: about its memory.
    /// </summary>
    public const int ChangeOverheadBytes = 256;

    /// <summary>
    /// The number of changes after which a <see cref="ChangesOperation"/> ends at the next revision: a few milliseconds of work.
    /// </summary>
    public const int ChangesVisitedMax = 50_000;

    /// <summary>
    /// The minimum number of keys that the sweep (the incremental freeing of compacted revisions) visits per applied batch of commands.
    /// The next batch waits until their versions are freed.
    /// </summary>
    public const int CompactionSliceKeys = 10_000;

    /// <summary>
    /// The approximate number of batches over which a large store frees compacted revisions. Each then visits more keys (a larger slice),
    /// so that the memory is not retained for long.
    /// </summary>
    public const int CompactionSlices = 64;

    /// <summary>
    /// The highest revision that an <see cref="AdvanceOperation"/> (a revision bump, as after a restore) may set. Enough revisions remain
    /// above it.
    /// </summary>
    public const long RevisionMax = 1L << 62;

    /// <summary>
    /// The maximum number of leases that expire with one batch; others follow with the next ones. 1,000, as many as etcd expires in a
    /// second. Each deletes its keys, so leases that expire together must not delay everything else.
    /// </summary>
    public const int LeasesEndedMax = 1_000;

    /// <summary>How deep transactions may be nested, which bounds the stack of whoever decodes them.</summary>
    public const int TransactionDepthMax = 128;

    /// <summary>
    /// The shortest time to live of a lease, in seconds: longer than a usual election, as in etcd.
    /// </summary>
    public const long LeaseSecondsMin = 2;

    /// <summary>The longest time to live of a lease, in seconds: etcd's, 285 years.</summary>
    public const long LeaseSecondsMax = 9_000_000_000;

    /// <summary>The maximum number of leases in a result: their ids, 10 bytes each, fit into a frame between nodes.</summary>
    public const int LeasesListedMax = 1_000_000;
}
