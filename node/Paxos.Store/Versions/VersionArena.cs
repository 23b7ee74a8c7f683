using Paxos.Primitives.Encoding;
using Paxos.Store.Values;

namespace Paxos.Store.Versions;

/// <summary>
/// Allocates the memory of all key versions (the MVCC history), for the store's single writer, and evicts cached large values.
/// </summary>
/// <remarks>
/// New versions are appended to one open page at a time, and compaction releases them. A page is dropped when its last version is released,
/// and replaced by a defragmented copy when it is sparse, as in a log-structured store (Rumble et al., FAST 2014). Views (immutable
/// copies of the store) keep the old pages, so other threads can go on reading them. A large value is not inline: the page has an entry for
/// it (a slot) with its location in a value file (its place) and, while it is cached, its bytes (<c>Array</c>).
/// </remarks>
public sealed class VersionArena
{
    // About a millisecond of work each.
    private const int DefragmentedBytesMax = 1 << 20;
    private const int VisitedPagesMax = 8_192;

    // Old versions are scattered, so each one misses the processor's cache several times.
    private const int VisitsPerRelease = 4;

    // Page 0 is never used, so that no id is 0.
    private readonly List<VersionPage?> pages = [null, new()];
    private readonly Stack<int> freePageNumbers = new();
    private readonly ByteWriter scratch = new();

    // The cached values that newer versions have replaced, oldest first. An id may have been given to another version since.
    private readonly Queue<(VersionId Id, ValuePlace Place)> replaced = new();
    private long replacedBytes;
    private int openPageNumber = 1;
    private int defragmentCursor;
    private int pagesLeftToDefragment;
    private int clockHand;

    // Shared by all views that are taken while no page is added or replaced.
    private VersionPages? frozenPages;

    public VersionArena()
    {
        Pages = new VersionPages(pages, OwnReader);
    }

    /// <summary>The current versions, for the writer's own reads.</summary>
    public VersionPages Pages { get; }

    internal DeletionPairs Deletions { get; } = new();

    /// <summary>Reads large values for <see cref="Pages"/>.</summary>
    public ValueReader OwnReader { get; } = new();

    /// <summary>Reads large values for views, on their threads.</summary>
    public ValueReader ViewReader { get; } = new();

    internal ValueCounters Values { get; } = new();

    /// <summary>The longest key that was ever added.</summary>
    public int KeyBytesMax { get; private set; }

    /// <summary>The longest key with its value that was ever added.</summary>
    public int EntryBytesMax { get; private set; }

    /// <summary>How many pages were dropped or replaced so far.</summary>
    public long DroppedPages { get; private set; }

    /// <summary>The approximate memory that all pages keep alive.</summary>
    public long HeldBytes => pages.Sum(page => page?.HeldBytes ?? 0);

    /// <summary>The current versions, as an immutable copy.</summary>
    public VersionPages Freeze() => frozenPages ??= new([.. pages], ViewReader);

    /// <summary>The approximate memory of the pages that only <paramref name="older"/> has, unless they are counted already.</summary>
    public long MeasureDropped(VersionPages older, HashSet<VersionPage> counted)
    {
        var bytes = 0L;
        for (var number = 0; number < older.Count; number++)
        {
            bytes += older[number] is { } page && page != pages[number] && counted.Add(page) ? page.HeldBytes : 0;
        }

        return bytes;
    }

    /// <summary>Adds a version. If key and value are parts of one array, that may be kept instead of a copy and must not change.</summary>
    /// <param name="previous">Another version of the key, if it has one.</param>
    internal VersionId Add(ReadOnlyMemory<byte> key, in KeyVersion version, VersionId? previous)
    {
        KeyBytesMax = Math.Max(KeyBytesMax, key.Length);
        EntryBytesMax = Math.Max(EntryBytesMax, key.Length + version.Value.Length);
        if (key.Length > VersionPage.RepeatedKeyBytesMax)
        {
            key = previous is { } previousId ? Pages.ReadKey(previousId) : key.ToArray();
        }

        // If values go to value files (Placing is their log), queue the overwritten value for early eviction from the cache.
        var cached = previous is { } older && (Values.Placing is not null || version.Value.IsLarge) ? FindCached(older) : null;
        if (Values.Placing is not null && cached is { Address: not 0, Place: var place })
        {
            replaced.Enqueue((previous!.Value, place));
            replacedBytes += place.Length;
        }

        if (!pages[openPageNumber]!.HasCapacityFor(key, version.Value))
        {
            OpenPage();
        }

        var page = pages[openPageNumber]!;
        page.Add(key, version, scratch, cached?.Array);
        if (version.Value.IsLarge)
        {
            Values.Add(page.Slots!, ref page.Slots![page.Slots.Count - 1], version.Value);
        }

        return new VersionId(openPageNumber, page.Count - 1, version.IsTombstone);
    }

    /// <summary>Releases a version. The writer must not use its id again.</summary>
    internal KeyVersion Release(VersionId id)
    {
        var page = pages[id.Page]!;
        var version = page.Release(id.Index);
        Pages.Meter.Visits += VisitsPerRelease;
        if (version.Value.IsLarge)
        {
            Values.Release(page.Slots!, ref Pages.SlotOf(id));
        }

        if (page.IsUnused)
        {
            DefragmentIfSparse(id.Page);
        }

        return version;
    }

    /// <summary>
    /// Schedules all pages for <see cref="DefragmentSlice"/>. Call it after compacted versions have been released, or it would copy
    /// versions
    /// that are about to be freed.
    /// </summary>
    public void BeginDefragmenting() => pagesLeftToDefragment = pages.Count;

