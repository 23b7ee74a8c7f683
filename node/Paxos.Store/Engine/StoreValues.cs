using Paxos.Store.Values;
using Paxos.Store.Versions;

namespace Paxos.Store.Engine;

/// <summary>
/// Manages a store's large values (over 256 bytes), which can be kept in append-only value files, apart from their keys, so that the store
/// may exceed the memory. The node uses it to write, cache, evict and repair them. This is local state, not replicated. Use it only on the
/// store's thread. Calls about a value that the store no longer has are ignored.
/// </summary>
/// <remarks>
/// A value starts out only in memory (unplaced). Placing it appends it to the value log, the sequence of value files, and gives it a file
/// address. Once written, it may be evicted from memory, and is then called cold. It is missing if this node has no readable copy, and must
/// fetch it from another replica (learner).
/// </remarks>
public sealed class StoreValues
{
    private readonly KeySpace keys;

    // The memory of all key versions. Each large value has a slot there (unrelated to Paxos slots) with its file address and, if cached,
    // its bytes (Array).
    private readonly VersionArena arena;

    internal StoreValues(KeySpace keys, VersionArena arena)
    {
        this.keys = keys;
        this.arena = arena;
    }

    /// <summary>The number of large values, in all versions.</summary>
    public long Count => arena.Values.Count;

    /// <summary>The total size of the large values.</summary>
    public long Bytes => arena.Values.Bytes;

    /// <summary>The part of <see cref="Bytes"/> that is in memory.</summary>
    public long CachedBytes => arena.Values.CachedBytes;

    /// <summary>The number of values that are damaged, or have not come from another learner yet.</summary>
    public long MissingCount => arena.Values.MissingCount;

    /// <summary>The number of values that are not assigned to a value file yet.</summary>
    public long UnplacedCount => arena.Values.UnplacedCount;

    /// <summary>How often the store's thread has blocked on reading a value that was not prefetched.</summary>
    public long BlockingReads => arena.OwnReader.Reads;

    /// <summary>The value log; null if the store has none.</summary>
    public ValueLog? Log { get; private set; }

    public bool HasUncached => CachedBytes < Bytes;

    /// <summary>Whether new large values are appended to the value log.</summary>
    public bool IsPlacing => arena.Values.Placing is not null;

    /// <summary>The garbage in the file that values are appended to.</summary>
    public long OpenFileGarbageBytes => ValuePlace.OffsetOf(Log!.End) - arena.Values.LiveBytesIn(ValuePlace.FileOf(Log.End));

    /// <summary>Sets the value log that addresses refer to.</summary>
    public void Attach(ValueLog log)
    {
        Log = log;
        arena.Values.Placing = IsPlacing ? log : null;
        ReadFrom(log.Files);
    }

    /// <summary>Reads values from files that the store does not write to.</summary>
    public void ReadFrom(IValueFiles? files) => arena.OwnReader.Files = arena.ViewReader.Files = files;

    /// <summary>Appends every new large value to the value log from now on. Existing values need <see cref="Place"/>.</summary>
    public void StartPlacing() => arena.Values.Placing = Log;

    /// <summary>The closed files, each with its size and its live bytes.</summary>
    public List<(long File, long Bytes, long Live)> ListFiles() =>
        [.. Log!.Closed.Select(file => (file.Key, file.Value, arena.Values.LiveBytesIn(file.Key)))];

    /// <summary>
    /// Starts an incremental scan of the large values. The filter receives each value's address, whether it is cached, and whether it is
    /// missing.
    /// </summary>
    public ValueScan Scan(Func<long, bool, bool, bool> isWanted) => new(arena.Pages, isWanted);

    /// <summary>Finds a large value by its name (key and revision); null if there is no such value.</summary>
    public StoredValue? Find(ValueName name) => FindId(name) is { } id ? arena.Pages.Read(id).Value : default(StoredValue?);

    /// <summary>Whether the value belongs to its key's newest version.</summary>
    public bool IsNewest(ValueName name) => keys.WrittenKeys.Find(name.Key.Span)?.Newest.ModRevision == name.Revision;

    /// <summary>The value's location on disk; null if it is missing or not written yet.</summary>
    public ValuePlace? FindWritten(ValueName name) =>
        FindId(name) is { } id && arena.Pages.SlotOf(id) is { IsMissing: false, Address: not 0 } slot && slot.Address < Log!.WrittenTo
            ? slot.Place
            : null;

    /// <summary>
    /// Dry-runs <paramref name="read"/> and returns the uncached values that it touches. It sees zeroes for them, so it must change
    /// nothing.
    /// </summary>
    public List<ColdValue> FindUncached(Action<List<ColdValue>> read)
    {
        var wanted = arena.OwnReader.Wanted = [];
        read(wanted);
        arena.OwnReader.Wanted = null;
        return wanted;
    }

    /// <summary>Caches a value that was read from its file.</summary>
    public void Cache(ValueName name, byte[] bytes)
    {
        if (FindId(name) is { } id && arena.Pages.SlotOf(id) is { Array: null, IsMissing: false } slot)
        {
            arena.Set(id, bytes, slot.Address);
        }
    }

    /// <summary>Appends a value to the value log, and updates its address.</summary>
    /// <param name="bytes">The value, unless it is cached.</param>
    public void Place(ValueName name, byte[]? bytes)
    {
        if (FindId(name) is { } id)
        {
            var slot = arena.Pages.SlotOf(id);
            arena.Set(id, slot.Array ?? bytes, Log!.Append(slot.Array is null ? bytes : slot.Cached));
        }
    }

    /// <summary>Handles a value that is unreadable on disk: rewrites it from the cache, or marks it as missing.</summary>
    /// <returns>False if it is already marked, or has moved or been compacted.</returns>
    public bool MarkDamaged(ValueName name, ValuePlace location)
    {
        if (FindWritten(name) != location)
        {
            return false;
        }

        if (Find(name)!.Value.Cold is null)
        {
            Place(name, bytes: null);
        }
        else
        {
            // Keep the address so that the file is retained: the error may be transient, and this may be the only copy.
            arena.Set(FindId(name)!.Value, array: null, location.Address, isMissing: true);
        }

        return true;
    }

    /// <summary>Evicts values that are on disk until the cache is within the limit. The work per call is bounded.</summary>
    public void Evict(long cachedBytesMax)
    {
        if (IsPlacing)
        {
            arena.Evict(cachedBytesMax, Log!.WrittenTo);
        }
    }

    /// <summary>Evicts overwritten values from the cache, except the most recent, which watches may still read.</summary>
    public void EvictReplaced(long keptBytes, bool evictsEarly) => arena.EvictReplaced(keptBytes, Log!.WrittenTo, evictsEarly);

    private VersionId? FindId(ValueName name) =>
        keys.WrittenKeys.Find(name.Key.Span)?.FindAt(name.Revision) is { Bits: not 0 } id
        && arena.Pages.Read(id) is { Value.IsLarge: true } version && version.ModRevision == name.Revision
            ? id
            : null;
}
