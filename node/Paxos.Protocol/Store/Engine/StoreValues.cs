using Paxos.Protocol.Store.Values;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// Where the large values of a store are: in memory, in files, or missing. None of it is replicated state. For the store's thread; what
/// concerns a value that the store no longer has is ignored.
/// </summary>
public sealed class StoreValues
{
    private readonly KeySpace keys;
    private readonly VersionArena arena;

    internal StoreValues(KeySpace keys, VersionArena arena) => (this.keys, this.arena) = (keys, arena);

    /// <summary>The number of large values, in all versions.</summary>
    public long Count => arena.Values.Count;

    /// <summary>Their bytes.</summary>
    public long Bytes => arena.Values.Bytes;

    /// <summary>The part of those that is in memory.</summary>
    public long CachedBytes => arena.Values.CachedBytes;

    /// <summary>The number of values that are damaged, or have not come from another learner yet.</summary>
    public long MissingCount => arena.Values.MissingCount;

    /// <summary>The number of values that have no address yet.</summary>
    public long UnplacedCount => arena.Values.UnplacedCount;

    /// <summary>How often the store's own thread has waited for a value that was not loaded beforehand.</summary>
    public long BlockingReads => arena.OwnReader.Reads;

    /// <summary>The files; null if the store has none.</summary>
    internal ValueLog? Log { get; private set; }

    internal bool HasCold => CachedBytes < Bytes;

    internal bool IsPlacing => arena.Values.Placing is not null;

    /// <summary>The garbage in the file that values are appended to.</summary>
    internal long OpenFileGarbageBytes => ValuePlace.OffsetOf(Log!.End) - arena.Values.LiveBytesIn(ValuePlace.FileOf(Log.End));

    /// <summary>From now on, these are the files that addresses point into.</summary>
    internal void Attach(ValueLog log)
    {
        (Log, arena.Values.Placing) = (log, IsPlacing ? log : null);
        ReadFrom(log.Files);
    }

    /// <summary>Reads values from files that the store does not write to.</summary>
    internal void ReadFrom(IValueFiles? files) => arena.OwnReader.Files = arena.ViewReader.Files = files;

    /// <summary>Every new value gets an address from now on. The others need <see cref="Place"/>.</summary>
    internal void StartPlacing() => arena.Values.Placing = Log;

    /// <summary>The closed files, each with the bytes that this store has in it.</summary>
    internal List<(long File, long Bytes, long Live)> ListFiles() =>
        [.. Log!.Closed.Select(file => (file.Key, file.Value, arena.Values.LiveBytesIn(file.Key)))];

    /// <inheritdoc cref="ValueScan"/>
    internal ValueScan Scan(Func<long, bool, bool, bool> isWanted) => new(arena.Pages, isWanted);

    /// <summary>A large value; null if the store has none of that name.</summary>
    internal StoredValue? Find(ValueName name) => FindId(name) is { } id ? arena.Pages.Read(id).Value : default(StoredValue?);

    /// <summary>Whether no other version has replaced a value.</summary>
    internal bool IsNewest(ValueName name) => keys.Keys.Find(name.Key.Span)?.Newest.ModRevision == name.Revision;

    /// <summary>Where a value can be read from a file now; null if it cannot.</summary>
    internal ValuePlace? FindWritten(ValueName name) =>
        FindId(name) is { } id && arena.Pages.SlotOf(id) is { IsMissing: false, Address: not 0 } slot && slot.Address < Log!.WrittenTo
            ? slot.Place
            : null;

    /// <summary>The values that code would read from files. It gets zeroes for them, so it must change nothing.</summary>
    internal List<ColdValue> FindNeeds(Action<List<ColdValue>> read)
    {
        var wanted = arena.OwnReader.Wanted = [];
        read(wanted);
        arena.OwnReader.Wanted = null;
        return wanted;
    }

    /// <summary>Caches a value that was read from its file.</summary>
    internal void Cache(ValueName name, byte[] bytes)
    {
        if (FindId(name) is { } id && arena.Pages.SlotOf(id) is { Array: null, IsMissing: false } slot)
        {
            arena.Set(id, bytes, slot.Address);
        }
    }

    /// <summary>Gives a value a new address, at the end of the files.</summary>
    /// <param name="bytes">The value, unless it is cached.</param>
    internal void Place(ValueName name, byte[]? bytes)
    {
        if (FindId(name) is { } id)
        {
            var slot = arena.Pages.SlotOf(id);
            arena.Set(id, slot.Array ?? bytes, Log!.Append(slot.Array is null ? bytes : slot.Cached));
        }
    }

    /// <summary>Notes that a value is not at a place where it was written.</summary>
    /// <returns>False if that is known, or the store does not expect it there any more.</returns>
    internal bool Lose(ValueName name, ValuePlace place)
    {
        if (FindWritten(name) != place)
        {
            return false;
        }

        if (Find(name)!.Value.Cold is null)
        {
            Place(name, bytes: null);
        }
        else
        {
            // It keeps its address, so that the file stays: the error may pass, and no other learner may have the value.
            arena.Set(FindId(name)!.Value, array: null, place.Address, isMissing: true);
        }

        return true;
    }

    /// <summary>Drops cached values that are in their files, until no more than these bytes are left or a step's work is done.</summary>
    internal void Evict(long cachedBytesMax)
    {
        if (IsPlacing)
        {
            arena.Evict(cachedBytesMax, Log!.WrittenTo);
        }
    }

    /// <inheritdoc cref="VersionArena.EvictReplaced"/>
    internal void EvictReplaced(long keptBytes) => arena.EvictReplaced(keptBytes, Log!.WrittenTo);

    private VersionId? FindId(ValueName name) =>
        keys.Keys.Find(name.Key.Span)?.FindAt(name.Revision) is { Bits: not 0 } id
        && arena.Pages.Read(id) is { Value.IsLarge: true } version && version.ModRevision == name.Revision
            ? id
            : null;
}
