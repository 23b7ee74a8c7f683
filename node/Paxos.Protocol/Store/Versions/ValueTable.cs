using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Store.Versions;

/// <summary>The sums over the large values of one store. Every change of a slot passes through it.</summary>
internal sealed class ValueTable
{
    private readonly Dictionary<long, long> liveBytes = [];

    /// <summary>Gives new values their addresses; null while they stay in memory alone.</summary>
    public ValueLog? Placing { get; set; }

    public long Count { get; private set; }

    public long Bytes { get; private set; }

    public long CachedBytes { get; private set; }

    public long UnplacedCount { get; private set; }

    public long MissingCount { get; private set; }

    /// <summary>The bytes of a file that the store still has.</summary>
    public long LiveBytesIn(long file) => liveBytes.GetValueOrDefault(file);

    /// <summary>Counts a slot that was added to a page.</summary>
    public void Add(ValueSlots page, ref ValueSlot slot)
    {
        if (slot.IsUnplaced && Placing is { } log)
        {
            slot.Address = log.Append(slot.Cached);
        }

        page.IsRecent = true;
        Sum(page, slot, 1);
    }

    public void Release(ValueSlots page, ref ValueSlot slot)
    {
        Sum(page, slot, -1);
        slot.IsReleased = true;
    }

    /// <summary>Changes what is known of a value that is not released.</summary>
    public void Set(ValueSlots page, ref ValueSlot slot, byte[]? array, long address, bool isMissing = false)
    {
        Sum(page, slot, -1);
        // The bytes come first, because a view that sees the new address cannot read them there yet.
        slot.Array = array;
        (slot.Address, slot.IsMissing) = (address, isMissing);
        page.IsRecent |= array is not null;
        Sum(page, slot, 1);
    }

    /// <summary>Drops the bytes of a value that can be read from its file.</summary>
    public void Evict(ValueSlots page, ref ValueSlot slot)
    {
        var freed = slot.IsReleased ? 0 : slot.Length;
        (CachedBytes, page.CachedBytes, slot.Array) = (CachedBytes - freed, page.CachedBytes - freed, null);
    }

    private void Sum(ValueSlots page, in ValueSlot slot, int sign)
    {
        var bytes = (long)sign * slot.Length;
        (Count, Bytes) = (Count + sign, Bytes + bytes);
        if (slot.Array is not null)
        {
            (CachedBytes, page.CachedBytes) = (CachedBytes + bytes, page.CachedBytes + bytes);
        }

        UnplacedCount += slot.IsUnplaced ? sign : 0;
        MissingCount += slot.IsMissing ? sign : 0;
        if (slot.Address != 0 && ValuePlace.FileOf(slot.Address) is var file && (liveBytes[file] = LiveBytesIn(file) + bytes) == 0)
        {
            liveBytes.Remove(file);
        }
    }
}
