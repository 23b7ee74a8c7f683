using Paxos.Protocol.Encoding;

namespace Paxos.Protocol.Store.Versions;

/// <summary>
/// The memory of all versions, for the single writer. New versions fill one page at a time. A page is dropped when its last version is
/// released, and replaced by a packed copy when few are left, as in a log-structured store (Rumble et al., FAST 2014).
/// </summary>
internal sealed class VersionArena
{
    // About a millisecond of work each.
    private const int RepackedBytesMax = 1 << 20;
    private const int VisitedPagesMax = 8_192;

    // Page 0 is never used, so that no id is 0.
    private readonly List<VersionPage?> pages = [null, new()];
    private readonly Stack<int> freeNumbers = new();
    private readonly ByteWriter scratch = new();
    private int open = 1;
    private int lastVisited;
    private int unvisitedCount;

    // Shared by all views that are taken while no page is added or replaced.
    private VersionPages? frozen;

    public VersionArena()
    {
        Pages = new VersionPages(pages);
    }

    /// <summary>The present versions, for the writer's own reads.</summary>
    public VersionPages Pages { get; }

    /// <summary>How many pages were dropped or replaced so far.</summary>
    public long DroppedPages { get; private set; }

    /// <summary>The approximate memory that all pages keep alive.</summary>
    public long HeldBytes => pages.Sum(page => page?.HeldBytes ?? 0);

    /// <summary>The present versions, in a form that never changes.</summary>
    public VersionPages Freeze() => frozen ??= new([.. pages]);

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
    public VersionId Add(ReadOnlyMemory<byte> key, in KeyVersion version, VersionId? previous)
    {
        if (key.Length > VersionPage.RepeatedKeyBytesMax)
        {
            key = previous is { } known ? Pages.ReadKey(known) : key.ToArray();
        }

        if (!pages[open]!.HasRoomFor(key, version.Value))
        {
            OpenPage();
        }

        var page = pages[open]!;
        page.Add(key, version, scratch);
        return new VersionId(open, page.Count - 1, version.IsTombstone);
    }

    /// <summary>Gives up a version, whose id the writer must not use again.</summary>
    public KeyVersion Release(VersionId id)
    {
        var page = pages[id.Page]!;
        var version = page.Release(id.Index);
        if (page.IsUnused)
        {
            Shrink(id.Page);
        }

        return version;
    }

    /// <summary>Lets <see cref="RepackSlice"/> visit every page. Before a sweep has ended it would copy what is released soon.</summary>
    public void BeginRepacking() => unvisitedCount = pages.Count;

    /// <summary>Repacks some pages, if that was begun.</summary>
    public void RepackSlice()
    {
        for (var (visited, bytes) = (0, 0L); unvisitedCount > 0 && visited < VisitedPagesMax && bytes < RepackedBytesMax; visited++)
        {
            unvisitedCount--;
            lastVisited = (lastVisited == 0 ? pages.Count : lastVisited) - 1;
            bytes += Shrink(lastVisited);
        }
    }

    private void OpenPage()
    {
        var full = open;
        if (!freeNumbers.TryPop(out open))
        {
            open = pages.Count;
            pages.Add(null);
            unvisitedCount += unvisitedCount > 0 ? 1 : 0;
        }

        (pages[open], frozen) = (new VersionPage(), null);
        pages[full]!.Close();
        Shrink(full);
    }

    /// <returns>The bytes that were copied.</returns>
    private long Shrink(int number)
    {
        if (number == open || pages[number] is not { IsSparse: true } page)
        {
            return 0;
        }

        (pages[number], frozen) = (page.IsUnused ? null : page.Repack(scratch), null);
        DroppedPages++;
        if (page.IsUnused)
        {
            freeNumbers.Push(number);
        }

        return pages[number]?.HeldBytes ?? 0;
    }
}
