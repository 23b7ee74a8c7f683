using Paxos.Store.Values;

namespace Paxos.Store.Versions;

/// <summary>
/// Keeps the totals of a store's large values: the bytes cached in memory, which drive eviction, and the live bytes in each value file,
/// which drive garbage collection. To keep them exact, every change of a <see cref="ValueSlot"/> goes through this class.
/// </summary>
/// <remarks>
/// A slot (unrelated to Paxos slots) holds one value's file address and, in <c>Array</c>, its cached bytes. The parameter <c>page</c> is
/// the slots of one memory page of key versions. An unplaced value is only in memory, and has no file address yet.
/// </remarks>
internal sealed class ValueCounters
{
    private readonly Dictionary<long, long> liveBytesByFile = [];

    /// <summary>The log that new values are appended to; null while they are kept only in memory.</summary>
    public ValueLog? Placing { get; set; }

    public long Count { get; private set; }

    public long Bytes { get; private set; }

    public long CachedBytes { get; private set; }

    public long UnplacedCount { get; private set; }

    /// <summary>The number of values that are damaged, or not yet fetched from another learner.</summary>
    public long MissingCount { get; private set; }

    /// <summary>The live bytes in a file.</summary>
    public long LiveBytesIn(long file) => liveBytesByFile.GetValueOrDefault(file);

    /// <summary>Counts a slot that was added to a memory page, and appends an unplaced value to the value log, if there is one.</summary>
    public void Add(ValueSlots page, ref ValueSlot slot, in StoredValue value)
    {
        if (slot.IsUnplaced && Placing is { } log)
        {
            slot.Address = log.Append(slot.Cached);
            log.OnAdded?.Invoke(value.Read(), slot.Address);
        }

        // The reference bit of CLOCK eviction: the page's cached values survive the next round.
        page.IsRecent = true;
        AdjustTotals(page, slot, 1);
    }

    /// <summary>Stops counting a value that the current store no longer has.</summary>
    public void Release(ValueSlots page, ref ValueSlot slot)
    {
        AdjustTotals(page, slot, -1);
        slot.IsReleased = true;
    }

    /// <summary>Updates the cached bytes, address and state of a live value.</summary>
    public void Set(ValueSlots page, ref ValueSlot slot, byte[]? array, long address, bool isMissing = false)
    {
        AdjustTotals(page, slot, -1);
        // Set the array first: a reader on another thread that sees the new address may not be able to read from it yet.
        slot.Array = array;
        slot.Address = address;
        slot.IsMissing = isMissing;
        page.IsRecent |= array is not null;
        AdjustTotals(page, slot, 1);
    }

    /// <summary>Drops the bytes of a value that can be read from its file.</summary>
    public void Evict(ValueSlots page, ref ValueSlot slot)
    {
        var freed = slot.IsReleased ? 0 : slot.Length;
        CachedBytes -= freed;
        page.CachedBytes -= freed;
        slot.Array = null;
    }

    private void AdjustTotals(ValueSlots page, in ValueSlot slot, int sign)
    {
        var bytes = (long)sign * slot.Length;
        Count += sign;
        Bytes += bytes;
        if (slot.Array is not null)
        {
            CachedBytes += bytes;
            page.CachedBytes += bytes;
        }

        UnplacedCount += slot.IsUnplaced ? sign : 0;
        MissingCount += slot.IsMissing ? sign : 0;
        if (slot.Address != 0 && ValuePlace.FileOf(slot.Address) is var file && (liveBytesByFile[file] = LiveBytesIn(file) + bytes) == 0)
        {
            liveBytesByFile.Remove(file);
        }
    }
}
