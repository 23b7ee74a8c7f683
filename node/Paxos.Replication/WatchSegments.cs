using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// Plans the watches that catch up with an etcd. In each round, etcd reads all history that a lagging watch lacks, and sends it only 1,000
/// revisions. So a single watch may never catch up with a busy etcd. Watches that start 1,000 revisions apart share one round.
/// </summary>
/// <param name="next">The first revision to read.</param>
public sealed class WatchSegments(long next, SourceKind kind)
{
    private const int SegmentRevisions = 1_000;
    private const int SegmentsMin = 3;
    private const int SegmentsMax = 24;

    // etcd holds the responses of all segments at once.
    private const long RoundBytesMax = 48 << 20;

    private long sourceRevision;
    private long bytes;
    private long revisions;

    /// <summary>Whether an endless watch has fallen so far behind that it should be replaced by segments.</summary>
    public bool ShouldSplit => revisions >= SegmentRevisions && CountSegments() >= SegmentsMin;

    /// <summary>The watches of the next round, each with its first and last revision. One without an end follows the source.</summary>
    public IReadOnlyList<(long From, long? To)> Plan()
    {
        var starts = Enumerable.Range(0, ShouldSplit ? CountSegments() : 0).Select(index => next + (index * SegmentRevisions));
        return [.. starts.Select(from => (from, (long?)from + SegmentRevisions - 1)).DefaultIfEmpty((next, null))];
    }

    /// <summary>Takes a change that was read, and the source's revision when it was sent.</summary>
    /// <param name="isLast">Whether the change ends its revision.</param>
    public void Add(KeyValue change, bool isLast, long sentAt)
    {
        sourceRevision = sentAt;
        bytes += Entries.BytesOf(change);
        revisions += isLast ? 1 : 0;
        next = change.ModRevision + 1;

        // The average size follows the recent revisions.
        if (revisions == 4 * SegmentRevisions)
        {
            revisions /= 2;
            bytes /= 2;
        }
    }

    private int CountSegments() => kind == SourceKind.Etcd
        ? (int)Math.Min(Math.Min(sourceRevision - next, RoundBytesMax * revisions / bytes) / SegmentRevisions, SegmentsMax)
        : 0;
}