    /// <summary>Replaces some sparse pages by dense copies, if a pass is scheduled.</summary>
    public void DefragmentSlice()
    {
        var bytes = 0L;
        for (var visited = 0; pagesLeftToDefragment > 0 && visited < VisitedPagesMax && bytes < DefragmentedBytesMax; visited++)
        {
            pagesLeftToDefragment--;
            defragmentCursor = (defragmentCursor == 0 ? pages.Count : defragmentCursor) - 1;
            bytes += DefragmentIfSparse(defragmentCursor);
        }
    }

    /// <summary>Updates the cached bytes, address and state of a large value.</summary>
    /// <param name="array">The slot's current array, or one with only the value; null if it is not cached.</param>
    internal void Set(VersionId id, byte[]? array, long address, bool isMissing = false)
    {
        var page = pages[id.Page]!;
        ref var slot = ref Pages.SlotOf(id);
        page.CountCached(array is not null && array != slot.Array ? array.Length : 0);
        Values.Set(page.Slots!, ref slot, array, address, isMissing);
    }

    /// <summary>
    /// Evicts cached values a page at a time, with the CLOCK algorithm: a page that gained a value since the last round stays.
    /// </summary>
    /// <param name="writtenTo">Values from this address on are not in their files yet.</param>
    public void Evict(long cachedBytesMax, long writtenTo)
    {
        var visitsMax = Math.Min(2 * pages.Count, VisitedPagesMax);
        for (var visited = 0; Values.CachedBytes > cachedBytesMax && visited < visitsMax; visited++)
        {
            clockHand = (clockHand + 1) % pages.Count;
            if (pages[clockHand] is { Slots: { CachedBytes: > 0 } slots } page)
            {
                if (!slots.IsRecent && Evict(slots, writtenTo))
                {
                    page.RecountCached();
                    DefragmentIfSparse(clockHand);
                }

                slots.IsRecent = false;
            }
        }
    }

    /// <summary>Evicts overwritten values, except the most recent, which watches may still read. So history takes little memory.</summary>
    /// <param name="writtenTo">Values from this address on are not in their files yet.</param>
    /// <param name="evictsEarly">Whether sparse pages keep only values within the newest quarter of the kept bytes.</param>
    public void EvictReplaced(long keptBytes, long writtenTo, bool evictsEarly)
    {
        if (replacedBytes <= keptBytes)
        {
            return;
        }

        // Evict an eighth at once, because the memory of each affected page must be recounted.
        var affectedPages = new SortedSet<int>();
        while (8 * replacedBytes > 7 * keptBytes && replaced.TryPeek(out var first) && first.Place.Address < writtenTo)
        {
            replacedBytes -= replaced.Dequeue().Place.Length;
            if (TryEvict(first.Id, first.Place))
            {
                affectedPages.Add(first.Id.Page);
            }
        }

        foreach (var number in affectedPages)
        {
            pages[number]!.RecountCached();
        }

        affectedPages.RemoveWhere(number => !pages[number]!.IsSparse);
        EvictEarly(affectedPages, evictsEarly ? keptBytes / 4 : keptBytes, writtenTo);
        foreach (var number in affectedPages)
        {
            pages[number]!.RecountCached();
            DefragmentIfSparse(number);
        }
    }

    // Defragmenting would copy a page's other replaced values shortly before their own eviction.
    private void EvictEarly(SortedSet<int> sparsePages, long keptBytes, long writtenTo)
    {
        var newerBytes = replacedBytes;
        foreach (var (id, place) in replaced)
        {
            newerBytes -= place.Length;
            if (sparsePages.Count == 0 || newerBytes < keptBytes)
            {
                return;
            }

            if (place.Address < writtenTo && sparsePages.Contains(id.Page))
            {
                TryEvict(id, place);
            }
        }
    }

    private bool TryEvict(VersionId id, ValuePlace place)
    {
        var isCached = FindCached(id)?.Place == place;
        if (isCached)
        {
            Values.Evict(pages[id.Page]!.Slots!, ref Pages.SlotOf(id));
        }

        return isCached;
    }

    private ValueSlot? FindCached(VersionId id) =>
        pages[id.Page]?.Slots is { } slots && slots.Find(id.Index) is var position && position < slots.Count
        && slots[position] is { Array: not null } slot && slot.Index == id.Index
            ? slot
            : null;

    private bool Evict(ValueSlots slots, long writtenTo)
    {
        var hasEvicted = false;
        for (var position = 0; position < slots.Count; position++)
        {
            ref var slot = ref slots[position];
            if (slot is { Array: not null, Address: not 0 } && slot.Address < writtenTo)
            {
                Values.Evict(slots, ref slot);
                hasEvicted = true;
            }
        }

        return hasEvicted;
    }

    private void OpenPage()
    {
        var fullPageNumber = openPageNumber;
        if (!freePageNumbers.TryPop(out openPageNumber))
        {
            openPageNumber = pages.Count;
            pages.Add(null);
            pagesLeftToDefragment += pagesLeftToDefragment > 0 ? 1 : 0;
        }

        pages[openPageNumber] = new VersionPage();
        frozenPages = null;
        pages[fullPageNumber]!.Close();
        DefragmentIfSparse(fullPageNumber);
    }

    /// <returns>The bytes that were copied.</returns>
    private long DefragmentIfSparse(int number)
    {
        if (number == openPageNumber || pages[number] is not { IsSparse: true } page)
        {
            return 0;
        }

        pages[number] = page.IsUnused ? null : page.Defragment(scratch);
        frozenPages = null;
        DroppedPages++;
        if (page.IsUnused)
        {
            freePageNumbers.Push(number);
        }

        return pages[number]?.HeldBytes ?? 0;
    }
}
