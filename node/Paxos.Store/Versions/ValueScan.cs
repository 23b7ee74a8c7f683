using Paxos.Store.Values;

namespace Paxos.Store.Versions;

/// <summary>
/// Finds the store's large values that match a filter, such as those in a file that is being garbage-collected. It works in short steps,
/// between which the store may change. It walks the memory pages of key versions, in which each large value has one entry (slot) with its
/// file address and cached bytes (<c>Array</c>). A released slot belongs to a compacted version, and is skipped.
/// </summary>
/// <param name="isWanted">The filter. It receives the address, whether the value is cached, and whether it is missing.</param>
public sealed class ValueScan(VersionPages pages, Func<long, bool, bool, bool> isWanted)
{
    // Limits one step to a few tenths of a millisecond.
    private const int VisitsMax = 32_768;

    private const int MatchesMax = 1_024;

    // Where the next step resumes.
    private int pageNumber;
    private int versionIndex;

    /// <summary>Whether the scan has visited all pages.</summary>
    public bool IsOver => pageNumber >= pages.Count;

    /// <summary>
    /// The next matching values, until they and their keys reach <paramref name="bytesMax"/>. The list may be empty before the end.
    /// </summary>
    public List<(ValueName Name, StoredValue Value)> Next(long bytesMax)
    {
        var matches = new List<(ValueName, StoredValue)>();
        for (var visits = 0; !IsOver && visits < VisitsMax; visits++)
        {
            var slots = pages[pageNumber]?.Slots;
            for (var position = slots?.Find(versionIndex) ?? 0; position < slots?.Count; position++, visits++)
            {
                var slot = slots[position];
                if (slot.IsReleased || !isWanted(slot.Address, slot.Array is not null, slot.IsMissing))
                {
                    continue;
                }

                var version = pages.Read(new VersionId(pageNumber, slot.Index, isTombstone: false), out var key);
                matches.Add((new ValueName(key, version.ModRevision), version.Value));
                if ((bytesMax -= key.Length + slot.Length) <= 0 || matches.Count == MatchesMax)
                {
                    versionIndex = slot.Index + 1;
                    return matches;
                }
            }

            pageNumber++;
            versionIndex = 0;
        }

        return matches;
    }
}
