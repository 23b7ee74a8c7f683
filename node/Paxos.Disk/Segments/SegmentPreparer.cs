namespace Paxos.Disk.Segments;

/// <summary>
/// Preallocates the journal's segment files: allocated, zero-filled and synced, so that the fdatasync of a group commit ("group") writes
/// only data blocks. It works in bounded steps, because commits run on the same thread.
/// </summary>
public sealed class SegmentPreparer : IDisposable
{
    private const string ReadyPrefix = "prepared-";
    private const string UnfinishedName = "preparing";

    // Linux caches a file in pieces as large as its writes were, and each later write and sync visits every block of its piece.
    private const int ZeroChunkBytes = 32 << 10;

    // From this average group size on, zero-filling is skipped: writing every block twice costs more than syncing file metadata.
    private const int LargeGroupBytes = 32 << 10;

    private static readonly byte[] Zeroes = new byte[ZeroChunkBytes];

    private readonly IDisk disk;
    private readonly JournalOptions options;
    private readonly SortedSet<string> ready = new(StringComparer.Ordinal);
    private IDiskFile? unfinished;
    private long preparedBytes;
    private long averageGroupBytes;

    /// <summary>Whether a file is a segment for later use, finished or not.</summary>
    public static bool IsPrepared(string name) => name == UnfinishedName || name.StartsWith(ReadyPrefix, StringComparison.Ordinal);

    /// <summary>Takes over the prepared segments in the folder, and deletes what a crash has left unfinished.</summary>
    public SegmentPreparer(IDisk disk, JournalOptions options)
    {
        this.disk = disk;
        this.options = options;
        foreach (var name in disk.List())
        {
            var isReady = name.StartsWith(ReadyPrefix, StringComparison.Ordinal);
            if (isReady && HasRightLength(name))
            {
                ready.Add(name);
            }
            else if (isReady || name == UnfinishedName)
            {
                disk.DeleteIfPossible(name);
            }
        }
    }

    public int ReadyCount => ready.Count;

    /// <summary>Whether a segment is partly prepared.</summary>
    public bool IsPreparing => unfinished is not null;

    /// <summary>The out-of-space error of the last attempt; null once a segment has been completed since.</summary>
    public DiskException? NoSpace { get; private set; }

    /// <summary>
    /// Writes <paramref name="file"/> full of zeroes from <paramref name="start"/> to <paramref name="end"/>.
    /// </summary>
    public static void WriteZeroes(IDiskFile file, long start, long end)
    {
        for (var offset = start; offset < end; offset += ZeroChunkBytes)
        {
            file.Write(offset, Zeroes.AsSpan(0, (int)Math.Min(ZeroChunkBytes, end - offset)));
        }
    }

    /// <summary>Updates the moving average of the group size, which decides whether segments are zero-filled.</summary>
    public void CountGroup(int bytes) => averageGroupBytes += (bytes - averageGroupBytes) / 8;

    /// <summary>
    /// Does one step towards one more segment. A lack of space, inodes, descriptors or memory does not throw: it shows in
    /// <see cref="NoSpace"/>, and the unfinished segment is deleted, so that others can use its space.
    /// </summary>
    /// <param name="bytes">The maximum number of bytes to zero in this step.</param>
    /// <param name="syncs">Whether to wait for the disk. The last step of a segment always does.</param>
    /// <exception cref="DiskException">The disk fails otherwise.</exception>
    public void Step(long bytes, bool syncs = true)
    {
        try
        {
            unfinished ??= CreateUnfinishedFile();
            if (options.SyncEachGroup)
            {
                var skipsZeroes = averageGroupBytes >= LargeGroupBytes && unfinished.IsReserved;
                var end = skipsZeroes ? options.SegmentBytes : Math.Min(options.SegmentBytes, preparedBytes + bytes);
                WriteZeroes(unfinished, skipsZeroes ? end : preparedBytes, end);
                preparedBytes = end;
                if (syncs || preparedBytes == options.SegmentBytes)
                {
                    unfinished.Sync();
                }
            }
            else
            {
                preparedBytes = options.SegmentBytes;
            }

            if (preparedBytes < options.SegmentBytes)
            {
                return;
            }

            disk.Rename(UnfinishedName, NextUnusedName());
        }
        catch (DiskException failure) when (failure.IsTransient)
        {
            // Even a failed sync is safe to survive here, because the file is discarded.
            unfinished?.Dispose();
            unfinished = null;
            disk.DeleteIfPossible(UnfinishedName);
            NoSpace = failure;
            return;
        }

        Finish();
    }

    /// <summary>Prepares segments at once until there are <paramref name="count"/>.</summary>
    /// <returns>False when the disk is full, or was when it was tried last.</returns>
    /// <exception cref="DiskException">The disk fails otherwise.</exception>
    public bool TryPrepare(int count)
    {
        while (ready.Count < count && NoSpace is null)
        {
            Step(options.SegmentBytes);
        }

        return ready.Count >= count;
    }

    /// <summary>The name of a ready segment, which is the caller's from now on.</summary>
    public string Take()
    {
        var name = ready.Min ?? throw new InvalidOperationException("No segment is prepared.");
        ready.Remove(name);
        return name;
    }

    /// <summary>Returns a segment from <see cref="Take"/>. At most its header was written, which the next user overwrites.</summary>
    public void PutBack(string name) => ready.Add(name);

    /// <summary>
    /// As <see cref="Take"/>, or null when none is ready or they are shorter than <paramref name="length"/>.
    /// </summary>
    public string? TakeOfLength(long length) => ready.Count > 0 && options.SegmentBytes >= length ? Take() : null;

    public void Dispose() => unfinished?.Dispose();

    private IDiskFile CreateUnfinishedFile()
    {
        preparedBytes = 0;
        var file = disk.Create(UnfinishedName);
        try
        {
            file.Allocate(options.SegmentBytes);
            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    private void Finish()
    {
        unfinished!.Dispose();
        unfinished = null;
        if (options.SyncEachGroup)
        {
            disk.SyncFolder();
        }

        ready.Add(NextUnusedName());
        NoSpace = null;
    }

    private string NextUnusedName()
    {
        var number = 0;
        while (ready.Contains($"{ReadyPrefix}{number}"))
        {
            number++;
        }

        return $"{ReadyPrefix}{number}";
    }

    private bool HasRightLength(string name)
    {
        using var file = disk.Open(name);
        return file.Length == options.SegmentBytes;
    }
}
