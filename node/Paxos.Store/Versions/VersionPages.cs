using Paxos.Store.Values;
using Paxos.Store.Work;

namespace Paxos.Store.Versions;

/// <summary>Looks up key versions by id in the memory pages that hold them.</summary>
public sealed class VersionPages(List<VersionPage?> pages, ValueReader values)
{
    public WorkMeter Meter { get; } = values.Meter;

    public int Count => pages.Count;

    public VersionPage? this[int number] => pages[number];

    internal ReadOnlyMemory<byte> ReadKey(VersionId id)
    {
        Meter.Visits++;
        return pages[id.Page]!.ReadKey(id.Index);
    }

    internal KeyVersion Read(VersionId id) => Read(id, out _);

    internal KeyVersion Read(VersionId id, out ReadOnlyMemory<byte> key)
    {
        Meter.Visits++;
        return pages[id.Page]!.Read(id.Index, values, out key);
    }

    /// <summary>The entry with the file address and cached bytes of a version's large value.</summary>
    internal ref ValueSlot SlotOf(VersionId id)
    {
        var slots = pages[id.Page]!.Slots!;
        return ref slots[slots.Find(id.Index)];
    }
}

/// <summary>
/// The location of a version: its page and its index there. It stays the same when the page is defragmented. It is local to each learner,
/// not replicated.
/// </summary>
/// <param name="Bits">The page, the index in it, and in the lowest bit <see cref="IsTombstone"/>; never 0.</param>
internal readonly record struct VersionId(long Bits)
{
    /// <summary>The maximum number of versions in a page: enough for one snapshot chunk of 256-byte values.</summary>
    public const int IndexesMax = 1 << IndexBits;

    private const int IndexBits = 12;

    public VersionId(int page, int index, bool isTombstone)
        : this(((((long)page << IndexBits) + index) << 1) + (isTombstone ? 1 : 0))
    {
    }

    public int Page => (int)(Bits >> (IndexBits + 1));

    public int Index => (int)(Bits >> 1) & (IndexesMax - 1);

    /// <summary>Whether the version is a deletion. The key index uses this bit to count live keys without reading a page.</summary>
    public bool IsTombstone => (Bits & 1) == 1;
}
