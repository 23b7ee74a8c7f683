using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Consensus.Accepting;

/// <summary>
/// Caches the votes (accepted log entries) that an acceptor has last read back from its journal (WAL), by slot (log index). A learner that
/// catches up and times out on this acceptor's slow disk requests the same slots again, and must then be served at once.
/// </summary>
/// <param name="pagesMax">The maximum number of pages. A page holds the votes that one read returned.</param>
internal sealed class VotePages(int pagesMax)
{
    private readonly List<Page> pages = [];

    /// <summary>The slots of a page that covers <paramref name="slot"/>; null if none does.</summary>
    public SlotRange? FindCovered(Slot slot) => FindPage(slot)?.Covers;

    public Vote? Find(Slot slot) => FindPage(slot)?.Votes.Find(slot);

    /// <summary>Adds a page, and evicts the oldest one if the cache is full.</summary>
    public void Add(SlotRange covers, SlotMap<Vote> votes, Instant now)
    {
        pages.Add(new Page(covers, votes, now));
        pages.RemoveRange(0, Math.Max(0, pages.Count - pagesMax));
    }

    /// <summary>
    /// Invalidates a slot whose vote was rewritten. A page that contains it keeps only the slots after it, because reads ascend.
    /// </summary>
    public void Outdate(Slot slot)
    {
        pages.RemoveAll(page => page.Covers.Last == slot);
        for (var index = 0; index < pages.Count; index++)
        {
            if (pages[index].Covers.Contains(slot))
            {
                pages[index] = pages[index] with { Covers = new SlotRange(slot.Next, pages[index].Covers.Last) };
            }
        }
    }

    /// <summary>Frees the pages that were read before <paramref name="limit"/>.</summary>
    public void RemoveBefore(Instant limit) => pages.RemoveAll(page => !page.ReadAt.HasReached(limit));

    private Page? FindPage(Slot slot) => pages.FindLast(page => page.Covers.Contains(slot));

    private sealed record Page(SlotRange Covers, SlotMap<Vote> Votes, Instant ReadAt);
}
