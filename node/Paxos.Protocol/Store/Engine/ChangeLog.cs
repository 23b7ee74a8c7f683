namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// The keys that changed since the compacted revision, each with its revision, in the order of the changes. With it, watches read changes
/// without a scan of all keys. The key's history has the change itself. Snapshots omit the log, because it can be rebuilt from the keys.
/// </summary>
/// <remarks>
/// It takes 16 bytes for each change, far less than the version that the change wrote, and a compaction frees both. So it needs no other
/// bound.
/// </remarks>
internal sealed class ChangeLog
{
    // 64 KiB, which is below the size of large objects for the garbage collector.
    private const int SegmentLength = 4_096;

    private readonly List<(long Revision, byte[] Key)[]> segments = [];

    // The number of deleted entries in the first segment.
    private int start;

    public int Count { get; private set; }

    /// <summary>The change at <paramref name="index"/>, from 0, the oldest.</summary>
    public (long Revision, byte[] Key) this[int index] => segments[(start + index) / SegmentLength][(start + index) % SegmentLength];

    /// <summary>Adds a change, which must be the newest one.</summary>
    public void Add(long revision, byte[] key)
    {
        var end = start + Count;
        if (end == segments.Count * SegmentLength)
        {
            segments.Add(new (long, byte[])[SegmentLength]);
        }

        segments[^1][end % SegmentLength] = (revision, key);
        Count++;
    }

    /// <summary>The index of the first change at or above <paramref name="revision"/>; <see cref="Count"/> if there is none.</summary>
    public int IndexOf(long revision)
    {
        var (low, high) = (0, Count);
        while (low < high)
        {
            var middle = (low + high) >>> 1;
            (low, high) = this[middle].Revision < revision ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    /// <summary>Deletes the changes below <paramref name="revision"/>.</summary>
    public void DeleteBelow(long revision)
    {
        var deleted = IndexOf(revision);
        start += deleted;
        Count -= deleted;
        var freed = start / SegmentLength;
        segments.RemoveRange(0, freed);
        start -= freed * SegmentLength;
        if (start > 0)
        {
            // Deleted entries must not keep their keys in memory.
            Array.Clear(segments[0], 0, start);
        }
    }
}
