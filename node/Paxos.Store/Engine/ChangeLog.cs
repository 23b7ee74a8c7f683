using Paxos.Store.Versions;

namespace Paxos.Store.Engine;

/// <summary>
/// The versions since the compacted revision, in the order of the changes. With it, watches read changes without a scan of all keys.
/// Snapshots omit the log, because it can be rebuilt from the keys.
/// </summary>
/// <remarks>
/// It takes 8 bytes for each change, far less than the version that the change wrote, and a compaction frees both. So it needs no other
/// bound.
/// </remarks>
/// <param name="pages">The memory that holds the key versions. The log stores only their ids.</param>
public sealed class ChangeLog(VersionPages pages)
{
    // 32 KiB per segment, which keeps it off the large object heap.
    private const int SegmentLength = 4_096;

    private readonly List<VersionId[]> segments = [];

    // The number of deleted entries in the first segment.
    private int start;

    public int Count { get; private set; }

    /// <summary>
    /// No later revision deletes a key that is absent or creates one that exists. Only a replica of etcd has such changes.
    /// </summary>
    public long LastIrregularRevision { get; set; }

    /// <summary>The change at <paramref name="index"/>, from 0, the oldest.</summary>
    public KeyVersion Read(int index, out ReadOnlyMemory<byte> key) =>
        pages.Read(segments[(start + index) / SegmentLength][(start + index) % SegmentLength], out key);

    public long RevisionAt(int index) => Read(index, out _).ModRevision;

    /// <summary>Adds a change, which must be the newest one.</summary>
    internal void Add(VersionId id)
    {
        var end = start + Count;
        if (end == segments.Count * SegmentLength)
        {
            segments.Add(new VersionId[SegmentLength]);
        }

        segments[^1][end % SegmentLength] = id;
        Count++;
    }

    /// <summary>The index of the first change at or above <paramref name="revision"/>; <see cref="Count"/> if there is none.</summary>
    public int IndexOf(long revision)
    {
        var low = 0;
        var high = Count;
        while (low < high)
        {
            var middle = (low + high) >>> 1;
            (low, high) = RevisionAt(middle) < revision ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    /// <summary>An immutable copy of the log. It can share the segments, because they are append-only.</summary>
    public ChangeLog Freeze(VersionPages frozenPages)
    {
        var copy = new ChangeLog(frozenPages) { start = start, Count = Count, LastIrregularRevision = LastIrregularRevision };
        copy.segments.AddRange(segments);
        return copy;
    }

    /// <summary>Deletes the changes below <paramref name="revision"/>.</summary>
    public void DeleteBelow(long revision)
    {
        var deleted = IndexOf(revision);
        start += deleted;
        Count -= deleted;
        var freedSegments = start / SegmentLength;
        segments.RemoveRange(0, freedSegments);
        start -= freedSegments * SegmentLength;
    }
}
