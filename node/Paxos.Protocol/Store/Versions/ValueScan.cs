using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Store.Versions;

/// <summary>One pass over the large values of the present store, in steps between which the store may change.</summary>
/// <param name="isWanted">Gets the address, whether the value is cached, and whether it is missing.</param>
internal sealed class ValueScan(VersionPages pages, Func<long, bool, bool, bool> isWanted)
{
    // A few tenths of a millisecond.
    private const int VisitsMax = 32_768;

    private const int FoundMax = 1_024;

    private int page;
    private int index;

    public bool IsOver => page >= pages.Count;

    /// <summary>The next wanted values, up to the one that reaches <paramref name="bytesMax"/> with the keys. There may be none.</summary>
    public List<(ValueName Name, StoredValue Value)> Next(long bytesMax)
    {
        var found = new List<(ValueName, StoredValue)>();
        for (var visits = 0; !IsOver && visits < VisitsMax; (page, index, visits) = (page + 1, 0, visits + 1))
        {
            var slots = pages[page]?.Slots;
            for (var position = slots?.Find(index) ?? 0; position < slots?.Count; position++, visits++)
            {
                var slot = slots[position];
                if (slot.IsReleased || !isWanted(slot.Address, slot.Array is not null, slot.IsMissing))
                {
                    continue;
                }

                var version = pages.Read(new VersionId(page, slot.Index, isTombstone: false), out var key);
                found.Add((new ValueName(key, version.ModRevision), version.Value));
                if ((bytesMax -= key.Length + slot.Length) <= 0 || found.Count == FoundMax)
                {
                    index = slot.Index + 1;
                    return found;
                }
            }
        }

        return found;
    }
}
