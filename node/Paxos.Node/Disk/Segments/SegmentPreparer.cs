namespace Paxos.Node.Disk.Segments;

/// <summary>
/// Preallocates the journal's segment files: allocated, zero-filled and synced, so that the fdatasync of a group commit ("group") writes
/// only data blocks. It works in bounded steps, because commits run on the same thread.
/// </summary>
internal sealed class SegmentPreparer : IDisposable
{
    private const string ReadyPrefix = "prepared-";
    private const string UnfinishedName = "preparing";
    private const int WriteBytes = 1024 * 1024;

    // With groups of this size, writing every block twice costs more than a sync that also writes the file's extents.
    private const int LargeGroupBytes = 32 << 10;

    private static readonly byte[] Zeroes = new byte[WriteBytes];

    private readonly IDisk disk;
    private readonly JournalOptions options;
    private readonly SortedSet<string> ready = new(StringComparer.Ordinal);
    private IDiskFile? unfinished;
    private long written;
    private long usualGroupBytes;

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

    /// <summary>Whether one is started and not finished.</summary>
    public bool IsPreparing => unfinished is not null;

    /// <summary>Why there was no space for the last try; null once a segment was finished after it.</summary>
    public DiskException? NoSpace { get; private set; }

    /// <summary>
    /// Writes <paramref name="file"/> full of zeroes from <paramref name="start"/> to <paramref name="end"/>.
    /// </summary>
    public static void WriteZeroes(IDiskFile file, long start, long end)
    {
        for (var offset = start; offset < end; offset += WriteBytes)
        {
            file.Write(offset, Zeroes.AsSpan(0, (int)Math.Min(WriteBytes, end - offset)));
        }
    }

    /// <summary>Records the size of a group. While most are large, segments are only allocated.</summary>
    public void CountGroup(int bytes) => usualGroupBytes += (bytes - usualGroupBytes) / 8;

    /// <summary>
    /// Does one step towards one more segment. A lack of space, inodes, descriptors or memory does not throw: it shows in
    /// <see cref="NoSpace"/>, and the unfinished segment is deleted, so that others can use its space.
    /// </summary>
    /// <param name="bytes">Bytes to write, as far as the segment has them.</param>
    /// <param name="syncs">Whether to wait for the disk. The last step of a segment always does.</param>
    /// <exception cref="DiskException">The disk fails otherwise.</exception>
    public void Step(long bytes, bool syncs = true)
    {
        try
        {
            unfinished ??= Begin();
            if (options.SyncEachGroup)
            {
                var skipsZeroes = usualGroupBytes >= LargeGroupBytes && unfinished.IsReserved;
                var end = skipsZeroes ? options.SegmentBytes : Math.Min(options.SegmentBytes, written + bytes);
                WriteZeroes(unfinished, skipsZeroes ? end : written, end);
                written = end;
                if (syncs || written == options.SegmentBytes)
                {
                    unfinished.Sync();
                }
            }
            else
            {
                written = options.SegmentBytes;
            }

            if (written < options.SegmentBytes)
            {
                return;
            }

            disk.Rename(UnfinishedName, FreeName());
        }
        catch (DiskException failure) when (failure.IsTransient)
        {
            // This holds for a failed sync, too, because the file is deleted.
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

    private IDiskFile Begin()
    {
        written = 0;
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

        ready.Add(FreeName());
        NoSpace = null;
    }

    private string FreeName()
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
