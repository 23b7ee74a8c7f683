namespace Paxos.Store.Values;

/// <summary>
/// Selects value files (append-only files of large values) for garbage collection, which copies a file's live values to a new file so that
/// it can be deleted. Garbage is the values that the store no longer refers to, for example after a compaction.
/// </summary>
/// <remarks>
/// Collection starts once there is more garbage than live data, or earlier if disk space is low. It takes the files with the smallest share
/// of live data first. Under uniform overwrites these are four fifths garbage by then, so copying adds only a quarter to the bytes written
/// (Rosenblum and Ousterhout, 1992).
/// </remarks>
public static class GarbageCollectionRule
{
    /// <summary>
    /// Whether reclaiming <paramref name="garbageBytes"/> justifies rewriting <paramref name="bytes"/>. The threshold applies even on a
    /// full disk.
    /// </summary>
    public static bool IsWorthwhile(long garbageBytes, long bytes) => garbageBytes > bytes / 32;

    /// <param name="files">The closed files. Those without live values need no copying, and are left out.</param>
    /// <param name="isDiskShort">Whether disk space is low, so that less garbage is tolerated.</param>
    public static GarbageCollectionPlan Plan(IEnumerable<(long File, long Bytes, long Live)> files, DiskSpace space, bool isDiskShort)
    {
        var filesInUse = files.Where(file => file.Live > 0).ToList();
        var liveBytes = filesInUse.Sum(file => file.Live);
        var garbage = filesInUse.Sum(file => file.Bytes - file.Live);
        var garbageMax = isDiskShort ? Math.Clamp(space.WritableBytes, 0, liveBytes / 10) : liveBytes + space.FileBytes;
        var chosen = new HashSet<long>();
        var lacksSpace = false;
        if (garbage <= garbageMax)
        {
            return new GarbageCollectionPlan(chosen, lacksSpace);
        }

        // A pass visits the whole index, so it frees an extra 5% of the live size to postpone the next pass.
        var candidates = filesInUse.Where(file => IsWorthwhile(file.Bytes - file.Live, file.Bytes));
        foreach (var file in candidates.OrderBy(file => (double)file.Live / file.Bytes)
            .TakeWhile(_ => garbage > garbageMax - (liveBytes / 20)))
        {
            if (!space.MayCopy(file.Live))
            {
                lacksSpace = true;
                continue;
            }

            chosen.Add(file.File);
            space = space.AfterCopying(file.Live);
            garbage -= file.Bytes - file.Live;
        }

        return new GarbageCollectionPlan(chosen, lacksSpace);
    }
}

/// <summary>The next pass of garbage collection.</summary>
/// <param name="Files">The files to copy from.</param>
/// <param name="LacksSpace">Whether further files have to wait for free space.</param>
public sealed record GarbageCollectionPlan(IReadOnlySet<long> Files, bool LacksSpace);
